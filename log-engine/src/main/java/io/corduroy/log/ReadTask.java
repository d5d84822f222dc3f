package io.corduroy.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads consecutive or selected batches from one segment, or transfers or decodes batches. Immutable. Run it on a reader thread and pass the outcome to
 * {@link LogReader#onRead} or {@link LogReader#onReadFailed} on the owner's thread. The segment is not deleted
 * until then.
 */
public final class ReadTask {
    /** Covers most batches, so that the header needs no separate read. */
    private static final int ONE_BATCH_BYTES = 16 << 10;

    private final Range range;
    private final SegmentFile file;
    private final long base;
    private final int firstReadBytes;
    private final @Nullable WantedBatches wanted;
    private final List<RecordBatch> stored;
    private final @Nullable BatchDecoder decoder;
    private final @Nullable BatchTransfer transfer;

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
     * The part of a segment that a task may read.
     *
     * @param endPosition end of the readable part of the segment
     * @param stepBytes how much is read with one system call, unless a batch is longer
     * @param truncations the log's truncation count when the read began
     */
    record Range(
            Segment segment, long position, long endPosition, int readAheadBytes, int stepBytes, int truncations) {}

    /** Reads consecutive batches of unknown length. */
    static ReadTask reading(Range range) {
        return reading(range, Math.max(range.readAheadBytes, ONE_BATCH_BYTES));
    }

    /** Reads consecutive batches, with a first system call of the expected length. */
    static ReadTask reading(Range range, int expectedBytes) {
        return new ReadTask(range, expectedBytes, null, List.of(), null, null);
    }

    /** Reads only some batches. */
    static ReadTask selecting(Range range, WantedBatches wanted) {
        return new ReadTask(range, 0, wanted, List.of(), null, null);
    }

    /** Transfers batches, and reads the range's read-ahead beyond the records of each. */
    static ReadTask transferring(Range range, BatchTransfer transfer) {
        return new ReadTask(range, 0, null, List.of(), null, transfer);
    }

    /** Decodes batches that are in memory. */
    static ReadTask decoding(Segment segment, int truncations, List<RecordBatch> stored, BatchDecoder decoder) {
        Range empty = new Range(segment, stored.get(0).position(), 0, 0, 0, truncations);
        return new ReadTask(empty, 0, null, List.copyOf(stored), decoder, null);
    }

    private ReadTask(
            Range range,
            int firstReadBytes,
            @Nullable WantedBatches wanted,
            List<RecordBatch> stored,
            @Nullable BatchDecoder decoder,
            @Nullable BatchTransfer transfer) {
        this.range = range;
        this.file = range.segment.file;
        this.base = range.segment.base;
        this.firstReadBytes = firstReadBytes;
        this.wanted = wanted;
        this.stored = stored;
        this.decoder = decoder;
        this.transfer = transfer;
    }

    /** Position of the requested batch. Shells may sort tasks by it. */
    public long position() {
        return range.position;
    }

    /** Whether it comes from {@link LogReader#decode}, so that its result has decoded batches. */
    public boolean decodes() {
        return decoder != null;
    }

    /** Whether it comes from {@link LogReader#transfer}, so that its result has no batches. */
    public boolean transfers() {
        return transfer != null;
    }

    /** For the owner's thread only. */
    Segment segment() {
        return range.segment;
    }

    int truncations() {
        return range.truncations;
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
        if (transfer != null) {
            transfer(transfer);
            return new Result(this, List.of());
        }
        return new Result(this, decoder == null ? read(reserve) : decode(decoder, reserve));
    }

    /** The end of what this task can read. */
    long endPosition() {
        return range.endPosition;
    }

    /** Copies the stored bytes from this task's position until the buffer is full or the segment ends. */
    void readInto(ByteBuffer bytes) throws IOException {
        int length = (int) Math.min(bytes.remaining(), range.endPosition - range.position);
        if (file.open().read(range.position - base, bytes.slice(bytes.position(), length)) < length) {
            throw new IOException(file.name() + " ends before position " + (range.position + length));
        }
        bytes.position(bytes.position() + length);
    }

    private void transfer(BatchTransfer to) throws IOException {
        for (long next = range.position; next >= base && next < range.endPosition; next = to.nextPosition()) {
            int atMostBytes = BatchFormat.HEADER_BYTES + to.nextBytes() + range.readAheadBytes;
            ByteBuffer batch = file.open().borrow(next - base, (int) Math.min(atMostBytes, range.endPosition - next));
            if (!BatchFormat.isIntact(batch, next)) {
                return;
            }
            batch.limit(batch.getInt(BatchFormat.LENGTH_OFFSET)).position(BatchFormat.HEADER_BYTES);
            if (!to.accept(BatchFormat.recordCount(batch), batch.slice())) {
                return;
            }
        }
    }

    private List<RecordBatch> decode(BatchDecoder with, LongConsumer reserve) throws IOException {
        reserve.accept(3 * stored.stream().mapToLong(with::decodedBytes).sum()); // with the decoder's buffers
        List<RecordBatch> batches = new ArrayList<>();
        for (RecordBatch each : stored) {
            try {
                batches.add(with.decode(each));
            } catch (IOException e) {
                if (batches.isEmpty()) {
                    throw e;
                }
                break; // only read-ahead; a later read of this batch reports the error
            }
        }
        return batches;
    }

    private List<RecordBatch> read(LongConsumer reserve) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        if (wanted == null) {
            readRun(
                    range.position,
                    range.position + Math.max(range.readAheadBytes, 1),
                    firstReadBytes,
                    batches,
                    reserve);
            return batches;
        }
        int first = 0;
        do {
            int last = wanted.lastOfRun(first, range.endPosition);
            long from = wanted.position(first);
            readRun(from, wanted.position(last) + 1, wanted.endOfRun(last) - from, batches, reserve);
            first = last + 1;
        } while (first < wanted.count() && wanted.position(first) < range.endPosition);
        return batches;
    }

    /** Adds the consecutive batches that begin in a range. */
    private void readRun(long from, long to, long windowBytes, List<RecordBatch> batches, LongConsumer reserve)
            throws IOException {
        long limit = Math.min(range.endPosition, to);
        int window = (int) Math.min(windowBytes, range.endPosition - from);
        reserve.accept(window);
        ByteBuffer ahead = borrow(from, from + window);
        long next = from;
        long epoch = 0;
        while (batches.isEmpty() || next < limit) {
            if (!ahead.hasRemaining() && next < from + window) {
                ahead = borrow(next, from + window);
            }
            try {
                RecordBatch batch = batchAt(next, epoch, ahead, reserve);
                batches.add(batch);
                next = batch.endPosition();
                epoch = batch.epoch();
            } catch (BadBatch e) {
                if (batches.isEmpty()) {
                    throw new CorruptLogException(
                            file.name(),
                            range.position,
                            e.found,
                            e.expected,
                            "restore the file from a replica or a backup; \"log verify\" lists all damage");
                }
                break; // only read-ahead; a later read of this batch reports the error
            }
        }
    }

    /** A file lends its own buffer for a step, and would have to allocate a longer one. */
    private ByteBuffer borrow(long from, long to) throws IOException {
        return file.open().borrow(from - base, (int) Math.min(range.stepBytes, to - from));
    }

    /** Copies the next batch out of the window. One that crosses the window's end uses it up, and reads the rest itself. */
    private RecordBatch batchAt(long at, long leastEpoch, ByteBuffer window, LongConsumer reserve)
            throws IOException, BadBatch {
        byte[] header = new byte[BatchFormat.HEADER_BYTES];
        if (range.endPosition - at < header.length || !fill(header, 0, at, window)) {
            throw new BadBatch(BatchFormat.FOUND_END_OF_FILE, "a batch");
        }
        int length = BatchFormat.checkHeader(header, 0, range.endPosition - at, at);
        if (length - header.length > window.remaining()) {
            reserve.accept(length);
        }
        byte[] bytes = Arrays.copyOf(header, length);
        if (!fill(bytes, header.length, at, window)) {
            throw new BadBatch("a truncated file", "a batch of " + length + " bytes");
        }
        BatchFormat.checkBody(bytes, 0, length);
        BatchFormat.checkEpoch(bytes, 0, leastEpoch);
        return new RecordBatch(bytes, length, BatchFormat.recordOffsets(bytes, 0, length));
    }

    /** Fills the array of the batch at a position, from an index on. False if the file ends before. */
    private boolean fill(byte[] bytes, int from, long at, ByteBuffer window) throws IOException {
        int filled = Math.min(bytes.length, from + window.remaining());
        window.get(bytes, from, filled - from);
        int missing = bytes.length - filled;
        return missing == 0 || file.open().read(at - base + filled, ByteBuffer.wrap(bytes, filled, missing)) == missing;
    }
}
