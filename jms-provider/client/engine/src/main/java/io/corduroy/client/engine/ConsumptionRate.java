package io.corduroy.client.engine;

/**
 * How many messages an application uses in a round trip and a short while. A window is twice that, because credit is granted when half
 * of it is free. Only time with a buffered message counts, so an application that lacks messages does not look slow.
 */
final class ConsumptionRate {
    private static final long SHORT_WHILE_MS = 125;
    private static final long MAX_ROUND_TRIP_MS = 1_000;

    /** A sample includes any wait for a message, so each raises the estimate by at most this. */
    private static final long ROUND_TRIP_STEP_MS = 50;

    /** One for the application, and one behind it. */
    private static final int SMALLEST_WINDOW = 2;

    private long roundTripMs;
    private long sinceMs;
    private long taken;
    private long recentSinceMs;
    private long recent;
    private boolean afterGap;
    private boolean steady;

    /** Whether the latest report has ended a period that was more than one pause. */
    boolean isSteady() {
        return steady;
    }

    void restart(long nowMs) {
        afterGap = false;
        steady = false;
        sinceMs = nowMs;
        taken = 0;
    }

    /** @param ms from granting credit to a queue partition that had none until its next delivery */
    void onRoundTrip(long ms) {
        roundTripMs = Math.max(0, Math.min(ms, Math.min(roundTripMs + ROUND_TRIP_STEP_MS, MAX_ROUND_TRIP_MS)));
    }

    /** Counts taken messages, also between waits for more, and returns how many the current period has had. */
    long recentAfter(long count, long nowMs) {
        if (nowMs - recentSinceMs >= periodMs() || recent == 0) {
            recentSinceMs = nowMs;
            recent = 0;
        }
        recent += count;
        return recent;
    }

    private long periodMs() {
        return 2 * (roundTripMs + SHORT_WHILE_MS);
    }

    /** Counts taken messages and returns the window for them. It rises at once, so a pause costs a fast application nothing. */
    long windowAfter(long count, long window, long nowMs) {
        taken += count;
        long periodMs = periodMs();
        long elapsedMs = nowMs - sinceMs;
        if (elapsedMs < periodMs) {
            steady = false;
            return Math.max(window, taken);
        }
        long used = (taken * periodMs + elapsedMs - 1) / elapsedMs;
        boolean hadGap = afterGap;
        restart(nowMs);
        afterGap = elapsedMs >= 2 * periodMs;
        steady = hadGap || !afterGap;
        return Math.max(SMALLEST_WINDOW, used);
    }
}
