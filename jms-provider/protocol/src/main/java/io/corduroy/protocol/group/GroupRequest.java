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
        /**
         * Returns the new generation; to its leader, with the members. A static leader that returns to a stable group gets
         * the members too, but its former ID as the leader.
         */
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
        LIST,
        /** As {@link #FETCH_OFFSETS}, but an offset that an open transaction may change is {@link GroupOffset#UNSTABLE}. */
        FETCH_STABLE_OFFSETS,
        /** See {@link ConsumerHeartbeat}. Returns the member unless it leaves. From cluster level 5. */
        CONSUMER_HEARTBEAT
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

    /**
     * A request to join.
     *
     * @param initialDelayMs how long an empty group waits for more members; a join has no generation, and carries
     *     −1 minus this number in its place
     */
    public static GroupRequest join(Operation operation, String group, GroupMember member, int initialDelayMs) {
        return of(operation, group, initialDelayMs > 0 ? -1 - initialDelayMs : NO_GENERATION, member);
    }

    /** See {@link #join}. */
    public int initialDelayMs() {
        return Math.max(0, -1 - generation);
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
