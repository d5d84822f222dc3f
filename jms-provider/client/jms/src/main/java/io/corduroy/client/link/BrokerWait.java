package io.corduroy.client.link;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Marks a thread as blocked on the broker, by being its {@linkplain LockSupport#getBlocker blocker}. A closing thread
 * uses it to tell a busy listener from a blocked one.
 */
public final class BrokerWait {
    private final long startNs = System.nanoTime();

    BrokerWait() {}

    /** Like {@link Object#wait()}, for a condition that depends on the broker. The caller holds the monitor. */
    public static void on(Object monitor) throws InterruptedException {
        on(monitor, 0);
    }

    /** The same for a limited time; 0 is unlimited. */
    @SuppressWarnings("WaitNotInLoop") // the loops are the callers'
    public static void on(Object monitor, long timeoutMs) throws InterruptedException {
        LockSupport.setCurrentBlocker(new BrokerWait());
        try {
            monitor.wait(timeoutMs);
        } finally {
            LockSupport.setCurrentBlocker(null);
        }
    }

    /** How long a thread has been in its current wait for the broker; 0 if it is in none. */
    public static long elapsedMs(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof BrokerWait wait
                ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - wait.startNs)
                : 0;
    }
}
