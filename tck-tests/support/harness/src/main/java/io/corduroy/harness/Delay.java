package io.corduroy.harness;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets time pass where the time itself is a test's input: a slow consumer, the pace of a load, the moment of a fault, a
 * timeout that must expire. To wait for something to happen, use {@link Await}.
 */
public final class Delay {
    private Delay() {}

    /** See {@link #forNs}. */
    public static void forMs(long ms) {
        forNs(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /** Returns after the given time, or at once when the thread is interrupted, whose flag then stays set. */
    public static void forNs(long ns) {
        long endNs = System.nanoTime() + ns;
        for (long leftNs = ns;
                leftNs > 0 && !Thread.currentThread().isInterrupted();
                leftNs = endNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }
}
