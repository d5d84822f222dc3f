package io.corduroy.server.partition;

/**
 * How much log each partition may keep for mirrors. When any log of the node finds the disk full, all of them keep
 * nothing for a while: a mirror that copies again is better than rejected sends. Any thread.
 */
public final class MirrorBudget {

    /** Longer than the interval at which a log tries a full disk again, and at which every log deletes segments. */
    private static final long FULL_MS = 5_000;

    private volatile long keepBytes;
    private volatile long fullAtMs;

    MirrorBudget() {}

    /** Sets {@code mirror.keep}. */
    public void allow(long bytes) {
        keepBytes = bytes;
    }

    void onDiskFull(long nowMs) {
        fullAtMs = nowMs;
    }

    boolean isDiskFull(long nowMs) {
        return Math.abs(nowMs - fullAtMs) < FULL_MS;
    }

    long keepBytes(long nowMs) {
        return isDiskFull(nowMs) ? 0 : keepBytes;
    }
}
