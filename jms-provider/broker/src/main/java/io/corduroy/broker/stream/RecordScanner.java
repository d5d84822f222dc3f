package io.corduroy.broker.stream;

import io.corduroy.broker.lane.Lane;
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
    private long batchPosition = Lane.NONE;
    private long baseTimestampMs;
    private ByteBuffer view = ByteBuffer.allocate(0);

    RecordScanner(BatchLoader loader, Lane lane) {
        this.loader = loader;
        this.lane = lane;
    }

    /** Continues in a batch, which need not be in the cache. */
    void use(RecordBatch next) {
        batch = next;
        batchPosition = next.position();
        baseTimestampMs = next.baseTimestampMs();
        view = next.bytes();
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

    /** Locates the records from a retained offset on, as far as they are in memory and fit. */
    RecordRuns locate(long fromOffset, int maxBytes) {
        RecordRuns runs = new RecordRuns(maxBytes);
        boolean more = true;
        for (long offset = fromOffset; more && offset < lane.nextSequence(); offset = fromOffset + runs.count()) {
            RecordBatch current = batchOf(offset);
            int index = lane.recordIndexOf(offset);
            more = current != null && runs.add(current, index, runLength(offset, index, current.recordCount() - index));
        }
        return runs;
    }

    private int runLength(long offset, int index, int limit) {
        int length = 1;
        while (length < limit
                && lane.recordIndexOf(offset + length) == index + length
                && lane.positionOf(offset + length) == batchPosition) {
            length++;
        }
        return length;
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
