package io.corduroy.log;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a log file that no longer changes: a whole checkpoint, or the applied batches of a segment.
 *
 * @param file name in the log's directory
 * @param startPosition position of the first batch; 0 for a checkpoint
 * @param endPosition exclusive; {@link Long#MAX_VALUE} for a checkpoint
 */
public record LogExtent(String file, long startPosition, long endPosition) {

    /** Whether a position of a file lies in this extent. */
    public boolean contains(String name, long position) {
        return file.equals(name) && position >= startPosition && position < endPosition;
    }

    /** The checkpoints in use, and the segments up to a position. */
    static List<LogExtent> of(CheckpointTracker checkpoints, SegmentTable segments, long end) {
        List<LogExtent> extents = new ArrayList<>();
        for (long generation : checkpoints.inUse()) {
            extents.add(new LogExtent(FileNames.checkpoint(generation), 0, Long.MAX_VALUE));
        }
        for (Segment segment : segments.all()) {
            if (segment.placed && segment.base < Math.min(segment.end, end)) {
                extents.add(new LogExtent(segment.file.name(), segment.base, Math.min(segment.end, end)));
            }
        }
        return extents;
    }
}
