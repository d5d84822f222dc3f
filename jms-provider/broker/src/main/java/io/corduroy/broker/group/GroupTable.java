package io.corduroy.broker.group;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.GroupRecord;
import io.corduroy.broker.state.kafka.UserQuotas;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The groups as of the end of the log, each within its owner's share of their memory limit, and their members' timeouts. */
final class GroupTable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupTable.class);

    /** For a group's members, and again for its offsets, so that the whole group fits into a frame. */
    static final int MAX_PART_BYTES = 768 << 10;

    private static final int RECORD_HEAD_BYTES = 8 << 10;
    private static final int HEAP_PART = 16;
    private static final int MIN_HEAP_BYTES = 8 << 20;
    private static final long TIMER_STEP_MS = 200;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final int partition;
    private final Journal journal;
    private final long maxHeapBytes;
    private final UserQuotas quotas = new UserQuotas();
    private final NavigableMap<String, ConsumerGroup> groups = new TreeMap<>();

    /** The groups that have a timeout. Finished ones have none, so they cost the timer nothing. */
    private final Map<String, ConsumerGroup> timed = new TreeMap<>();

    private long nextDueMs = Long.MAX_VALUE;
    private long nextWarningMs;

    GroupTable(int partition, long memoryBytes, Journal journal) {
        this.partition = partition;
        this.journal = journal;
        this.maxHeapBytes = Math.max(MIN_HEAP_BYTES, memoryBytes / HEAP_PART);
    }

    @Nullable
    ConsumerGroup get(String name) {
        return groups.get(name);
    }

    /** The groups that follow a name. */
    Collection<ConsumerGroup> after(String name) {
        return groups.tailMap(name, false).values();
    }

    /** The first of them. */
    @Nullable
    ConsumerGroup next(String name) {
        Map.Entry<String, ConsumerGroup> next = groups.higherEntry(name);
        return next == null ? null : next.getValue();
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Adds a group, or counts its new size, and schedules its next timeout. */
    void keep(ConsumerGroup group) {
        groups.put(group.name, group);
        charge(group, group.heapBytes());
        long dueMs = group.membership.nextDueMs();
        if (dueMs == Long.MAX_VALUE) {
            timed.remove(group.name);
        } else {
            timed.put(group.name, group);
            nextDueMs = Math.min(nextDueMs, Math.max(dueMs, journal.nowMs() + TIMER_STEP_MS));
        }
    }

    /** Keeps a group that a client has made grow or has committed for. If it is new or has no owner, it becomes that user's. */
    void keepFor(ConsumerGroup group, long user) {
        boolean unowned = group.owner == UserQuotas.ANONYMOUS || !groups.containsKey(group.name);
        if (unowned && user != UserQuotas.ANONYMOUS) {
            charge(group, 0);
            group.owner = user;
            journal.append(GroupRecord.owner(group.name, user));
        }
        keep(group);
    }

    void delete(ConsumerGroup group) {
        journal.append(GroupRecord.deleted(group.name));
        groups.remove(group.name);
        timed.remove(group.name);
        charge(group, 0);
    }

    private void charge(ConsumerGroup group, long bytes) {
        quotas.add(group.owner, bytes - group.chargedBytes);
        group.chargedBytes = bytes;
    }

    /** See {@link GroupContext#admits}. */
    boolean admits(ConsumerGroup group, long encodedBytes, long heapGrowthBytes) {
        long maxPartBytes = Math.min(MAX_PART_BYTES, journal.maxRecordBytes() - RECORD_HEAD_BYTES);
        boolean isNew = !groups.containsKey(group.name);
        long growthBytes = heapGrowthBytes + (isNew ? group.heapBytes() : 0);
        if (encodedBytes <= maxPartBytes && quotas.admits(group.owner, growthBytes, isNew, maxHeapBytes)) {
            return true;
        }
        if (journal.nowMs() >= nextWarningMs) { // Kafka's responses have no text
            nextWarningMs = journal.nowMs() + WARNING_INTERVAL_MS;
            LOG.warn(
                    "consumer group limit reached; split the group, delete unused groups or add heap: partition={} group={} bytes={}/{} userBytes={} allGroupsBytes={}/{}",
                    partition,
                    ConsumerGroup.printable(group.name),
                    encodedBytes,
                    maxPartBytes,
                    quotas.bytesOf(group.owner),
                    quotas.totalBytes(),
                    maxHeapBytes);
        }
        return false;
    }

    /** Handles the timeouts that are due. */
    void run() {
        if (journal.nowMs() >= nextDueMs) {
            nextDueMs = Long.MAX_VALUE;
            for (ConsumerGroup group : List.copyOf(timed.values())) {
                group.membership.onTimer();
                keep(group);
            }
        }
    }

    long nextDueMs() {
        return nextDueMs;
    }
}
