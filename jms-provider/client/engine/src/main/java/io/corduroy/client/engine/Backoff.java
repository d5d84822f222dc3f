package io.corduroy.client.engine;

import java.util.random.RandomGenerator;

/**
 * Delays between connection attempts. Each is the initial delay plus an eighth of all earlier ones, so reconnecting
 * takes at most an eighth, or the maximum delay, longer than the outage. Jitter keeps clients from retrying together.
 */
final class Backoff {

    private static final int SHARE = 8;

    private final int firstMs;
    private final int maxMs;
    private final RandomGenerator random;
    private long passedMs;

    Backoff(int firstMs, int maxMs, RandomGenerator random) {
        this.firstMs = firstMs;
        this.maxMs = maxMs;
        this.random = random;
    }

    void onSuccess() {
        passedMs = 0;
    }

    /** Returns the next delay: between 50 and 100 percent of its nominal value. */
    long onFailure() {
        long whole = Math.min(maxMs, firstMs + passedMs / SHARE);
        long pauseMs = whole - (long) (random.nextDouble() * whole / 2);
        passedMs += pauseMs;
        return pauseMs;
    }
}
