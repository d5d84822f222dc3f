package io.corduroy.harness;

import java.util.concurrent.TimeUnit;

/**
 * Polls for a state that another thread or process brings about. The interval grows with the time waited, so that a
 * short wait ends promptly and a long one costs little. An interrupt, as from a test's timeout, fails the wait.
 */
public final class Await {
    /** Ends a hung wait, and is no speed target. It is half a test's limit, so that the failure names the wait. */
    public static final long LIMIT_MS = TimeUnit.SECONDS.toMillis(Long.getLong("test.timeout-s", 600)) / 2;

    private static final long LONGEST_INTERVAL_MS = 200;

    /** A condition whose check may throw. */
    @FunctionalInterface
    public interface Condition<E extends Exception> {
        /** Checks it once. */
        boolean holds() throws E;
    }

    private Await() {}

    /** Returns when the condition holds, and fails with its description after the default time limit. */
    public static <E extends Exception> void until(String description, Condition<E> condition) throws E {
        until(description, LIMIT_MS, condition);
    }

    /** Returns when the condition holds, and fails with its description after the given time. */
    public static <E extends Exception> void until(String description, long limitMs, Condition<E> condition) throws E {
        if (!poll("until " + description, limitMs, condition)) {
            throw new AssertionError("timed out after " + limitMs + " ms waiting until " + description);
        }
    }

    /** Waits at most the given time and returns whether the condition holds, for callers that report a failure themselves. */
    public static <E extends Exception> boolean atMost(long limitMs, Condition<E> condition) throws E {
        return poll("for a condition", limitMs, condition);
    }

    private static <E extends Exception> boolean poll(String purpose, long limitMs, Condition<E> condition) throws E {
        long startNs = System.nanoTime();
        while (!condition.holds()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting " + purpose);
            }
            long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            if (waitedMs >= limitMs) {
                return false;
            }
            Delay.forMs(Math.min(1 + waitedMs / 4, LONGEST_INTERVAL_MS));
        }
        return true;
    }
}
