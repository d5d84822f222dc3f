package io.corduroy.protocol.group;

import io.corduroy.protocol.DestinationName;
import java.util.List;

/** A request to the partition that is the home of a group's name. Fields that an operation does not use are empty. */
public record GroupRequest(
        Operation operation,
        String group,
        int generation,
        String protocolType,
        GroupMember member,
        List<NamedBytes> assignments,
        List<GroupOffset> offsets) {
    /** The generation of a request from outside the group. */
    public static final int NO_GENERATION = -1;

    /** The ordinals are part of the protocol. */
    public enum Operation {
        /** Returns the new generation; to its leader, with the members. */
        JOIN,
        /** As {@link #JOIN}, but a new dynamic member only gets its ID and must join again (KIP-394). */
        JOIN_IN_TWO_STEPS,
        /** Returns the member with its assignment. */
        SYNC,
        HEARTBEAT,
        LEAVE,
        COMMIT,
        DELETE_OFFSETS,
        DELETE,
        /** Returns the group without its members. */
        FETCH_OFFSETS,
        /** Returns the whole group. */
        DESCRIBE,
        /** Returns a page of whole groups whose names follow the given one; none at the end. */
        LIST
    }

    public GroupRequest {
        assignments = List.copyOf(assignments);
        offsets = List.copyOf(offsets);
    }

    /** A request from outside the group. */
    public static GroupRequest of(Operation operation, String group) {
        return of(operation, group, NO_GENERATION, GroupMember.NONE);
    }

    /** A request of a member. */
    public static GroupRequest of(Operation operation, String group, int generation, GroupMember member) {
        return new GroupRequest(operation, group, generation, "", member, List.of(), List.of());
    }

    /** The name by whose hash a group is placed. */
    public static DestinationName placementName(String group) {
        return new DestinationName(DestinationName.Kind.TOPIC, group);
    }

    public GroupRequest withProtocolType(String type) {
        return new GroupRequest(operation, group, generation, type, member, assignments, offsets);
    }

    public GroupRequest withAssignments(List<NamedBytes> given) {
        return new GroupRequest(operation, group, generation, protocolType, member, given, offsets);
    }

    public GroupRequest withOffsets(List<GroupOffset> given) {
        return new GroupRequest(operation, group, generation, protocolType, member, assignments, given);
    }
}
