package io.corduroy.broker.group;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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
        List<GroupOffset> changed = distinct(request.offsets());
        if (!admits(changed)) {
            return GroupError.INVALID_COMMIT_OFFSET_SIZE;
        }
        store(stamped(changed));
        return GroupError.NONE;
    }

    /** The last offset of each partition. */
    static List<GroupOffset> distinct(List<GroupOffset> given) {
        Map<GroupOffset.Key, GroupOffset> last = new TreeMap<>();
        given.forEach(offset -> last.put(offset.key(), offset));
        return List.copyOf(last.values());
    }

    /** Whether offsets fit, even if every open transaction commits. */
    boolean admits(List<GroupOffset> changed) {
        if (growth(changed) == 0) {
            return true;
        }
        List<GroupOffset> all = new ArrayList<>(context.pendingOffsets(name));
        all.addAll(changed);
        return context.admits(name, offsetBytes, offsetBytes + growth(all));
    }

    /** The most that the offsets grow if any of the given ones are committed. */
    private long growth(List<GroupOffset> given) {
        Map<GroupOffset.Key, Integer> most = new TreeMap<>();
        for (GroupOffset offset : given) {
            int bytes = GroupWriter.sizeOf(offset) - sizeOf(offsets.get(offset.key()));
            if (bytes > 0) {
                most.merge(offset.key(), bytes, Math::max);
            }
        }
        return most.values().stream().mapToLong(Integer::longValue).sum();
    }

    private static int sizeOf(@Nullable GroupOffset offset) {
        return offset == null ? 0 : GroupWriter.sizeOf(offset);
    }

    /** Sets the commit times so that they order a partition's offsets by arrival, whatever the leaders' clocks say. */
    List<GroupOffset> stamped(List<GroupOffset> arrived) {
        long timeMs = context.pendingOffsets(name).stream()
                .mapToLong(pending -> pending.commitMs() + 1)
                .reduce(context.nowMs(), Math::max);
        return arrived.stream()
                .map(offset -> offset.committedAt(Math.max(timeMs, commitMsOf(offset))))
                .toList();
    }

    private long commitMsOf(GroupOffset offset) {
        GroupOffset stored = offsets.get(offset.key());
        return stored == null ? 0 : stored.commitMs();
    }

    /** Commits distinct, stamped offsets that were admitted. As in Kafka, one that arrived later stays. */
    void store(List<GroupOffset> changed) {
        List<GroupOffset> committed = changed.stream()
                .filter(offset -> offset.commitMs() >= commitMsOf(offset))
                .toList();
        context.append(GroupRecord.offsets(name, committed));
        for (GroupOffset offset : committed) {
            offsetBytes += sizeOf(offset) - sizeOf(offsets.put(offset.key(), offset));
        }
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

    GroupView viewOfStableOffsets() {
        Map<GroupOffset.Key, GroupOffset> all = new TreeMap<>(offsets);
        for (GroupOffset each : context.pendingOffsets(name)) {
            all.put(
                    each.key(),
                    new GroupOffset(each.topic(), each.partition(), each.topicId(), GroupOffset.UNSTABLE, "", 0));
        }
        return GroupView.empty(name).withOffsets(all.values());
    }
}
