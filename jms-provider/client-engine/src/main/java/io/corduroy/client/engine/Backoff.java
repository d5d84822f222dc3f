package io.corduroy.client.engine;

import java.util.random.RandomGenerator;

/**
 * Pauses between attempts. Each lasts as long as the first one and an eighth of all before it, with jitter, so that a broker that is back is found soon after: a
 * search takes an eighth longer than it had to, or the longest pause, and a thousand clients do not knock at the same time.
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

    /** The next pause: between the half and the whole of what it may be. */
    long onFailure() {
        long whole = Math.min(maxMs, firstMs + passedMs / SHARE);
        long pauseMs = whole - (long) (random.nextDouble() * whole / 2);
        passedMs += pauseMs;
        return pauseMs;
    }
}
