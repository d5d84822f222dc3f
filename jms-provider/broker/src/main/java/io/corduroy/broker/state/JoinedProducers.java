package io.corduroy.broker.state;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.HeapFootprint.Usage;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.kafka.JoinedProducer;
import io.corduroy.broker.state.kafka.OffsetRanges;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.transaction.TransactionView;
import io.corduroy.protocol.value.AppendStatus;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The replicated state of the Kafka transactions that this partition takes part in, by producer ID. */
public final class JoinedProducers {
    /** The heap of an open transaction without records and offsets. */
    public static final int PRODUCER_BYTES = 300;

    /** The heap of a range, with spare capacity and its copy in a checkpoint. */
    public static final int RANGE_BYTES = 40;

    /** The further heap of a transaction's first range in a stream partition. */
    public static final int STREAM_BYTES = 200;

    private static final int OFFSET_BYTES = 200;

    /** Without its last transaction, a late join opens an empty one until the coordinator denies it. */
    private static final int MAX_ENDED = 4_096;

    /** The kinds of an UNSETTLED item. */
    private static final int UNDECIDED = 0;

    private static final int ABORTED = 1;
    private static final int COMMITTED = 2;

    private record Ended(int epoch, long number) {}

    private final Map<Long, JoinedProducer> open = new TreeMap<>();

    /** The least recently ended comes first. */
    private final Map<Long, Ended> ended = new LinkedHashMap<>();

    /** The open transactions that have offsets for a group. For look-ups only. */
    private final Map<String, Map<Long, JoinedProducer>> byGroup = new HashMap<>();

    public final StableOffsets stable;

    /** What the next OFFSET_RANGES item of a checkpoint continues. */
    private @Nullable OffsetRanges restoring;

    JoinedProducers(PartitionState state) {
        stable = new StableOffsets(state);
    }

    /** The estimated heap of pending offsets. */
    public static long bytesOf(Collection<GroupOffset> offsets) {
        long bytes = 0;
        for (GroupOffset each : offsets) {
            bytes +=
                    OFFSET_BYTES + 3L * (each.topic().length() + each.metadata().length());
        }
        return bytes;
    }

    public Collection<JoinedProducer> open() {
        return Collections.unmodifiableCollection(open.values());
    }

    public @Nullable JoinedProducer open(long producerId) {
        return open.get(producerId);
    }

    /** The number of a producer's open or last transaction; 0 if none is known. */
    public long lastNumber(long producerId) {
        JoinedProducer joined = open.get(producerId);
        Ended last = ended.get(producerId);
        return joined != null ? joined.number() : last != null ? last.number : 0;
    }

    /** {@link AppendStatus#STORED} if a producer may write in a transaction; otherwise why not. */
    public AppendStatus check(long producerId, int epoch) {
        JoinedProducer joined = open.get(producerId);
        Ended last = ended.get(producerId);
        if (epoch < (joined != null ? joined.epoch : last != null ? last.epoch : 0)) {
            return AppendStatus.STALE_EPOCH;
        }
        return joined != null && joined.epoch == epoch ? AppendStatus.STORED : AppendStatus.NOT_IN_TRANSACTION;
    }

    /** The offsets that open transactions have for a group. */
    public List<GroupOffset> pendingOffsets(String group) {
        return byGroup.getOrDefault(group, Map.of()).values().stream()
                .flatMap(joined -> joined.offsets.getOrDefault(group, Map.of()).values().stream())
                .toList();
    }

    /** Whether decided records wait for a RANGES_SETTLED record. */
    public boolean hasUnsettled() {
        return !stable.decided.isEmpty();
    }

    void measure(Usage usage) {
        for (JoinedProducer joined : open.values()) {
            usage.add(PRODUCER_BYTES);
            joined.ranges.values().forEach(ranges -> measure(ranges, usage));
            joined.offsets.forEach((group, offsets) -> usage.add(3L * group.length() + bytesOf(offsets.values())));
        }
        stable.decided.forEach(each -> measure(each.ranges(), usage));
    }

    private static void measure(OffsetRanges ranges, Usage usage) {
        usage.add(STREAM_BYTES + (long) RANGE_BYTES * ranges.count());
    }

    // Applying

    /** Also reads a checkpoint item. */
    void applyJoined(ByteBuffer in) {
        JoinedProducer joined =
                new JoinedProducer(Varints.get(in), Varints.getInt(in), Varints.get(in), Varints.getInt(in));
        close(joined.producerId(), false); // an earlier one is open only if its join came after its outcome
        open.put(joined.producerId(), joined);
    }

    /** A batch that {@link #check} has accepted has got the offsets from {@code first} to the stream's end. */
    void onStored(long producerId, Destination stream, long first) {
        OffsetRanges ranges = joinedOf(producerId).ranges.computeIfAbsent(stream.id(), OffsetRanges::new);
        ranges.add(first, stream.endOffset());
        stable.hold(ranges);
    }

    /** Also reads a checkpoint item. */
    void applyOffsets(ByteBuffer in) {
        JoinedProducer joined = joinedOf(Varints.get(in));
        GroupView group = GroupRecord.read(in);
        Map<GroupOffset.Key, GroupOffset> offsets =
                joined.offsets.computeIfAbsent(group.name(), name -> new TreeMap<>());
        group.offsets().forEach(offset -> offsets.put(offset.key(), offset));
        byGroup.computeIfAbsent(group.name(), name -> new TreeMap<>()).put(joined.producerId(), joined);
    }

    /** The offsets of a commit are in the GROUP_OFFSETS records before this one. Also reads a checkpoint item. */
    void applyEnded(ByteBuffer in) {
        long producerId = Varints.get(in);
        Ended last = new Ended(Varints.getInt(in), Varints.get(in));
        close(producerId, Varints.get(in) == 1 && lastNumber(producerId) == last.number);
        ended.put(producerId, last);
        if (ended.size() > MAX_ENDED) {
            ended.remove(ended.keySet().iterator().next());
        }
    }

    private void close(long producerId, boolean committed) {
        ended.remove(producerId);
        JoinedProducer joined = open.remove(producerId);
        if (joined != null) {
            for (String group : joined.offsets.keySet()) {
                byGroup.computeIfPresent(group, (name, producers) -> {
                    producers.remove(producerId);
                    return producers.isEmpty() ? null : producers;
                });
            }
            joined.ranges.values().forEach(ranges -> stable.decided.add(new StableOffsets.Decided(ranges, committed)));
            stable.settle();
        }
    }

    /** A producer may have got further than the backup knows, so it must not add to an older transaction. */
    void onRestored() {
        open.values().forEach(joined -> joined.epoch = TransactionView.Producer.LAST_EPOCH);
    }

    private JoinedProducer joinedOf(long producerId) {
        JoinedProducer joined = open.get(producerId);
        if (joined == null) {
            throw new MalformedRecordException("producer " + producerId + " has no open transaction");
        }
        return joined;
    }

    // Checkpoints

    /** Follows the lanes. */
    void write(ItemWriter items) {
        ended.forEach(
                (producerId, last) -> items.item(ItemType.PRODUCER_ENDED, producerId, last.epoch, last.number, 0));
        for (JoinedProducer joined : open.values()) {
            items.item(
                    ItemType.PRODUCER_JOINED, joined.producerId(), joined.epoch, joined.number(), joined.coordinator());
            joined.offsetsByGroup().forEach((group, offsets) -> {
                ByteBuffer body = GroupWriter.encode(GroupView.empty(group).withOffsets(offsets));
                items.begin(ItemType.PRODUCER_OFFSETS, body.remaining());
                Varints.put(items.out, joined.producerId());
                items.out.put(body);
            });
            joined.ranges.values().forEach(ranges -> write(items, ranges, UNDECIDED, joined.producerId()));
        }
        stable.decided.forEach(each -> write(items, each.ranges(), each.committed() ? COMMITTED : ABORTED, 0));
    }

    private static void write(ItemWriter items, OffsetRanges ranges, int kind, long producerId) {
        items.item(ItemType.UNSETTLED, ranges.stream, kind, producerId);
        ranges.write(items);
    }

    void readUnsettled(ByteBuffer in) {
        OffsetRanges ranges = new OffsetRanges(Varints.getInt(in));
        int kind = Varints.getInt(in);
        long producerId = Varints.get(in);
        if (kind == UNDECIDED) {
            joinedOf(producerId).ranges.put(ranges.stream, ranges);
        } else {
            stable.decided.add(new StableOffsets.Decided(ranges, kind == COMMITTED));
        }
        restoring = ranges;
    }

    void readRanges(ByteBuffer in) {
        if (restoring == null) {
            throw new MalformedRecordException("offset ranges without a transaction");
        }
        restoring.read(in);
        stable.hold(restoring);
    }
}
