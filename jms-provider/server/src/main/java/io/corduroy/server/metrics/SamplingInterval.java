package io.corduroy.server.metrics;

/**
 * Spaces samples so that they take a small share of the partitions' time. The fastest of the last three counts: one sample can be
 * slow because of class loading, a GC pause or a busy event loop.
 */
final class SamplingInterval {
    static final long MIN_MS = 2_000;
    private static final long MAX_MS = 15_000;
    private static final long PAUSES_PER_SAMPLE = 200;

    private long lastMs;
    private long secondLastMs;

    /** The delay after a sample that took so long. */
    long after(long tookMs) {
        long costMs = Math.min(tookMs, Math.min(lastMs, secondLastMs));
        secondLastMs = lastMs;
        lastMs = tookMs;
        return Math.min(MAX_MS, Math.max(MIN_MS, costMs * PAUSES_PER_SAMPLE));
    }
}
