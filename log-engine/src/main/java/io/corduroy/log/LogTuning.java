package io.corduroy.log;

/**
 * The thresholds of a log. These are not settings: production uses {@link #DEFAULTS}, and the simulator shrinks them.
 *
 * @param scanBytes how much of a segment recovery or a reader reads at a time; a longer batch is read whole
 * @param checkpointBufferBytes how much of a checkpoint is written, or verified by recovery, at a time, at least 4
 * @param maxOpenFiles the segment files that stay open between reads
 * @param repairBytes how much of the log's tail recovery zeroes or rewrites at a time
 * @param checkpointStepBytes how much of a checkpoint is written between two fsyncs
 * @param keptBatchBytes a larger array is released after the batch that needed it
 * @param maxCopies the copies in use at once, each of which can retain as much disk space as the log used when it was taken
 */
public record LogTuning(
        int scanBytes,
        int checkpointBufferBytes,
        int maxOpenFiles,
        int repairBytes,
        int checkpointStepBytes,
        int keptBatchBytes,
        int maxCopies) {
    public static final LogTuning DEFAULTS =
            new LogTuning(1 << 20, 256 << 10, 64, 1 << 20, IncrementalFsync.STEP_BYTES, 256 << 10, 4);
}
