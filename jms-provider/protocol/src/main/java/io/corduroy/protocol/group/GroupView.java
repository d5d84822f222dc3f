package io.corduroy.protocol.group;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A group at one moment. A response or record has only the members and offsets that it concerns.
 *
 * @param changedMs when the generation began
 * @param leader the member that computes the assignment
 */
public record GroupView(
        String name,
        GroupState state,
        int generation,
        long changedMs,
        String protocolType,
        String protocol,
        String leader,
        List<GroupMember> members,
        List<GroupOffset> offsets) {
    public GroupView {
        members = List.copyOf(members);
        offsets = List.copyOf(offsets);
    }

    /** A group that never had a member. */
    public static GroupView empty(String name) {
        return new GroupView(name, GroupState.EMPTY, 0, 0, "", "", "", List.of(), List.of());
    }

    public GroupView withOffsets(Collection<GroupOffset> others) {
        return new GroupView(
                name, state, generation, changedMs, protocolType, protocol, leader, members, List.copyOf(others));
    }

    /** The topics that members subscribe to or that have offsets, sorted. */
    public Set<String> topics() {
        Set<String> topics = new TreeSet<>();
        members.forEach(member -> topics.addAll(ConsumerProtocol.subscription(protocolType, member)));
        offsets.forEach(offset -> topics.add(offset.topic()));
        return topics;
    }
}
