package io.corduroy.log;

/**
 * The thresholds of a log. These are not settings: production uses {@link #DEFAULTS}, and the simulator shrinks them.
 *
 * @param scanBytes how much of a segment recovery reads at a time; a longer batch is read whole
 * @param checkpointBufferBytes how much of a checkpoint is written at a time, at least 4
 * @param maxOpenFiles the segment files that stay open between reads
 */
public record LogTuning(int scanBytes, int checkpointBufferBytes, int maxOpenFiles) {
    public static final LogTuning DEFAULTS = new LogTuning(1 << 20, 256 << 10, 64);
}
