package io.corduroy.broker.group;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.broker.state.kafka.PackedOffsets;
import io.corduroy.broker.state.kafka.StoredGroup;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One group as of the end of the log: its members and its committed offsets. */
final class ConsumerGroup {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroup.class);
    private static final long WARNING_INTERVAL_MS = 60_000;

    /** As Kafka's default {@code offsets.retention.minutes}. */
    private static final long RETENTION_MS = 7 * 86_400_000L;

    /** With the longest protocol type. */
    private static final int FIXED_BYTES = 300;

    /** The heap of a group without members and offsets, here and in the applied state. */
    private static final int FIXED_HEAP_BYTES = 700;

    /** The heap for each encoded byte that is held as objects. */
    private static final int UNPACKED_WEIGHT = 6;

    final String name;
    GroupMembership membership;

    /** Its first user, and how much of their share of the memory it takes; {@link GroupTable} keeps both. */
    long owner;

    long chargedBytes;

    private final GroupContext context;
    private PackedOffsets offsets;
    private long nextWarningMs;

    ConsumerGroup(StoredGroup recorded, GroupContext context) {
        this.name = recorded.generation().name();
        this.owner = recorded.owner();
        this.offsets = recorded.offsets();
        this.context = context;
        GroupView last = recorded.generation();
        this.membership = last.usesConsumerProtocol()
                ? new ConsumerMembership(last, context, this::admitsMembers)
                : new ClassicMembership(last, context, this::admitsMembers);
    }

    /** A client's text for the log. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }

    /** Runs JOIN, SYNC or HEARTBEAT. */
    void onClassicRequest(GroupRequest request, String user, Consumer<GroupResponse> reply) {
        if (membership instanceof ConsumerMembership && !membership.isEmpty()) {
            reply.accept(inOtherProtocol(request.member().id().isEmpty()));
            return;
        }
        ClassicMembership classic = membership instanceof ClassicMembership same
                ? same
                : new ClassicMembership(membership.view(), context, this::admitsMembers);
        switch (request.operation()) {
            case SYNC -> classic.sync(request, reply);
            case HEARTBEAT -> reply.accept(GroupResponse.of(classic.heartbeat(request)));
            default -> classic.join(request, user, reply);
        }
        membership = classic.bytes() > 0 ? classic : membership;
    }

    /** See {@link ConsumerMembership#heartbeat}. */
    GroupResponse onConsumerHeartbeat(
            GroupRequest request, ConsumerHeartbeat heartbeat, String user, Predicate<String> mayConsume) {
        if (membership instanceof ClassicMembership && !membership.isEmpty()) {
            return inOtherProtocol(request.generation() == ConsumerHeartbeat.JOIN);
        }
        ConsumerMembership consumers = membership instanceof ConsumerMembership same
                ? same
                : new ConsumerMembership(membership.view(), context, this::admitsMembers);
        GroupResponse response = consumers.heartbeat(request, heartbeat, user, mayConsume);
        membership = consumers.isEmpty() ? membership : consumers;
        return response;
    }

    /** Only an empty group changes its protocol. Until then, a new member gets an error that clients retry. */
    private GroupResponse inOtherProtocol(boolean joins) {
        if (joins && context.nowMs() >= nextWarningMs) {
            nextWarningMs = context.nowMs() + WARNING_INTERVAL_MS;
            LOG.warn(
                    "a consumer waits until the members with the other group.protocol have left: group={} protocol={}",
                    printable(name),
                    membership.view().type());
        }
        return GroupResponse.of(joins ? GroupError.COORDINATOR_LOAD_IN_PROGRESS : GroupError.UNKNOWN_MEMBER_ID);
    }

    private boolean admitsMembers(long growthBytes) {
        return context.admits(this, membership.bytes() + growthBytes, UNPACKED_WEIGHT * growthBytes);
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

    /** How many offsets a commit passes. A partition's first commit counts none, because its start is unknown. */
    long advanceOf(List<GroupOffset> given) {
        Map<GroupOffset.Key, GroupOffset> stored = offsets.find(given);
        long count = 0;
        for (GroupOffset offset : distinct(given)) {
            GroupOffset before = stored.get(offset.key());
            if (before != null && before.offset() >= 0 && offset.offset() > before.offset()) {
                count += Math.min(Integer.MAX_VALUE, offset.offset() - before.offset());
            }
        }
        return count;
    }

    /** The last offset of each partition. */
    static List<GroupOffset> distinct(List<GroupOffset> given) {
        Map<GroupOffset.Key, GroupOffset> last = new TreeMap<>();
        given.forEach(offset -> last.put(offset.key(), offset));
        return List.copyOf(last.values());
    }

    /**
     * Whether offsets fit, even if every open transaction commits. A commit that only moves offsets always does, although
     * larger numbers pack less well.
     */
    boolean admits(List<GroupOffset> changed) {
        if (growth(changed) == 0) {
            return true;
        }
        List<GroupOffset> all = new ArrayList<>(context.pendingOffsets(name));
        all.addAll(changed);
        return context.admits(
                this, offsets.encodedBytes() + growth(all), offsets.with(all).heapBytes() - offsets.heapBytes());
    }

    /** The most that the offsets grow if any of the given ones are committed. */
    private long growth(List<GroupOffset> given) {
        Map<GroupOffset.Key, Integer> most = new TreeMap<>();
        Map<GroupOffset.Key, GroupOffset> stored = offsets.find(given);
        for (GroupOffset offset : given) {
            int bytes = GroupWriter.sizeOf(offset) - sizeOf(stored.get(offset.key()));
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
                .reduce(context.wallClockMs(), Math::max);
        Map<GroupOffset.Key, GroupOffset> stored = offsets.find(arrived);
        return arrived.stream()
                .map(offset -> offset.committedAt(Math.max(timeMs, commitMsOf(stored.get(offset.key())))))
                .toList();
    }

    private static long commitMsOf(@Nullable GroupOffset stored) {
        return stored == null ? 0 : stored.commitMs();
    }

    /** Commits distinct, stamped offsets that were admitted. As in Kafka, one that arrived later stays. */
    void store(List<GroupOffset> changed) {
        Map<GroupOffset.Key, GroupOffset> stored = offsets.find(changed);
        List<GroupOffset> committed = changed.stream()
                .filter(offset -> offset.commitMs() >= commitMsOf(stored.get(offset.key())))
                .toList();
        context.append(GroupRecord.offsets(name, committed));
        setOffsets(offsets.with(committed));
    }

    /** Once the change is applied, the group uses the state's equal copy instead of its own. */
    private void setOffsets(PackedOffsets changed) {
        offsets = changed;
        context.onceApplied(name, applied -> offsets = offsets.equals(applied) ? applied : offsets);
    }

    GroupError deleteOffsets(List<GroupOffset> named) {
        if (membership.isOpaque()) {
            return GroupError.NON_EMPTY_GROUP;
        }
        if (named.stream().map(GroupOffset::topic).anyMatch(membership::isSubscribedTo)) {
            return GroupError.GROUP_SUBSCRIBED_TO_TOPIC;
        }
        removeOffsets(List.copyOf(offsets.find(named).values()));
        return GroupError.NONE;
    }

    /** An offset is kept while a member subscribes to its topic, and for the retention time after its last use (KIP-211). */
    void expireOffsets() {
        long oldestMs = context.wallClockMs() - RETENTION_MS;
        if (membership.isOpaque() || (membership.isEmpty() && membership.changedMs() > oldestMs)) {
            return;
        }
        Set<String> subscribed = membership.topics();
        removeOffsetsIf(offset -> offset.commitMs() <= oldestMs && !subscribed.contains(offset.topic()));
    }

    void removeOffsetsIf(Predicate<GroupOffset> condition) {
        removeOffsets(offsets.all().stream().filter(condition).toList());
    }

    private void removeOffsets(List<GroupOffset> found) {
        if (!found.isEmpty()) {
            context.append(GroupRecord.offsetsDeleted(name, found));
            setOffsets(offsets.without(found));
        }
    }

    /** Whether it has no members, reserved member IDs, or committed or pending offsets. */
    boolean isUnused() {
        return offsets.isEmpty()
                && membership.bytes() == 0
                && context.pendingOffsets(name).isEmpty();
    }

    /** Its encoded size. */
    long bytes() {
        return FIXED_BYTES + name.length() + membership.bytes() + offsets.encodedBytes();
    }

    long heapBytes() {
        return FIXED_HEAP_BYTES + 3L * name.length() + UNPACKED_WEIGHT * membership.bytes() + offsets.heapBytes();
    }

    /** The topics that it has offsets for, possibly repeated. */
    List<TopicRef> committedTopics() {
        List<TopicRef> topics = new ArrayList<>(1);
        offsets.forEachTopic((topic, id) -> topics.add(new TopicRef(topic, id)));
        return topics;
    }

    Set<String> topics() {
        Set<String> topics = membership.topics();
        offsets.forEachTopic((topic, id) -> topics.add(topic));
        return topics;
    }

    GroupView view() {
        return membership.view().withOffsets(offsets.all());
    }

    GroupView description() {
        return membership instanceof ConsumerMembership consumers
                ? consumers.viewWithTargets().withOffsets(offsets.all())
                : view();
    }

    /** A view with all members and topics but few offsets, which is enough to check rights. */
    GroupView outline() {
        return membership.view().withOffsets(offsets.samples());
    }

    GroupView viewOfOffsets() {
        return GroupView.empty(name).withOffsets(offsets.all());
    }

    GroupView viewOfStableOffsets() {
        Map<GroupOffset.Key, GroupOffset> all = new TreeMap<>();
        offsets.all().forEach(offset -> all.put(offset.key(), offset));
        for (GroupOffset each : context.pendingOffsets(name)) {
            all.put(
                    each.key(),
                    new GroupOffset(each.topic(), each.partition(), each.topicId(), GroupOffset.UNSTABLE, "", 0));
        }
        return GroupView.empty(name).withOffsets(all.values());
    }
}
