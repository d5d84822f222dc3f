package io.corduroy.broker.access;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.group.GroupView;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/** A consumer group's rights follow from the topics that it subscribes to or has offsets for. */
public final class GroupRules {
    private GroupRules() {}

    /** Why a user may not join, commit for, reset or delete a group; empty if they may. */
    public static Optional<String> denialToChange(Permissions user, Collection<String> topics) {
        return topics.stream()
                .flatMap(topic -> user.denial(Right.CONSUME, topic(topic)).stream())
                .findFirst()
                .or(() -> user.denial(Right.CONSUME));
    }

    /** Why a user may not see a group's members and offsets; empty if they may. */
    public static Optional<String> denialToSee(Permissions user, GroupView group, String userName) {
        Set<String> topics = group.topics();
        boolean visible = user.has(Right.MONITOR)
                || (!isPrivateToOthers(group, userName) && topics.stream().allMatch(topic -> user.sees(topic(topic))));
        return visible
                ? Optional.empty()
                : user.deny("a right on every topic of group \"" + group.name() + "\" is required");
    }

    /** A group without topics is open only to the users of its members. */
    public static boolean isPrivateToOthers(GroupView group, String userName) {
        return !group.members().isEmpty()
                && group.members().stream().noneMatch(member -> member.user().equals(userName))
                && group.topics().isEmpty();
    }

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }
}
