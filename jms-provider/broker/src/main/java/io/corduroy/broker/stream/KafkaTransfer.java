package io.corduroy.broker.stream;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.BatchTransfer;
import io.corduroy.protocol.frame.KafkaBatchSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies a backlog's Kafka batches from the log's files into a response. The partition picks from its index what looks like whole
 * Kafka batches, and a reader thread stops at the first that is none.
 */
final class KafkaTransfer implements BatchTransfer {

    /** Smaller batches must lie close together. A cold disk serves scattered ones faster to the cache's parallel reads. */
    private static final int SCATTERED_BATCH_BYTES = 64 << 10;

    private record Batch(long offset, int count, long position, int bytes) {}

    private final List<Batch> batches;
    private final KafkaBatchSink sink;
    private int copied;

    private KafkaTransfer(List<Batch> batches, KafkaBatchSink sink) {
        this.batches = batches;
        this.sink = sink;
    }

    /** Plans a transfer of the batches below a position; null unless they would fill half of the response. */
    static @Nullable KafkaTransfer plan(
            Lane lane, long fromOffset, long endOffset, long endPosition, int maxBytes, KafkaBatchSink sink) {
        List<Batch> batches = new ArrayList<>();
        long offset = fromOffset;
        long totalBytes = 0;
        while (lane.isRetained(offset)
                && lane.recordIndexOf(offset) == KafkaBatchRecord.INDEX
                && lane.positionOf(offset) < endPosition) {
            long position = lane.positionOf(offset);
            int count = recordsFrom(lane, offset, position);
            long following = lane.nextRetained(offset + count);
            long bytes = count * lane.lengthOf(offset);
            boolean scattered = following >= 0 && lane.positionOf(following) - position > 2 * SCATTERED_BATCH_BYTES;
            if (bytes < (scattered ? SCATTERED_BATCH_BYTES : lane.tuning().get(Threshold.MIN_TRANSFER_BYTES))
                    || bytes > maxBytes - totalBytes
                    || count > endOffset - offset) {
                break;
            }
            batches.add(new Batch(offset, count, position, (int) bytes));
            offset += count;
            totalBytes += bytes;
        }
        return 2 * totalBytes < maxBytes ? null : new KafkaTransfer(batches, sink);
    }

    /** How many messages of a batch the lane has, from the first up to the first gap. */
    private static int recordsFrom(Lane lane, long offset, long position) {
        int count = 0;
        while (lane.isRetained(offset + count)
                && lane.positionOf(offset + count) == position
                && lane.recordIndexOf(offset + count) == KafkaBatchRecord.INDEX + count) {
            count += lane.runLength(offset + count);
        }
        return count;
    }

    @Override
    public long nextPosition() {
        return copied < batches.size() ? batches.get(copied).position : Lane.NONE;
    }

    @Override
    public int nextBytes() {
        return batches.get(copied).bytes + KafkaBatchRecord.OVERHEAD_BYTES;
    }

    @Override
    public boolean accept(int recordCount, ByteBuffer records) {
        Batch expected = batches.get(copied);
        KafkaBatchRecord found = KafkaBatchRecord.among(recordCount, records).orElse(null);
        if (found == null
                || found.count() != expected.count
                || !sink.offer(expected.offset, expected.count, found.kafkaBatch())) {
            return false;
        }
        copied++;
        return true;
    }

    /** Whether the sink has taken a batch. Call it after the task has ended. */
    boolean hasCopied() {
        return copied > 0;
    }
}
