package io.corduroy.broker.access;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.group.GroupView;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Who may use, delete and see a consumer group. A name that any {@code use-group} rule matches is reserved, and only the
 * rules on groups decide. Any other group belongs to its first user, and those who may see its topics see it. A denial is the error message, or empty if permitted.
 */
public final class GroupRules {
    /** Whose group it is, seen from the user who asks. */
    public enum Owner {
        /** The user's, or not yet any user's. */
        SELF,
        OTHER
    }

    private GroupRules() {}

    /** Why a user may not consume the topics that a request names. */
    public static Optional<String> denialToChange(Permissions user, Collection<String> topics) {
        return topics.stream()
                .flatMap(topic -> user.denial(Right.CONSUME, topic(topic)).stream())
                .findFirst();
    }

    /** Why a user may not join, commit for or reset a group. The view needs no offsets. */
    public static Optional<String> denialToUse(Permissions user, GroupView group, Owner owner, String userName) {
        if (isReserved(user, group)) {
            return user.denial(Right.USE_GROUP, group.name());
        } else if (user.has(Right.ADMIN)) {
            return Optional.empty();
        } else if (owner == Owner.OTHER) {
            return user.deny("group \"" + group.name()
                    + "\" belongs to another user; to share it, grant each of its users use-group on that name");
        }
        return admits(group, userName, topic -> user.has(Right.CONSUME, topic))
                ? user.denial(Right.CONSUME)
                : inUse(user, group);
    }

    /** Why a user may not delete a group's offsets of some topics, or the group that has them. */
    public static Optional<String> denialToDelete(
            Permissions user, GroupView group, Owner owner, String userName, Collection<String> topics) {
        return isReserved(user, group) || user.has(Right.DELETE_GROUP, group.name())
                ? user.denial(Right.DELETE_GROUP, group.name())
                : denialToUse(user, group, owner, userName).or(() -> denialToChange(user, topics));
    }

    /** Why a user may not fetch a group's offsets of some topics. The view needs no offsets. */
    public static Optional<String> denialToFetch(
            Permissions user, GroupView group, String userName, Collection<String> topics) {
        if (!isShownByRule(user, group)) {
            if (isReserved(user, group)) {
                return user.denial(Right.DESCRIBE_GROUP, group.name());
            } else if (!admits(group, userName, user::sees)) {
                return inUse(user, group);
            }
        }
        return topics.stream()
                .flatMap(topic -> user.denialToSee(topic(topic)).stream())
                .findFirst();
    }

    /** Why a user may not list or describe a group. */
    public static Optional<String> denialToSee(Permissions user, GroupView group, String userName) {
        boolean isOfOtherTopics = !isShownByRule(user, group)
                && group.members().isEmpty()
                && !group.offsets().isEmpty()
                && visiblePart(user, group).offsets().isEmpty();
        return denialToFetch(user, group, userName, List.of())
                .or(() -> isOfOtherTopics
                        ? user.deny("a right on a topic of group \"" + group.name() + "\" is required")
                        : Optional.empty());
    }

    /** A group without the offsets of topics that a user may not see. */
    public static GroupView visiblePart(Permissions user, GroupView group) {
        if (user.has(Right.MONITOR)) {
            return group;
        }
        Map<String, Boolean> visible = new HashMap<>();
        return group.withOffsets(group.offsets().stream()
                .filter(offset -> visible.computeIfAbsent(offset.topic(), name -> user.sees(topic(name))))
                .toList());
    }

    private static boolean isReserved(Permissions user, GroupView group) {
        return user.table().reservedGroups().contains(group.name());
    }

    private static boolean isShownByRule(Permissions user, GroupView group) {
        return user.has(Right.MONITOR)
                || Stream.of(Right.USE_GROUP, Right.DESCRIBE_GROUP, Right.DELETE_GROUP)
                        .anyMatch(right -> user.has(right, group.name()));
    }

    /** Members that subscribe to nothing, such as Connect workers, admit no other user. */
    private static boolean admits(GroupView group, String userName, Predicate<DestinationName> permitted) {
        if (group.members().isEmpty()
                || group.members().stream().anyMatch(member -> member.user().equals(userName))) {
            return true;
        }
        Set<String> subscribed = group.withOffsets(List.of()).topics();
        return !subscribed.isEmpty()
                && subscribed.stream().map(GroupRules::topic).allMatch(permitted);
    }

    private static Optional<String> inUse(Permissions user, GroupView group) {
        return user.deny("group \"" + group.name() + "\" is in use by another user, for other topics");
    }

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }
}
