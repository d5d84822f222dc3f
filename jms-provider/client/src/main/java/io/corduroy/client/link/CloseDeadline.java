package io.corduroy.client.link;

import java.util.concurrent.TimeUnit;

/**
 * The time limit for broker requests in one call of close or stop, shared by everything that the call closes. Later
 * requests are still sent, but not waited for. Used only by the calling thread.
 */
public final class CloseDeadline {
    /** Time for the steps that need no response: writing the last frames and failing pending requests. */
    private static final long GRACE_MS = 500;

    /** A shorter stall never fails a running listener's calls, however short the timeout is. */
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

    /** Extends the deadline by the time that a listener has run, unless the broker is unreachable. */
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
