package io.corduroy.log;

import java.util.ArrayList;
import java.util.List;

/** Tracks the reads in progress: they keep their segments from deletion and their files open. */
final class SegmentReads {
    private final SegmentTable segments;
    private final FlushQueue flushes;
    private final ReadHandles handles;
    private final int stepBytes;
    private int truncations;

    SegmentReads(SegmentTable segments, FlushQueue flushes, LogTuning tuning) {
        this.handles = new ReadHandles(tuning.maxOpenFiles());
        this.stepBytes = tuning.scanBytes();
        this.segments = segments;
        this.flushes = flushes;
    }

    ReadTask begin(long batchPosition, int readAheadBytes) {
        if (batchPosition < 0 || batchPosition >= flushes.writtenPosition()) {
            throw new IllegalArgumentException(
                    "position " + batchPosition + " is not below the written position " + flushes.writtenPosition());
        }
        Segment segment = segments.get(batchPosition);
        segment.pendingReads++;
        long end = Math.min(segment.end, flushes.writtenPosition());
        return new ReadTask(segment, batchPosition, end, readAheadBytes, stepBytes, truncations);
    }

    RangeRead beginRange(long position, int lengthBytes, UnwrittenBatches unwritten) {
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
            parts.add(begin(next, 0));
        }
        return new RangeRead(parts, unwritten, position, lengthBytes);
    }

    ReadTask begin(List<RecordBatch> stored, BatchDecoder decoder) {
        Segment segment = segments.get(stored.get(0).position());
        segment.pendingReads++;
        return new ReadTask(segment, truncations, stored, decoder);
    }

    void end(ReadTask task, boolean checkpointing) {
        Segment segment = task.segment();
        if (segment.pendingReads == 0) {
            throw new IllegalStateException("no read of position " + task.position() + " is pending");
        }
        segment.pendingReads--;
        handles.onUsed(segment);
        closeSurplus(checkpointing);
    }

    /** A flush has opened the file of a new segment, which may never be read. */
    void onCreated(Segment segment) {
        handles.onUsed(segment);
    }

    void closeSurplus(boolean checkpointing) {
        if (!checkpointing) { // a checkpoint may still be fsyncing a segment that is no longer dirty
            handles.closeSurplus(flushes);
        }
    }

    /** Whether the log was not truncated since the read began; otherwise its batches may be gone. */
    boolean isCurrent(ReadTask task) {
        return task.truncations() == truncations;
    }

    void onTruncated() {
        truncations++;
    }

    void onDeleted(Segment segment) {
        handles.forget(segment);
    }
}
