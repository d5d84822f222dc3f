package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.BatchRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The epoch and the last five batches of an idempotent producer in one stream partition, oldest first (KIP-98).
 *
 * @param destination the ID that the stream partition had at the last batch; 0 if that was below cluster level 4
 */
record RecentBatches(int destination, int epoch, long usedMs, List<Stored> batches) {
    static final int KEPT = 5;

    record Stored(int baseSequence, int count, long baseOffset) {
        int nextSequence() {
            return (baseSequence + count) & Integer.MAX_VALUE;
        }
    }

    /** The state after a batch is stored. The sequences of its batches are consecutive. */
    static RecentBatches after(@Nullable RecentBatches old, BatchRecord batch, long baseOffset, long timeMs) {
        List<Stored> batches = new ArrayList<>(KEPT);
        if (old != null && old.epoch == batch.producerEpoch() && old.nextSequence() == batch.baseSequence()) {
            batches.addAll(old.batches.subList(old.isFull() ? 1 : 0, old.batches.size()));
        }
        batches.add(new Stored(batch.baseSequence(), batch.count(), baseOffset));
        return new RecentBatches(batch.isPacked() ? batch.destination() : 0, batch.producerEpoch(), timeMs, batches);
    }

    boolean isFull() {
        return batches.size() == KEPT;
    }

    int nextSequence() {
        return batches.get(batches.size() - 1).nextSequence();
    }

    /** The base offset of the stored batch that a batch repeats, or -1. */
    long offsetOf(BatchRecord batch) {
        if (epoch == batch.producerEpoch()) {
            for (Stored each : batches) {
                if (each.baseSequence == batch.baseSequence() && each.count == batch.count()) {
                    return each.baseOffset;
                }
            }
        }
        return -1;
    }
}
