package io.corduroy.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads consecutive batches from one segment, or decodes batches. Immutable. Run it on a reader thread and pass the outcome to
 * {@link PartitionLog#onRead} or {@link PartitionLog#onReadFailed} on the owner's thread. The segment is not deleted
 * until then.
 */
public final class ReadTask {
    /** Covers most batches, so that the header needs no separate read. */
    private static final int ONE_BATCH_BYTES = 16 << 10;

    private final Segment segment;
    private final SegmentFile file;
    private final long base;
    private final long position;
    private final long endPosition;
    private final int readAheadBytes;
    private final int truncations;
    private final List<RecordBatch> stored;
    private final @Nullable BatchDecoder decoder;

    /**
     * A completed read.
     *
     * @param task the task that ran
     * @param batches the requested batch, then those that follow it within the read-ahead
     */
    public record Result(ReadTask task, List<RecordBatch> batches) {
        public Result {
            batches = List.copyOf(batches);
        }
    }

    /**
     * @param endPosition end of the readable part of the segment
     * @param truncations the log's truncation count when the read began
     */
    ReadTask(Segment segment, long position, long endPosition, int readAheadBytes, int truncations) {
        this(segment, position, endPosition, readAheadBytes, truncations, List.of(), null);
    }

    /** A task that decodes batches which are in memory. */
    ReadTask(Segment segment, int truncations, List<RecordBatch> stored, BatchDecoder decoder) {
        this(segment, stored.get(0).position(), 0, 0, truncations, List.copyOf(stored), decoder);
    }

    private ReadTask(
            Segment segment,
            long position,
            long endPosition,
            int readAheadBytes,
            int truncations,
            List<RecordBatch> stored,
            @Nullable BatchDecoder decoder) {
        this.stored = stored;
        this.decoder = decoder;
        this.segment = segment;
        this.file = segment.file;
        this.base = segment.base;
        this.position = position;
        this.endPosition = endPosition;
        this.readAheadBytes = readAheadBytes;
        this.truncations = truncations;
    }

    /** Position of the requested batch. Shells may sort tasks by it. */
    public long position() {
        return position;
    }

    /** Whether it comes from {@link PartitionLog#decode}, so that its result has decoded batches. */
    public boolean decodes() {
        return decoder != null;
    }

    /** For the owner's thread only. */
    Segment segment() {
        return segment;
    }

    int truncations() {
        return truncations;
    }

    /**
     * Reads and verifies. Blocks on the disk.
     *
     * @throws CorruptLogException if the batch at the position is damaged
     */
    public Result run() throws IOException {
        return run(bytes -> {});
    }

    /**
     * As {@link #run()}, for a caller that limits the heap of concurrent reads.
     *
     * @param reserve receives the bytes that the read is about to allocate, and may block
     */
    public Result run(LongConsumer reserve) throws IOException {
        return new Result(this, decoder == null ? read(reserve) : decode(decoder, reserve));
    }

    /** The end of what this task can read. */
    long endPosition() {
        return endPosition;
    }

    /** Copies the stored bytes from this task's position until the buffer is full or the segment ends. */
    void readInto(ByteBuffer bytes) throws IOException {
        int length = (int) Math.min(bytes.remaining(), endPosition - position);
        if (file.open().read(position - base, bytes.slice(bytes.position(), length)) < length) {
            throw new IOException(file.name() + " ends before position " + (position + length));
        }
        bytes.position(bytes.position() + length);
    }

    private List<RecordBatch> decode(BatchDecoder with, LongConsumer reserve) throws IOException {
        reserve.accept(3 * stored.stream().mapToLong(with::decodedBytes).sum()); // with the decoder's buffers
        List<RecordBatch> batches = new ArrayList<>();
        for (RecordBatch each : stored) {
            batches.add(with.decode(each));
        }
        return batches;
    }

    private List<RecordBatch> read(LongConsumer reserve) throws IOException {
        long limit = Math.min(endPosition, position + Math.max(readAheadBytes, 1));
        int window = (int) Math.min(Math.max(readAheadBytes, ONE_BATCH_BYTES), endPosition - position);
        // The last batch crosses the limit. Do not read ahead of it: the next task reads those bytes.
        SegmentScanner scanner =
                new SegmentScanner(file.open(), base, endPosition - base, window, position + window - base);
        scanner.beforeAllocating(bytes -> reserve.accept(2 * bytes)); // a window, and the batches copied from it
        List<RecordBatch> batches = new ArrayList<>();
        long next = position;
        long epoch = 0;
        while (batches.isEmpty() || next < limit) {
            try {
                RecordBatch batch = scanner.batchAt(next, epoch);
                batches.add(batch);
                next = batch.endPosition();
                epoch = batch.epoch();
            } catch (BadBatch e) {
                if (batches.isEmpty()) {
                    throw new CorruptLogException(
                            file.name(),
                            position,
                            e.found,
                            e.expected,
                            "restore the file from a replica or a backup; \"log verify\" lists all damage");
                }
                break; // only read-ahead; a later read of this batch reports the error
            }
        }
        return batches;
    }
}
