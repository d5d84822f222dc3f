package io.corduroy.log;

import java.util.List;

/** Tracks how far the owner has applied the log, and counts each segment's live records. Used on the owner's thread. */
public final class LiveRecords {
    private final SegmentTable segments;
    private final LogTail tail;
    private final FlushQueue flushes;
    private final BatchCache cache;
    private long appliedPosition;
    private long appliedEpoch;
    private boolean evictsUnapplied;

    LiveRecords(LogRecovery.Recovered recovered, LogTail tail, FlushQueue flushes, BatchCache cache) {
        this.tail = tail;
        this.flushes = flushes;
        this.cache = cache;
        segments = recovered.segments();
        appliedPosition = recovered.appliedPosition();
        appliedEpoch = recovered.appliedEpoch();
    }

    long appliedPosition() {
        return appliedPosition;
    }

    long appliedEpoch() {
        return appliedEpoch;
    }

    void onApplied(long position) {
        if (position < appliedPosition || position > tail.sealedEnd()) {
            throw new IllegalArgumentException(
                    "position " + position + " is not from " + appliedPosition + " to " + tail.sealedEnd());
        }
        cache.forEachInTail(appliedPosition, position, this::count);
        appliedPosition = position;
        trimTail();
    }

    void onApplied(RecordBatch batch) {
        if (batch.position() != appliedPosition) {
            throw new IllegalArgumentException(batch + " is not the next one to apply, at " + appliedPosition);
        }
        count(batch);
        appliedPosition = batch.endPosition();
        trimTail();
    }

    private void count(RecordBatch batch) {
        Segment segment = segments.find(batch.position());
        if (segment == null) {
            throw new IllegalStateException("applied a batch of a deleted segment, position " + batch.position());
        }
        segment.total += batch.recordCount();
        appliedEpoch = batch.epoch();
    }

    void evictUnapplied() {
        evictsUnapplied = true;
    }

    /** Lets the cache evict the batches that are written and, unless the owner can read them again, applied. */
    void trimTail() {
        cache.trimTail(Math.min(evictsUnapplied ? Long.MAX_VALUE : appliedPosition, flushes.writtenPosition()));
    }

    /**
     * Counts one record of the batch as live. Its segment remains until the matching {@link #remove}.
     *
     * @throws DeletedPositionException if the segment was deleted
     */
    public void add(long batchPosition) {
        add(batchPosition, 1);
    }

    /** The same for several records. */
    public void add(long batchPosition, int count) {
        segments.get(batchPosition).live += count;
    }

    /** Releases one live record of the batch. */
    public void remove(long batchPosition) {
        remove(batchPosition, batchPosition, 1);
    }

    /** Releases so many records between two batches at once; returns false, and releases none, unless one segment has both. */
    public boolean remove(long lowestPosition, long highestPosition, long count) {
        Segment segment =
                lowestPosition == highestPosition ? segments.get(lowestPosition) : segments.find(lowestPosition);
        if (segment == null || highestPosition >= segment.end) {
            return false;
        }
        if (segment.live < count) {
            throw new IllegalStateException(
                    "more records of segment " + segment.base + " were released than were live");
        }
        segment.live -= count;
        return true;
    }

    /** See {@link PartitionLog#relocationCandidates}. */
    List<SegmentInfo> sparseSegments(double belowShare) {
        return segments.infos().stream()
                .filter(s -> s.sealed()
                        && s.endPosition() <= appliedPosition
                        && s.liveRecords() > 0
                        && s.liveShare() < belowShare)
                .toList();
    }
}
