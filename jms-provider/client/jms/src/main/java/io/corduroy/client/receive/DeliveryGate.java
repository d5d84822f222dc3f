package io.corduroy.client.receive;

import io.corduroy.client.transaction.TransactionFence;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The lock of a session's receiving side, and whether it may pass a message to the application: it must be started,
 * with no recovery running and its last automatic acknowledgment written.
 *
 * <p>The lock is never held while a listener runs or during a request to the broker.
 */
public final class DeliveryGate {

    public final Object lock = new Object();
    public final TransactionFence fence = new TransactionFence();

    // Guarded by the lock
    private boolean started;
    private boolean closed;
    private int recovering;
    private int unwritten;
    private int waiters;
    private boolean overdue;

    private volatile Runnable wakeListeners = () -> {};

    /** Sets what wakes the session's listeners, which have no thread that waits on the lock. */
    void onSignal(Runnable wake) {
        wakeListeners = wake;
    }

    public void start() {
        synchronized (lock) {
            started = true;
            lock.notifyAll();
        }
        wakeListeners.run();
    }

    public void stop() {
        synchronized (lock) {
            started = false;
        }
    }

    /** Closes the gate and wakes all waiting threads. */
    public void close() {
        synchronized (lock) {
            closed = true;
            lock.notifyAll();
        }
        wakeListeners.run();
    }

    /** Holds delivery back until the released messages have been redelivered. */
    public void beginRecovery() {
        synchronized (lock) {
            recovering++;
        }
    }

    public void endRecovery() {
        synchronized (lock) {
            recovering--;
            overdue = false;
            lock.notifyAll();
        }
        wakeListeners.run();
    }

    /** The next message waits until an acknowledgment has been written to the socket. */
    public void beginWrite() {
        synchronized (lock) {
            unwritten++;
        }
    }

    public void endWrite() {
        synchronized (lock) {
            unwritten--;
            overdue = false;
            notifyWaiters();
        }
        wakeListeners.run();
    }

    public boolean isStarted() {
        synchronized (lock) {
            return started;
        }
    }

    public boolean isClosed() {
        synchronized (lock) {
            return closed;
        }
    }

    /** Whether a message may be handed over. */
    public boolean isOpen() {
        synchronized (lock) {
            return started && recovering == 0 && unwritten == 0;
        }
    }

    /** Whether it is started, but waits for a recovery or a write. */
    boolean isHeld() {
        synchronized (lock) {
            return started && !closed && !isOpen();
        }
    }

    /** A receive has ended its wait. A recovery or write that still holds the gate is overdue. */
    void onWaitEnded() {
        synchronized (lock) {
            overdue = isHeld();
        }
    }

    boolean isOverdue() {
        synchronized (lock) {
            return overdue;
        }
    }

    // Waiting, with the lock held

    /** Waits for a signal or the timeout; returns true if interrupted. */
    @SuppressWarnings("WaitNotInLoop") // the loops are the callers'
    public boolean waitOnce(long timeoutMs) {
        waiters++;
        try {
            lock.wait(timeoutMs);
            return false;
        } catch (InterruptedException e) {
            return true;
        } finally {
            waiters--;
        }
    }

    /** Wakes the waiting threads and the listeners; cheap enough for every message if there are none. */
    public void signal() {
        notifyWaiters();
        wakeListeners.run();
    }

    void notifyWaiters() {
        if (waiters > 0) {
            lock.notifyAll();
        }
    }

    /** Waits while a condition holds; preserves the interrupt status. */
    void awaitWhile(BooleanSupplier busy) {
        awaitWhile(busy, Long.MAX_VALUE);
    }

    public void awaitWhile(BooleanSupplier busy, long timeoutMs) {
        boolean limited = timeoutMs != Long.MAX_VALUE;
        long deadlineNs = limited ? System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs) : 0;
        boolean interrupted = false;
        for (long leftMs = timeoutMs; busy.getAsBoolean() && leftMs > 0; ) {
            interrupted |= waitOnce(limited ? leftMs : 0);
            leftMs = limited ? (deadlineNs - System.nanoTime()) / 1_000_000 : leftMs;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
