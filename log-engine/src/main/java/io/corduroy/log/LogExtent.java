package io.corduroy.log;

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
}
