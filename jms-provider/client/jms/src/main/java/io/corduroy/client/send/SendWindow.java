package io.corduroy.client.send;

import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.BrokerWait;
import io.corduroy.client.link.SendPacing;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Limits a session's unconfirmed sends, in messages and bytes; further sends block. One message always fits.
 * Thread-safe.
 */
public final class SendWindow {

    private static final int MAX_YIELD_MS = 1_000;

    private final IntSupplier maxCount;
    private final long maxBytes;
    private final Runnable onFull;
    private int count;
    private long bytes;
    private boolean closed;
    private long releasedNs = System.nanoTime();
    /** Whether nothing was confirmed since a sender began to yield. */
    private boolean stalled;

    /**
     * Creates an empty window.
     *
     * @param onFull runs before a sender waits
     */
    public SendWindow(IntSupplier maxCount, long maxBytes, Runnable onFull) {
        this.onFull = onFull;
        this.maxCount = maxCount;
        this.maxBytes = maxBytes;
    }

    /**
     * Lets a sender that is far ahead wait for a confirmation while its sends hold up consumers. The wait is limited, so a
     * sender that the broker blocks can still fill its window. An interrupt ends it and is kept.
     */
    @SuppressWarnings("WaitNotInLoop") // the next send checks again
    public synchronized void yieldTo(SendPacing pacing, boolean persistent) {
        if (count >= SendPacing.MIN_UNCONFIRMED
                && !closed
                && !stalled
                && pacing.holdsBack(count, persistent, System.nanoTime())) {
            onFull.run();
            stalled = true;
            try {
                wait(MAX_YIELD_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for room, without a limit if the timeout is 0. */
    public synchronized void acquire(int messageBytes, long timeoutMs) throws JMSException {
        long startNs = timeoutMs == 0 ? 0 : System.nanoTime();
        while (count > 0 && (count >= maxCount.getAsInt() || bytes + messageBytes > maxBytes)) {
            if (closed) {
                throw new IllegalStateException("the session is closed; the message was not sent");
            }
            long leftMs = timeoutMs == 0 ? 0 : timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            if (timeoutMs > 0 && leftMs <= 0) {
                throw notSentWithin(timeoutMs);
            }
            onFull.run();
            try {
                BrokerWait.on(this, leftMs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw JmsExceptions.withCause(
                        new JMSException(
                                "interrupted while waiting for space in the send window; the message was not sent",
                                "INTERRUPTED"),
                        e);
            }
        }
        count++;
        bytes += messageBytes;
    }

    /** The failure of a send that has timed out before its message was complete. */
    public static JMSException notSentWithin(long timeoutMs) {
        return new JMSException(
                "the broker did not respond within " + timeoutMs + " ms (sendTimeoutMs); the message was not sent",
                "SEND_TIMEOUT");
    }

    /** Makes waiting and future sends fail if the window is full. */
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    public void release(int messageBytes) {
        release(1, messageBytes);
    }

    public synchronized void release(int messages, long totalBytes) {
        releasedNs = System.nanoTime();
        stalled = false;
        count -= messages;
        bytes -= totalBytes;
        notifyAll();
    }

    /** When a send was last confirmed or has failed. */
    public synchronized long releasedNs() {
        return releasedNs;
    }

    /** Waits until all sends are confirmed or have failed; returns false on timeout. */
    public synchronized boolean awaitEmpty(long timeoutMs) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        boolean interrupted = false;
        while (count > 0) {
            long leftMs = (deadlineNs - System.nanoTime()) / 1_000_000;
            if (leftMs <= 0) {
                break;
            }
            try {
                wait(leftMs);
            } catch (InterruptedException e) {
                interrupted = true; // closing goes on
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return count == 0;
    }
}
