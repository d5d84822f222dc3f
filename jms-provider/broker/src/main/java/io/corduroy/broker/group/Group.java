package io.corduroy.broker.group;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One group as of the end of the log: its members and its committed offsets. */
final class Group {
    /** As Kafka's default {@code offsets.retention.minutes}. */
    private static final long RETENTION_MS = 7 * 86_400_000L;

    /** With the longest protocol type. */
    private static final int FIXED_BYTES = 300;

    final String name;
    final Membership membership;

    private final GroupContext context;
    private final Map<GroupOffset.Key, GroupOffset> offsets = new TreeMap<>();
    private long offsetBytes;

    Group(GroupView recorded, GroupContext context) {
        this.name = recorded.name();
        this.context = context;
        this.membership = new Membership(recorded, context);
        for (GroupOffset offset : recorded.offsets()) {
            offsets.put(offset.key(), offset);
            offsetBytes += GroupWriter.sizeOf(offset);
        }
    }

    GroupError commit(GroupRequest request) {
        GroupError error = membership.checkCommit(request);
        if (error != GroupError.NONE || request.offsets().isEmpty()) {
            return error;
        }
        Map<GroupOffset.Key, GroupOffset> changed = new TreeMap<>();
        request.offsets().forEach(offset -> changed.put(offset.key(), offset.committedAt(context.nowMs())));
        long newBytes = offsetBytes;
        for (GroupOffset offset : changed.values()) {
            GroupOffset old = offsets.get(offset.key());
            newBytes += GroupWriter.sizeOf(offset) - (old == null ? 0 : GroupWriter.sizeOf(old));
        }
        if (!context.admits(name, offsetBytes, newBytes)) {
            return GroupError.INVALID_COMMIT_OFFSET_SIZE;
        }
        context.append(GroupRecord.offsets(name, List.copyOf(changed.values())));
        offsets.putAll(changed);
        offsetBytes = newBytes;
        return GroupError.NONE;
    }

    GroupError deleteOffsets(List<GroupOffset> named) {
        if (membership.isOpaque()) {
            return GroupError.NON_EMPTY_GROUP;
        }
        if (named.stream().map(GroupOffset::topic).anyMatch(membership::isSubscribedTo)) {
            return GroupError.GROUP_SUBSCRIBED_TO_TOPIC;
        }
        Map<GroupOffset.Key, GroupOffset> found = new TreeMap<>();
        named.forEach(offset -> found.computeIfAbsent(offset.key(), offsets::get));
        removeOffsets(List.copyOf(found.values()));
        return GroupError.NONE;
    }

    /** An offset is kept while a member subscribes to its topic, and for the retention time after its last use (KIP-211). */
    void expireOffsets() {
        long oldestMs = context.nowMs() - RETENTION_MS;
        if (membership.isOpaque() || (membership.isEmpty() && membership.changedMs() > oldestMs)) {
            return;
        }
        Set<String> subscribed = membership.topics();
        removeOffsets(offsets.values().stream()
                .filter(offset -> offset.commitMs() <= oldestMs && !subscribed.contains(offset.topic()))
                .toList());
    }

    private void removeOffsets(List<GroupOffset> found) {
        if (!found.isEmpty()) {
            context.append(GroupRecord.offsetsDeleted(name, found));
        }
        for (GroupOffset offset : found) {
            offsets.remove(offset.key());
            offsetBytes -= GroupWriter.sizeOf(offset);
        }
    }

    /** Whether it has no members, reserved member IDs or offsets. */
    boolean isUnused() {
        return offsets.isEmpty() && membership.bytes() == 0;
    }

    long bytes() {
        return FIXED_BYTES + name.length() + membership.bytes() + offsetBytes;
    }

    Set<String> topics() {
        Set<String> topics = membership.topics();
        offsets.keySet().forEach(key -> topics.add(key.topic()));
        return topics;
    }

    GroupView view() {
        return membership.view().withOffsets(offsets.values());
    }

    GroupView viewOfOffsets() {
        return GroupView.empty(name).withOffsets(offsets.values());
    }
}
