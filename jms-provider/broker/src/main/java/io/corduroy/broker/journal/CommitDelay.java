package io.corduroy.broker.journal;

/**
 * After a slow fsync, delays the next until the callers that it released have come back. Otherwise a few blocking callers
 * form two groups that take turns, and each call waits for two fsyncs.
 */
final class CommitDelay {
    private static final int SLOW_MS = 2;
    private static final int FIRST_PAUSE = 16;
    private static final int MAX_PAUSE = 1_024;

    private int requests;
    private int flushingRequests;
    private int expectedRequests;
    private long flushStartMs = Long.MAX_VALUE;
    private long fromMs;
    private long untilMs;

    /** The slow flushes that follow a futile delay without one, so that independent arrivals rarely wait. */
    private int pause = FIRST_PAUSE;

    private int pauseLeft = FIRST_PAUSE;

    void onFlushRequested() {
        requests++;
    }

    void onFlushStarted(long nowMs) {
        if (requests < expectedRequests) {
            pauseLeft = pause;
            pause = Math.min(MAX_PAUSE, 2 * pause);
        } else if (expectedRequests > 1) {
            pause = Math.max(1, pause - 1);
        }
        flushingRequests = requests;
        requests = 0;
        expectedRequests = 0;
        flushStartMs = nowMs;
    }

    void onFlushed(long nowMs) {
        long tookMs = nowMs - flushStartMs;
        flushStartMs = Long.MAX_VALUE;
        if (tookMs < SLOW_MS) {
            return;
        }
        if (pauseLeft > 0) {
            pauseLeft--;
            return;
        }
        expectedRequests = flushingRequests + requests;
        fromMs = nowMs;
        untilMs = nowMs + Math.min(tookMs, LingerPolicy.MAX_MS);
    }

    /** Whether a requested flush has to wait. */
    boolean isHolding(long nowMs) {
        return requests < expectedRequests && nowMs >= fromMs && nowMs < untilMs;
    }

    long untilMs() {
        return untilMs;
    }
}
