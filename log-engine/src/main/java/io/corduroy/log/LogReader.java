package io.corduroy.log;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reading side of a {@link PartitionLog}. A read in progress keeps its segment from deletion and its file open. Only the
 * thread that owns the partition may call this class.
 */
public final class LogReader {
    private final SegmentTable segments;
    private final FlushQueue flushes;
    private final BatchCache cache;
    private final BatchCache decoded;
    private final LogTail tail;
    private final LiveRecords live;
    private final Checkpointer checkpointer;
    private final ReadHandles handles;
    private final int stepBytes;
    private final int alignmentBytes;
    private int truncations;

    LogReader(
            LogConfig config,
            SegmentTable segments,
            FlushQueue flushes,
            BatchCache cache,
            LogTail tail,
            LiveRecords live,
            Checkpointer checkpointer) {
        this.segments = segments;
        this.flushes = flushes;
        this.cache = cache;
        this.decoded = new BatchCache(0, config.decodedCacheBytes());
        this.tail = tail;
        this.live = live;
        this.checkpointer = checkpointer;
        this.handles = new ReadHandles(config.tuning().maxOpenFiles());
        this.stepBytes = config.tuning().scanBytes();
        this.alignmentBytes = config.alignmentBytes();
    }

    /**
     * The cached batch at a position, or null if it must be {@link #read} from disk. A sealed batch stays cached at
     * least until it is both written and applied.
     */
    public @Nullable RecordBatch cached(long batchPosition) {
        return cache.get(batchPosition);
    }

    /** The reader of a batch will not return to it, so the cache keeps it only briefly. */
    public void pass(long batchPosition) {
        cache.pass(batchPosition);
    }

    /** Whether a batch is cached. Does not affect the eviction order. */
    public boolean isCached(long batchPosition) {
        return cache.has(batchPosition);
    }

    /** As {@link #cached}, for a caller that only looks ahead. */
    public @Nullable RecordBatch peek(long batchPosition) {
        return cache.peek(batchPosition);
    }

    /** The result of {@link #decode} for a batch; null if it is not cached. */
    public @Nullable RecordBatch decoded(long batchPosition) {
        return decoded.get(batchPosition);
    }

    /** Whether {@link #decoded} has a batch. Does not affect the eviction order. */
    public boolean isDecoded(long batchPosition) {
        return decoded.has(batchPosition);
    }

    /**
     * A task that decodes batches, to be run like a {@link #read}.
     *
     * @param stored applied batches; the first is the requested one
     * @throws DeletedPositionException if the first was deleted
     */
    public ReadTask decode(List<RecordBatch> stored, BatchDecoder decoder) {
        Segment segment = segments.get(stored.get(0).position());
        segment.pendingReads++;
        return ReadTask.decoding(segment, truncations, stored, decoder);
    }

    /**
     * A task that reads the batch at a position and those that follow it in the same segment.
     *
     * @param batchPosition position of a batch below {@link PartitionLog#writtenPosition()}
     * @param readAheadBytes how far to read on; the batch itself is always read whole
     * @throws DeletedPositionException if the position was deleted
     * @throws IllegalArgumentException if nothing is written there yet
     */
    public ReadTask read(long batchPosition, int readAheadBytes) {
        return ReadTask.reading(reserve(batchPosition, readAheadBytes));
    }

    /** Keeps the segment from being deleted until the read ends. */
    private ReadTask.Range reserve(long batchPosition, int readAheadBytes) {
        if (batchPosition < 0 || batchPosition >= flushes.writtenPosition()) {
            throw new IllegalArgumentException(
                    "position " + batchPosition + " is not below the written position " + flushes.writtenPosition());
        }
        Segment segment = segments.get(batchPosition);
        segment.pendingReads++;
        long end = Math.min(segment.end, flushes.writtenPosition());
        return new ReadTask.Range(segment, batchPosition, end, readAheadBytes, stepBytes, truncations);
    }

    /** As {@link #read(long, int)}, for a caller that knows about how many bytes those batches have. A wrong number costs only time. */
    public ReadTask read(long batchPosition, int readAheadBytes, int expectedBytes) {
        return ReadTask.reading(reserve(batchPosition, readAheadBytes), expectedBytes);
    }

    /**
     * As {@link #read(long, int)} for the first of some batches. The task also reads the others that are in its segment, and what
     * lies between those that are close together.
     */
    public ReadTask read(WantedBatches wanted) {
        return ReadTask.selecting(reserve(wanted.position(0), 0), wanted);
    }

    /**
     * A task that passes written batches on, to be run like a {@link #read}. It stops before a batch that is in another segment,
     * is longer than expected or is damaged. A {@link #read} of that batch reports the damage.
     */
    public ReadTask transfer(BatchTransfer to) {
        return ReadTask.transferring(reserve(to.nextPosition(), alignmentBytes), to);
    }

    public void onRead(ReadTask.Result result) {
        end(result.task());
        if (result.task().truncations() == truncations) { // after a truncation, its batches may be gone
            (result.task().decodes() ? decoded : cache).addRead(result.batches());
        }
    }

    /** Whether everything from a position up to {@link PartitionLog#sealedPosition()} still exists. */
    public boolean hasAllFrom(long position) {
        return segments.hasAll(position, tail.sealedEnd());
    }

    /**
     * A task that reads any range below {@link PartitionLog#writtenPosition()} or {@link PartitionLog#appliedPosition()}.
     *
     * @throws DeletedPositionException if a part of it was deleted
     */
    public RangeRead readRange(long position, int lengthBytes) {
        UnwrittenBatches unwritten = unwritten();
        long end = position + lengthBytes;
        if (position < 0 || lengthBytes < 0 || end < 0 || end > unwritten.endPosition()) {
            throw new IllegalArgumentException(lengthBytes + " bytes at position " + position
                    + " are not below the written or applied position " + unwritten.endPosition());
        }
        if (!segments.hasAll(position, end)) {
            throw new DeletedPositionException(position);
        }
        List<ReadTask> parts = new ArrayList<>();
        for (long next = position;
                next < Math.min(end, flushes.writtenPosition());
                next = parts.get(parts.size() - 1).endPosition()) {
            parts.add(read(next, 0));
        }
        return new RangeRead(parts, unwritten, position, lengthBytes);
    }

    UnwrittenBatches unwritten() {
        return UnwrittenBatches.of(cache, flushes.writtenPosition(), live.appliedPosition());
    }

    public void onRangeRead(RangeRead task) {
        task.parts.forEach(this::onReadFailed); // nothing to cache
    }

    /** Ends a read that failed or was never run. */
    public void onReadFailed(ReadTask task) {
        end(task);
    }

    private void end(ReadTask task) {
        Segment segment = task.segment();
        if (segment.pendingReads == 0) {
            throw new IllegalStateException("no read of position " + task.position() + " is pending");
        }
        segment.pendingReads--;
        handles.onUsed(segment);
        closeSurplus();
    }

    /** A flush has opened the file of a new segment, which may never be read. */
    void onCreated(Segment segment) {
        handles.onUsed(segment);
    }

    void closeSurplus() {
        if (!checkpointer.isWriting()) { // a checkpoint may still be fsyncing a segment that is no longer dirty
            handles.closeSurplus(flushes);
        }
    }

    void onTruncated() {
        truncations++;
    }

    void onDeleted(Segment segment) {
        handles.forget(segment);
    }
}
