package io.corduroy.server.cluster;

import java.util.concurrent.TimeUnit;

/** The read rate that the scrubs of a node's replicas share. Any thread. */
final class ScrubBudget {
    private static final int STEPS_PER_SECOND = 16;
    private static final long MAX_STEP_BYTES = 16 << 20;

    private final long bytesPerSecond;
    private final long intervalNs;
    private long spentUntilNs;

    ScrubBudget(long bytesPerSecond, long intervalMs, long nowNs) {
        this.bytesPerSecond = bytesPerSecond;
        intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        spentUntilNs = nowNs;
    }

    boolean isEnabled() {
        return bytesPerSecond > 0;
    }

    /** The pause between two passes over one replica. */
    long intervalNs() {
        return intervalNs;
    }

    long stepBytes() {
        return Math.max(1, Math.min(MAX_STEP_BYTES, bytesPerSecond / STEPS_PER_SECOND));
    }

    /** Accounts for a step and returns when the caller may take its next one. */
    synchronized long spend(long bytes, long nowNs) {
        spentUntilNs = nowNs + Math.max(0, spentUntilNs - nowNs) + (long) (1e9 * bytes / bytesPerSecond);
        return spentUntilNs;
    }
}
