package io.corduroy.protocol.group;

import java.util.List;

/**
 * A coordinator's response. Everything that it reports is committed.
 *
 * @param memberId of the member that joins; in a description, the hash of the owner in hexadecimal, or empty
 */
public record GroupResponse(GroupError error, String memberId, List<GroupView> groups) {
    public GroupResponse {
        groups = List.copyOf(groups);
    }

    public static GroupResponse of(GroupError error) {
        return new GroupResponse(error, "", List.of());
    }

    public static GroupResponse of(String memberId, GroupView group) {
        return new GroupResponse(GroupError.NONE, memberId, List.of(group));
    }

    public boolean succeeded() {
        return error == GroupError.NONE;
    }

    /** The group of a successful operation that returns one. */
    public GroupView group() {
        return groups.get(0);
    }
}
