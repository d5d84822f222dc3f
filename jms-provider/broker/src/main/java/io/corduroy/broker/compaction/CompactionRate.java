package io.corduroy.broker.compaction;

/** Limits the rate at which the compaction of one log partition reads, writes and examines bytes. */
final class CompactionRate {
    static final long BYTES_PER_MS = 128 << 10;

    /** What examining a message counts as, besides its key and the read of its batch. */
    static final int MESSAGE_BYTES = 64;

    private static final long BURST_MS = 100;

    private long allowanceBytes;
    private long refilledMs;

    /** Whether the work so far is within the rate. */
    boolean isOpen(long nowMs) {
        long elapsedMs = Math.max(0, Math.min(BURST_MS, nowMs - refilledMs));
        allowanceBytes = Math.min(BURST_MS * BYTES_PER_MS, allowanceBytes + elapsedMs * BYTES_PER_MS);
        refilledMs = nowMs;
        return allowanceBytes > 0;
    }

    void charge(long bytes) {
        allowanceBytes -= bytes;
    }
}
