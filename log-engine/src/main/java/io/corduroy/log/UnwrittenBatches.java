package io.corduroy.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches that a leader has applied before its own disk has them. Copies and range reads take these from memory, so they
 * never wait for a flush. Immutable.
 *
 * @param writtenPosition the files have everything below it
 */
record UnwrittenBatches(long writtenPosition, List<RecordBatch> batches) {

    static UnwrittenBatches of(BatchCache cache, long writtenPosition, long appliedPosition) {
        List<RecordBatch> batches = new ArrayList<>();
        cache.forEachInTail(writtenPosition, appliedPosition, batches::add);
        return new UnwrittenBatches(writtenPosition, List.copyOf(batches));
    }

    /** Position below which everything is in the files or in these batches. */
    long endPosition() {
        return batches.isEmpty()
                ? writtenPosition
                : batches.get(batches.size() - 1).endPosition();
    }

    /** How many bytes at the start of a range are in the files. */
    int writtenBytes(long position, int lengthBytes) {
        return (int) Math.max(0, Math.min(lengthBytes, writtenPosition - position));
    }

    /**
     * Continues to fill a buffer that has received the written part of a range.
     *
     * @param position the log position of the buffer's index 0
     */
    void complete(ByteBuffer bytes, long position) {
        for (RecordBatch batch : batches) {
            long next = position + bytes.position();
            if (batch.position() <= next && next < batch.endPosition()) {
                int length = (int) Math.min(bytes.remaining(), batch.endPosition() - next);
                bytes.put(batch.array(), (int) (next - batch.position()), length);
            }
        }
    }
}
