package io.corduroy.ra.inbound;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Throttles delivery while the server cannot call the bean and, on request, while the bean fails on every message. The whole
 * backlog would otherwise exhaust its deliveries and be dead-lettered.
 *
 * <p>It opens immediately if a message did not reach the bean. On request it also opens after ten consecutive failures, unless
 * all involved the same message. After a pause it allows one delivery. If that fails too, the pause doubles.
 *
 * <p>Times are {@link System#nanoTime()} values. Not thread-safe.
 */
final class CircuitBreaker {

    private static final int FAILURES = 10;
    private static final long FIRST_PAUSE_MS = 100;
    private static final int MOST_DOUBLINGS = 30;
    private static final long DEFAULT_LONGEST_PAUSE_MS = 10_000;

    private final boolean countsBeanFailures;
    private final long longestPauseMs;

    // Since the last success
    private int failures;
    private @Nullable String lastFailed;
    private boolean severalFailed;
    private int openings;

    private long openedNs;
    private long closingNs;

    /** @param longestPauseMs the maximum pause; with 0, the bean's own failures cause none */
    CircuitBreaker(long longestPauseMs) {
        this.countsBeanFailures = longestPauseMs > 0;
        this.longestPauseMs = countsBeanFailures ? longestPauseMs : DEFAULT_LONGEST_PAUSE_MS;
    }

    /** Whether the breaker has opened since the last success. */
    boolean isFailing() {
        return openings > 0;
    }

    /** The remaining pause, in milliseconds. */
    long pauseMs(long nowNs) {
        return isFailing() ? Math.max(0, TimeUnit.NANOSECONDS.toMillis(closingNs - nowNs)) : 0;
    }

    /** The number of concurrent deliveries allowed after the pause. */
    int room(int most) {
        return isFailing() ? 1 : most;
    }

    /** Records a successful delivery, unless it began before the last opening and so says nothing about the present. */
    void succeeded(long begunNs) {
        if (isStale(begunNs)) {
            return;
        }
        failures = 0;
        lastFailed = null;
        severalFailed = false;
        openings = 0;
    }

    /**
     * Records a failed or rolled-back delivery.
     *
     * @param begunNs start of the delivery; one that began before the last opening is ignored
     * @param message its JMSMessageID; null if it never reached the bean
     */
    void failed(long begunNs, long nowNs, @Nullable String message) {
        if (isStale(begunNs)) {
            return;
        }
        if (message != null && !countsBeanFailures) {
            succeeded(begunNs); // the server calls the bean again
            return;
        }
        failures++;
        severalFailed |= lastFailed != null && !lastFailed.equals(message);
        lastFailed = message;
        if (isFailing() || message == null || (severalFailed && failures >= FAILURES)) {
            openedNs = nowNs;
            closingNs = nowNs + TimeUnit.MILLISECONDS.toNanos(nextPauseMs());
            openings++;
        }
    }

    private boolean isStale(long begunNs) {
        return isFailing() && begunNs - openedNs < 0;
    }

    private long nextPauseMs() {
        return Math.min(longestPauseMs, FIRST_PAUSE_MS << Math.min(openings, MOST_DOUBLINGS));
    }
}
