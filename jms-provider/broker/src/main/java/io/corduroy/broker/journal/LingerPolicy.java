package io.corduroy.broker.journal;

/**
 * Linger policy for group commit: records that no caller waits for are held for a few milliseconds. Otherwise an
 * asynchronous acknowledgment would cost an extra fsync and delay the next send.
 */
public final class LingerPolicy {
    /** Longer than the gap between two blocking sends, but too short to notice. */
    public static final int MAX_MS = 5;

    private static final long NONE = Long.MAX_VALUE;

    final CommitDelay delay = new CommitDelay();
    private boolean flushRequested;
    private long sinceMs = NONE;

    /** Starts the linger, unless it is running. */
    void begin(long nowMs) {
        if (sinceMs == NONE) {
            sinceMs = nowMs;
        }
    }

    /** Earlier records are committed. A running linger starts again, because their callers can come back only now. */
    void onEarlierCommitted(long nowMs) {
        if (sinceMs != NONE) {
            sinceMs = nowMs;
        }
    }

    /** Requests an immediate flush. */
    void requestFlush() {
        flushRequested = true;
        delay.onFlushRequested();
    }

    boolean isOver(long nowMs) {
        return flushRequested ? !delay.isHolding(nowMs) : sinceMs != NONE && !isWithin(nowMs);
    }

    /** A time before the start ends the linger too, so that setting the clock back cannot extend it. */
    private boolean isWithin(long nowMs) {
        return nowMs >= sinceMs && nowMs - sinceMs < MAX_MS;
    }

    /** When the linger ends; {@link Long#MAX_VALUE} if it is over or has not begun. */
    long dueMs(long nowMs) {
        if (flushRequested && delay.isHolding(nowMs)) {
            return delay.untilMs();
        }
        return isOver(nowMs) || sinceMs == NONE ? Long.MAX_VALUE : sinceMs + MAX_MS;
    }

    /** A flush covers everything appended. */
    void end() {
        flushRequested = false;
        sinceMs = NONE;
    }
}
