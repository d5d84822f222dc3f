package io.corduroy.interop;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Polls for a state that another process brings about. */
public final class Await {
    /** Ends a hung test; it is not a speed target. */
    static final Duration LIMIT = Duration.ofSeconds(Long.getLong("kafka.timeout-s", 300));

    private Await() {}

    /** Returns when the condition holds, and fails with its description after the time limit. */
    public static void until(String description, Callable<Boolean> condition) throws Exception {
        long startNs = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - startNs > LIMIT.toNanos()) {
                throw new AssertionError("timed out after " + LIMIT.toSeconds() + " s waiting until " + description);
            }
            Thread.sleep(50);
        }
    }
}
