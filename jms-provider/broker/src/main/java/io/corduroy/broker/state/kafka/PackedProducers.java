package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.BatchRecord;
import io.corduroy.protocol.DestinationName;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** The producer states of cluster level 4, each within its user's share of the limit that the batches carry. */
final class PackedProducers {
    /** Bounds the work of one batch. */
    private static final int FORGOTTEN_PER_BATCH = 256;

    /** The least recently used comes first. */
    private final Map<ProducerRow.Key, ProducerRow> rows = new LinkedHashMap<>();

    private final UserQuotas quotas = new UserQuotas();
    private final IdleEntries<ProducerRow.Key, ProducerRow> idle =
            new IdleEntries<>(quotas, row -> row.usedMs, ProducerStates.PROTECTED_MS);
    private final LongPredicate isInTransaction;

    PackedProducers(LongPredicate isInTransaction) {
        this.isInTransaction = isInTransaction;
    }

    private static long hashOf(DestinationName stream) {
        return ProducerStates.hashOf(stream.name(), 0);
    }

    private static ProducerRow.Key keyOf(DestinationName stream, BatchRecord batch) {
        return new ProducerRow.Key(batch.producerId(), hashOf(stream));
    }

    @Nullable
    RecentBatches get(DestinationName stream, BatchRecord batch) {
        ProducerRow row = rows.get(keyOf(stream, batch));
        return row == null ? null : row.get(stream.queuePartition());
    }

    /** Whether the batch's producer may take more memory, if need be that of an idle one. */
    boolean hasRoomFor(DestinationName stream, BatchRecord batch, long nowMs) {
        ProducerRow row = rows.get(keyOf(stream, batch));
        long owner = row == null ? batch.owner() : row.owner;
        return fits(owner, row == null, batch) || idle.displacedBy(owner, nowMs) != null;
    }

    private boolean fits(long owner, boolean isNew, BatchRecord batch) {
        return quotas.admits(owner, ProducerRow.FIXED_BYTES, isNew, batch.maxProducerBytes());
    }

    void store(DestinationName stream, BatchRecord batch, RecentBatches state) {
        ProducerRow.Key key = keyOf(stream, batch);
        ProducerRow old = rows.get(key);
        ProducerRow row = old == null ? ProducerRow.empty(key, batch.owner(), state.usedMs()) : remove(old);
        add(row.with(stream.queuePartition(), state));
        for (int i = 0; i < FORGOTTEN_PER_BATCH && !fits(row.owner, old == null, batch); i++) {
            ProducerRow displaced = idle.displacedBy(row.owner, state.usedMs());
            if (displaced == null) {
                break;
            }
            forget(displaced, state.usedMs());
        }
    }

    void expire(long timeMs) {
        for (int i = 0; i < FORGOTTEN_PER_BATCH && !rows.isEmpty(); i++) {
            ProducerRow oldest = rows.values().iterator().next();
            if (timeMs - oldest.usedMs < ProducerStates.EXPIRY_MS) {
                break;
            }
            forget(oldest, timeMs);
        }
    }

    /** Forgets the states in some stream partitions. Every row is added again, which keeps their order. */
    void onSplit(List<DestinationName> gone) {
        Map<Long, Set<Integer>> byStream = new HashMap<>();
        gone.forEach(each ->
                byStream.computeIfAbsent(hashOf(each), first -> new HashSet<>()).add(each.queuePartition()));
        for (ProducerRow row : List.copyOf(rows.values())) {
            ProducerRow left = remove(row).without(byStream.getOrDefault(row.key.stream(), Set.of()));
            if (left != null) {
                add(left);
            }
        }
    }

    boolean isFilledByActive(long limitBytes) {
        long lastMs = rows.values().stream().mapToLong(row -> row.usedMs).max().orElse(0);
        List<ProducerRow> active = rows.values().stream()
                .filter(row -> lastMs - row.usedMs < ProducerStates.PROTECTED_MS)
                .toList();
        UserQuotas used = new UserQuotas();
        active.forEach(row -> used.add(row.owner, row.heapBytes()));
        return active.stream().anyMatch(row -> !used.admits(row.owner, ProducerRow.FIXED_BYTES, true, limitBytes));
    }

    /** An open transaction counts as use. */
    private void forget(ProducerRow row, long timeMs) {
        remove(row);
        if (isInTransaction.test(row.key.producerId())) {
            add(row.usedAt(timeMs));
        }
    }

    /** Adds a row as the most recently used. */
    void add(ProducerRow row) {
        rows.put(row.key, row);
        idle.add(row.owner, row.key, row);
        quotas.add(row.owner, row.heapBytes());
    }

    private ProducerRow remove(ProducerRow row) {
        rows.remove(row.key);
        idle.remove(row.owner, row.key);
        quotas.add(row.owner, -row.heapBytes());
        return row;
    }

    /** Visits the producers of a stream partition with their IDs. */
    void forEachIn(DestinationName stream, ObjLongConsumer<RecentBatches> visitor) {
        long hash = hashOf(stream);
        for (ProducerRow row : rows.values()) {
            RecentBatches state = row.key.stream() == hash ? row.get(stream.queuePartition()) : null;
            if (state != null) {
                visitor.accept(state, row.key.producerId());
            }
        }
    }

    /** The least recently used comes first. */
    Collection<ProducerRow> rows() {
        return rows.values();
    }
}
