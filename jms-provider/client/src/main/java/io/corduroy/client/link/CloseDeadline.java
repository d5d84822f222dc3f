package io.corduroy.client.link;

import java.util.concurrent.TimeUnit;

/**
 * The time that one call of close or stop has for the broker, shared by everything that the call closes. Requests made
 * after it has passed are still sent, but not waited for. For the calling thread only.
 */
public final class CloseDeadline {
    /** For what needs no response: writing the last frames, and failing what is pending. */
    private static final long GRACE_MS = 500;

    /** A shorter stall never ends a connection under its listener, however short the timeout is. */
    private static final long MIN_OUTAGE_MS = 1_000;

    private final ConnectionStatus status;
    private final Runnable failCalls;
    private long deadlineNs;
    private boolean callsFailed;

    /** For a call after which the connection is still in use. */
    public CloseDeadline(long timeoutMs, ConnectionStatus status) {
        this(timeoutMs, status, () -> {});
    }

    /**
     * For the close of a connection.
     *
     * @param failCalls fails every call that waits for the broker, so that blocked listeners return
     */
    public CloseDeadline(long timeoutMs, ConnectionStatus status, Runnable failCalls) {
        this.status = status;
        this.failCalls = failCalls;
        this.deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    public long remainingMs() {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()));
    }

    /** Leaves at least a short time for the steps after the last request. */
    public void allowGrace() {
        if (remainingMs() < GRACE_MS) {
            deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GRACE_MS);
        }
    }

    /** A listener has worked for so long. That time is not the broker's, unless the broker is unreachable. */
    public void onListenerWorked(long elapsedNs) {
        if (status.reconnectingMs() == 0) {
            deadlineNs += elapsedNs;
        }
    }

    /**
     * The deadline has passed and a listener has not returned.
     *
     * @param blockedMs how long it has been waiting for the broker
     */
    public void onListenerOverdue(long blockedMs) {
        if (!callsFailed && Math.max(blockedMs, status.reconnectingMs()) >= MIN_OUTAGE_MS) {
            callsFailed = true;
            failCalls.run();
        }
    }
}
