package io.corduroy.protocol.group;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A group at one moment. A response or record has only the members and offsets that it concerns.
 *
 * @param changedMs when the generation began
 * @param leader the member that computes the assignment, or {@link #COORDINATOR}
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
    /** The leader in Kafka's consumer protocol. No classic member has this ID. */
    public static final String COORDINATOR = "coordinator";

    public GroupView {
        members = List.copyOf(members);
        offsets = List.copyOf(offsets);
    }

    /** A group that never had a member. */
    public static GroupView empty(String name) {
        return new GroupView(name, GroupState.EMPTY, 0, 0, "", "", "", List.of(), List.of());
    }

    /** Whether its members, or its last ones, are {@link ConsumerMember}s. */
    public boolean usesConsumerProtocol() {
        return leader.equals(COORDINATOR);
    }

    /** Its protocol, as {@code group.protocol} names it. */
    public String type() {
        return usesConsumerProtocol() ? "consumer" : "classic";
    }

    public GroupView withMembers(List<GroupMember> others) {
        return new GroupView(name, state, generation, changedMs, protocolType, protocol, leader, others, offsets);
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
