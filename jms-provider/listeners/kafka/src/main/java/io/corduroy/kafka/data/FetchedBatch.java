package io.corduroy.kafka.data;

import io.corduroy.kafka.record.BatchWriter;
import io.corduroy.protocol.frame.KafkaBatchSink;
import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.frame.StoredMessages;
import io.corduroy.protocol.stream.StreamCursor;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * The records of one partition for a Fetch response, and the buffer that holds them until {@link #release}. An empty batch has no buffer, because
 * budgets count only records, and a request can name thousands of partitions.
 *
 * <p>It belongs to its connection's loop, but a reader thread may fill it until the first {@link #add} or {@link #release}.
 */
final class FetchedBatch {
    private static final int MIN_POOLED_BYTES = BufferPool.BUFFER_BYTES / 8;

    /** A record is usually at least this much shorter than the packed entry that it is made of. */
    private static final int SAVED_BYTES = 12;

    /** A record is rarely this much longer than the log record that it is made of. */
    private static final int ADDED_BYTES = 4;

    /** Bounds the number of records in a read, which also counts gaps. */
    private static final int MIN_RECORD_BYTES = 8;

    private final BufferPool pool;
    private long emptyOffset;
    private @Nullable BatchWriter writer;
    private @Nullable ByteBuffer pooled;
    private @Nullable MemoryRecords built;
    private boolean released;
    private boolean takesOffers = true;

    /** Whether a record of the latest read did not fit. */
    private boolean full;

    FetchedBatch(BufferPool pool, long baseOffset) {
        this.pool = pool;
        this.emptyOffset = baseOffset;
    }

    /** About how much a read would add. */
    static int sizeOf(Fetched fetched) {
        return fetched.stored()
                .map(StoredMessages::sizeBytes)
                .orElse(fetched.messages().remaining());
    }

    long nextOffset() {
        return writer == null ? emptyOffset : writer.nextOffset();
    }

    int sizeBytes() {
        return writer == null ? 0 : writer.sizeBytes();
    }

    boolean isFull() {
        return full;
    }

    /**
     * Adds the messages of a read, as far as the batch stays within a limit.
     *
     * @param atLeastOne an empty batch takes its first record or stored batch whatever the size
     */
    synchronized void add(Fetched fetched, int limitBytes, boolean atLeastOne) {
        boolean isFilled = takesOffers && sizeBytes() > 0; // a repeated read would return the same records
        takesOffers = false;
        if (released || isFilled || fetched.count() == 0) {
            return;
        }
        built = null;
        if (writer == null) {
            writer = new BatchWriter(emptyOffset, fetched.logAppendTime());
        }
        write(writer, fetched, limitBytes, atLeastOne);
        if (sizeBytes() == 0) {
            dropBuffer();
        }
    }

    /** Takes stored batches, as far as this batch stays within a limit. */
    KafkaBatchSink sink(int limitBytes) {
        return (offset, count, stored) -> offer(offset, count, stored, limitBytes);
    }

    private synchronized boolean offer(long offset, int count, ByteBuffer stored, int limitBytes) {
        if (!takesOffers || offset != nextOffset() || stored.remaining() > limitBytes - sizeBytes()) {
            return false;
        }
        BatchWriter into = writer;
        if (into == null) {
            into = new BatchWriter(emptyOffset, false);
            writer = into;
            allocate(into, limitBytes);
        }
        return into.addStored(offset, count, stored, limitBytes);
    }

    private void write(BatchWriter into, Fetched fetched, int limitBytes, boolean atLeastOne) {
        StoredMessages.Visitor visitor = new StoredMessages.Visitor() {
            @Override
            public boolean visit(long offset, long timestampMs, byte[] bytes, int at, int length) {
                full = !into.add(offset, timestampMs, bytes, at, length, limitOf(into, limitBytes, atLeastOne));
                return !full;
            }

            @Override
            public boolean visitKafkaBatch(long offset, int count, ByteBuffer batch) {
                full = !into.addStored(offset, count, batch, limitOf(into, limitBytes, atLeastOne));
                return !full;
            }
        };
        full = false;
        StoredMessages stored = fetched.stored().orElse(null);
        if (stored != null) {
            int atMost = Math.min(fetched.count(), stored.sizeBytes() / MIN_RECORD_BYTES);
            reserve(into, fetched, stored.sizeBytes() + atMost * ADDED_BYTES, limitBytes);
            stored.forEach(visitor);
        } else {
            ByteBuffer packed = fetched.messages();
            int atMost = Math.min(fetched.count(), packed.remaining() / StreamCursor.HEAD_BYTES);
            reserve(into, fetched, packed.remaining() - atMost * SAVED_BYTES, limitBytes);
            StreamCursor cursor = new StreamCursor(packed, fetched.offset());
            while (!full && cursor.next()) {
                visitor.visit(
                        cursor.offset(),
                        cursor.timestampMs(),
                        packed.array(),
                        packed.arrayOffset() + cursor.messageAt(),
                        cursor.messageBytes());
            }
        }
        if (!full) {
            into.skipTo(fetched.offset() + fetched.count(), limitOf(into, limitBytes, atLeastOne));
        }
    }

    private static int limitOf(BatchWriter into, int limitBytes, boolean atLeastOne) {
        return atLeastOne && into.sizeBytes() == 0 ? Integer.MAX_VALUE : limitBytes;
    }

    private void reserve(BatchWriter into, Fetched fetched, int expectedBytes, int limitBytes) {
        int roomBytes = limitBytes - into.sizeBytes();
        // A single record beyond the limit is either left out or gets a buffer of its own size.
        if (pooled != null || roomBytes <= 0 || (fetched.count() == 1 && expectedBytes > roomBytes)) {
            return;
        }
        allocate(into, Math.min(expectedBytes, roomBytes));
    }

    private void allocate(BatchWriter into, int bytes) {
        pooled = into.sizeBytes() + bytes >= MIN_POOLED_BYTES ? pool.take().orElse(null) : null;
        if (pooled == null) {
            into.reserve(bytes);
        } else {
            into.moveTo(pooled);
        }
    }

    /** Writes the header and its checksum, once unless records follow. The result is valid until the next change. */
    MemoryRecords build() {
        if (built == null) {
            built = writer == null ? MemoryRecords.EMPTY : writer.build();
        }
        return built;
    }

    /** Drops the records. The batch stays empty, even if a read that was in progress is added. */
    synchronized void release() {
        takesOffers = false;
        released = true;
        built = null;
        dropBuffer();
    }

    private void dropBuffer() {
        emptyOffset = nextOffset();
        writer = null;
        if (pooled != null) {
            pool.release(pooled);
            pooled = null;
        }
    }
}
