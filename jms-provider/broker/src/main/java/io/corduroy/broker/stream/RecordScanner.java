package io.corduroy.broker.stream;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Decodes the records of a stream from the batches that are in memory. */
final class RecordScanner {
    final MessageRecord message = new MessageRecord();

    private final BatchLoader loader;
    private final Lane lane;
    private @Nullable RecordBatch batch;
    private @Nullable RecordBatch kafkaBatch;
    private long batchPosition = Lane.NONE;
    private long baseTimestampMs;
    private ByteBuffer view = ByteBuffer.allocate(0);

    RecordScanner(BatchLoader loader, Lane lane) {
        this.loader = loader;
        this.lane = lane;
    }

    /** Continues in a batch, which need not be in the cache. */
    void use(RecordBatch next) {
        if (KafkaBatchRecord.isIn(next)) {
            kafkaBatch = next;
            return;
        }
        batch = next;
        batchPosition = next.position();
        baseTimestampMs = next.baseTimestampMs();
        view = ByteBuffer.wrap(next.array());
    }

    /** Reads the record at a retained offset into {@link #message}; false if its batch is not in memory. */
    boolean read(long offset) {
        RecordBatch current = batchOf(offset);
        if (current == null) {
            return false;
        }
        int index = lane.recordIndexOf(offset);
        int at = current.recordOffset(index);
        message.read(view.limit(at + current.recordLength(index)).position(at), baseTimestampMs);
        return true;
    }

    /** Locates the records from an offset up to an end offset, as far as they are in memory and fit. */
    RecordRuns locate(long fromOffset, long endOffset, int maxBytes, boolean kafkaBatches) {
        RecordRuns runs = new RecordRuns(fromOffset, maxBytes, lane.tuning());
        long offset = lane.nextRetained(fromOffset);
        while (offset >= 0 && offset < endOffset) {
            long baseOffset = offset - (lane.recordIndexOf(offset) - KafkaBatchRecord.INDEX);
            RecordBatch whole = kafkaBatches ? wholeKafkaBatch(lane.positionOf(offset), baseOffset, endOffset) : null;
            if (whole != null) {
                if (!runs.addKafkaBatch(baseOffset, whole)) {
                    return runs;
                }
                offset = lane.nextRetained(fromOffset + runs.count());
                continue;
            }
            RecordBatch current = batchOf(offset);
            int length = (int) Math.min(lane.runLength(offset), endOffset - offset);
            if (current == null || !runs.add(offset, current, lane.recordIndexOf(offset), length)) {
                return runs;
            }
            offset = lane.nextRetained(offset + length);
        }
        runs.skipTo(endOffset);
        return runs;
    }

    /** The Kafka batch that begins at an offset, if it is in memory and has lost no message. Clients skip what precedes their own offset. */
    private @Nullable RecordBatch wholeKafkaBatch(long position, long offset, long endOffset) {
        RecordBatch stored =
                kafkaBatch != null && kafkaBatch.position() == position ? kafkaBatch : loader.stored(position);
        if (stored == null || !KafkaBatchRecord.isIn(stored) || !lane.isRetained(offset)) {
            return null;
        }
        int count = stored.recordCount() - KafkaBatchRecord.INDEX;
        return count <= endOffset - offset && lane.holdsRecords(offset, count, position, KafkaBatchRecord.INDEX)
                ? stored
                : null;
    }

    private @Nullable RecordBatch batchOf(long offset) {
        long position = lane.positionOf(offset);
        if (batch == null || position != batchPosition) {
            RecordBatch next = loader.cached(position);
            if (next == null) {
                return null;
            }
            use(next);
        }
        return batch;
    }
}
