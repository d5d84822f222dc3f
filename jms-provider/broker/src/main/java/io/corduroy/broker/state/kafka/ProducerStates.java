package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.BatchRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.transaction.ProducerView;
import io.corduroy.protocol.value.AppendStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The epoch and last five batches of each idempotent producer, per stream partition (KIP-98). Times are those of log
 * batches. Below cluster level 4 each state is an entry of its own; from then on it moves to the {@link PackedProducers}
 * with its next batch.
 */
public final class ProducerStates {
    /** The heap that one unpacked state takes, with its copy in a checkpoint. */
    public static final int STATE_BYTES = 450;

    /** An idle producer is forgotten after this time. */
    public static final long EXPIRY_MS = 7 * 86_400_000L;

    /** A producer may still retry within this time, so it is not evicted for another. */
    public static final long PROTECTED_MS = 15 * 60_000L;

    private static final int MIN_LIMIT_BYTES = 1 << 20;
    private static final int MAX_DESCRIBED = 10_000;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** The unpacked states, the least recently used first. */
    private final Map<Key, RecentBatches> states = new LinkedHashMap<>();

    private final PackedProducers packed;

    /**
     * {@code queuePartition} is an FNV-1a hash of the stream partition's name, which outlives its ID: a producer continues its
     * sequence when the stream is recreated. Only keys of the same producer can collide.
     */
    private record Key(long share, long producerId) {
        static Key of(DestinationName stream, BatchRecord batch) {
            return new Key(hashOf(stream), batch.producerId());
        }

        static long hashOf(DestinationName stream) {
            return ProducerStates.hashOf(stream.name(), stream.queuePartition());
        }
    }

    /** Whether a producer ID has an open Kafka transaction. */
    private final LongPredicate isInTransaction;

    public ProducerStates(LongPredicate isInTransaction) {
        this.isInTransaction = isInTransaction;
        this.packed = new PackedProducers(isInTransaction);
    }

    static long hashOf(String name, int share) {
        long hash = (FNV_BASIS ^ share) * FNV_PRIME;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        return hash & Long.MAX_VALUE;
    }

    /** The number of unpacked states and packed rows. */
    public int size() {
        return states.size() + packed.rows().size();
    }

    private @Nullable RecentBatches get(DestinationName stream, BatchRecord batch) {
        RecentBatches state = packed.get(stream, batch);
        return state != null ? state : states.get(Key.of(stream, batch));
    }

    /** The base offset of the stored batch that a batch repeats, or -1. */
    public long offsetOf(DestinationName stream, BatchRecord batch) {
        RecentBatches state = get(stream, batch);
        return state == null ? -1 : state.offsetOf(batch);
    }

    /** Whether a batch needs no more memory for its producer's state, or there is some. */
    public boolean hasRoomFor(DestinationName stream, BatchRecord batch, long nowMs) {
        if (!batch.isIdempotent() || states.containsKey(Key.of(stream, batch))) {
            return true;
        }
        if (!batch.isPacked()) {
            return states.size() < batch.maxProducers()
                    || nowMs - states.values().iterator().next().usedMs() >= PROTECTED_MS;
        }
        if (packed.hasRoomFor(stream, batch, nowMs)) {
            return true;
        }
        RecentBatches state = packed.get(stream, batch);
        return state != null && (state.isFull() || state.offsetOf(batch) >= 0);
    }

    public AppendStatus check(DestinationName stream, BatchRecord batch) {
        if (!batch.isIdempotent()) {
            return AppendStatus.STORED;
        }
        RecentBatches state = get(stream, batch);
        if (state == null) {
            // Kafka accepts any sequence here, which lets a second batch overtake a rejected first one.
            return batch.baseSequence() == 0 || batch.resumes() ? AppendStatus.STORED : AppendStatus.UNKNOWN_PRODUCER;
        }
        if (batch.producerEpoch() < state.epoch()) {
            return AppendStatus.STALE_EPOCH;
        }
        if (state.offsetOf(batch) >= 0) {
            return AppendStatus.DUPLICATE;
        }
        int expected = batch.producerEpoch() > state.epoch() ? 0 : state.nextSequence();
        boolean recreated = state.destination() != 0 && state.destination() != batch.destination();
        if (recreated && batch.transactional() && batch.baseSequence() > expected) {
            // The missing batches may have gone to a stream of this name on another log partition.
            return batch.resumes() ? AppendStatus.STORED : AppendStatus.UNKNOWN_PRODUCER;
        }
        return batch.baseSequence() == expected ? AppendStatus.STORED : AppendStatus.OUT_OF_ORDER;
    }

    public void onStored(DestinationName stream, BatchRecord batch, long baseOffset, long timeMs) {
        if (batch.isIdempotent()) {
            Key key = Key.of(stream, batch);
            RecentBatches state = RecentBatches.after(get(stream, batch), batch, baseOffset, timeMs);
            states.remove(key);
            if (batch.isPacked()) {
                packed.store(stream, batch, state);
            } else {
                states.put(key, state);
            }
        }
        packed.expire(timeMs);
        evict(batch.maxProducers(), timeMs);
    }

    /** Forgets the producers of stream partitions that went to other logs. They would keep new producers out. */
    public void onSplit(List<DestinationName> gone) {
        Set<Long> quotas = gone.stream().map(Key::hashOf).collect(Collectors.toSet());
        states.keySet().removeIf(key -> quotas.contains(key.share));
        packed.onSplit(gone);
    }

    /** The limit for the packed states of a log partition with this share of the heap. */
    public static long limitBytesOf(long memoryBytes) {
        return Math.max(MIN_LIMIT_BYTES, memoryBytes / 16);
    }

    /** Whether the producers that were active at the last batch leave one of their users no room for another. */
    public boolean isFilledByActive(long limitBytes) {
        return packed.isFilledByActive(limitBytes);
    }

    /** An open transaction counts as use. */
    private void evict(int maxProducers, long timeMs) {
        while (!states.isEmpty()) {
            Map.Entry<Key, RecentBatches> oldest = states.entrySet().iterator().next();
            Key key = oldest.getKey();
            RecentBatches state = oldest.getValue();
            if (timeMs - state.usedMs() < (states.size() > maxProducers ? PROTECTED_MS : EXPIRY_MS)) {
                return;
            }
            states.remove(key);
            if (isInTransaction.test(key.producerId)) {
                states.put(key, new RecentBatches(0, state.epoch(), timeMs, state.batches()));
            }
        }
    }

    /**
     * The most recent producers of a stream partition, those with an open transaction last.
     *
     * @param firstUndecidedOffset by producer ID; -1 for none
     */
    public List<ProducerView> describe(DestinationName stream, LongUnaryOperator firstUndecidedOffset) {
        long share = Key.hashOf(stream);
        List<ProducerView> found = new ArrayList<>();
        states.forEach((key, state) -> {
            if (key.share == share) {
                found.add(view(firstUndecidedOffset, key.producerId, state));
            }
        });
        packed.forEachIn(stream, (state, producerId) -> found.add(view(firstUndecidedOffset, producerId, state)));
        found.sort(Comparator.comparing(producer -> producer.firstUndecidedOffset() >= 0));
        return found.subList(Math.max(0, found.size() - MAX_DESCRIBED), found.size());
    }

    private static ProducerView view(LongUnaryOperator firstUndecidedOffset, long producerId, RecentBatches state) {
        return new ProducerView(
                producerId,
                state.epoch(),
                (state.nextSequence() - 1) & Integer.MAX_VALUE,
                state.usedMs(),
                firstUndecidedOffset.applyAsLong(producerId));
    }

    /** The packed states, the least recently used first. */
    public Collection<ProducerRow> rows() {
        return packed.rows();
    }

    public void readRow(ByteBuffer in) {
        packed.add(ProducerRow.read(in));
    }

    /** Writes the unpacked states. */
    public void write(ItemWriter items) {
        states.forEach((key, state) -> {
            items.begin(ItemType.PRODUCER_STATE, 3 * Varints.MAX_BYTES * RecentBatches.KEPT);
            ByteBuffer out = items.out;
            Varints.put(out, key.share);
            Varints.put(out, key.producerId);
            Varints.put(out, state.epoch());
            Varints.put(out, state.usedMs());
            Varints.put(out, state.batches().size());
            for (RecentBatches.Stored each : state.batches()) {
                Varints.put(out, each.baseSequence());
                Varints.put(out, each.count());
                Varints.put(out, each.baseOffset());
            }
        });
    }

    public void read(ByteBuffer in) {
        Key key = new Key(Varints.get(in), Varints.get(in));
        RecentBatches state =
                new RecentBatches(0, Varints.getInt(in), Varints.get(in), new ArrayList<>(RecentBatches.KEPT));
        for (int left = Varints.getInt(in); left > 0; left--) {
            state.batches().add(new RecentBatches.Stored(Varints.getInt(in), Varints.getInt(in), Varints.get(in)));
        }
        states.put(key, state);
    }
}
