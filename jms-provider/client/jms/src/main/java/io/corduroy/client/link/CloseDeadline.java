package io.corduroy.client.link;

import jakarta.jms.JMSException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * The time limit for broker requests in one call of close or stop, shared by everything that the call closes. Once a call has
 * reached it, the connection's other calls have no time left either, until the broker is back. Later requests are still sent,
 * but not waited for. Used only by the calling thread.
 */
public final class CloseDeadline {
    /** Time for the steps that need no response: writing the last frames and failing pending requests. */
    private static final long GRACE_MS = 500;

    /** A shorter stall neither fails a running listener's calls nor ends a wait early. */
    private static final long MIN_OUTAGE_MS = 1_000;

    /** Time for the available partitions to respond while another one is unavailable. */
    private static final long RESPONSE_MS = 100;

    static final long CHECK_MS = 100;

    private final ConnectionStatus status;
    private final Runnable failCalls;
    private final long progressAtStart;
    private final long timeoutNs;
    private long deadlineNs;

    /** An outage ends no wait before this time. */
    private long earliestEndNs;

    private long extendedNs;
    private boolean callsFailed;

    private boolean awaitsTransfers;
    private long checkedNs = System.nanoTime();

    /**
     * For the stop of a connection. As in a timed receive, time in which the link delivers data does not count: giving up
     * would discard that data, and the next start would request it again.
     */
    public static CloseDeadline ofStop(long timeoutMs, ConnectionStatus status) {
        CloseDeadline deadline = new CloseDeadline(timeoutMs, status);
        deadline.awaitsTransfers = true;
        return deadline;
    }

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
        this.timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        this.progressAtStart = status.progress();
        this.earliestEndNs =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(status.isPartlyServed() ? RESPONSE_MS : 0);
    }

    public long remainingMs() {
        if (awaitsTransfers) {
            extendForTransfer();
        }
        return msUntil(status.isCloseOverdue() ? earliestEndNs : deadlineNs);
    }

    private void extendForTransfer() {
        long nowNs = System.nanoTime();
        if (status.isReceivingFrame(MIN_OUTAGE_MS) && !Thread.currentThread().isInterrupted()) {
            deadlineNs += nowNs - checkedNs;
        }
        checkedNs = nowNs;
    }

    /** An unavailable partition must not cut short the wait for sends to the others. */
    public long remainingForSendsMs() {
        return status.isPartlyServed() ? msUntil(deadlineNs) : remainingMs();
    }

    private static long msUntil(long timeNs) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(timeNs - System.nanoTime()));
    }

    /** Leaves at least a short time for the steps after the last request. */
    public void allowGrace() {
        earliestEndNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GRACE_MS);
        if (deadlineNs - earliestEndNs < 0) {
            deadlineNs = earliestEndNs;
        }
    }

    /**
     * Waits for a response until the deadline.
     *
     * @param settled whether the connection has nothing to confirm; an outage then ends the wait
     */
    void await(PendingResponse<?> response, ConnectionCore.Attempt<Boolean> settled) throws JMSException {
        for (long waitMs = 0; response.awaitQuietly(waitMs).isEmpty(); ) {
            waitMs = Math.min(CHECK_MS, remainingMs());
            if (waitMs == 0) {
                status.onCloseOverdue(progressAtStart);
                return;
            }
            if (status.outageMs() >= MIN_OUTAGE_MS && msUntil(earliestEndNs) == 0 && settled.run()) {
                return;
            }
        }
    }

    /** With the lock held: waits while a condition holds, until the deadline or an interrupt. */
    public void awaitWhile(Object lock, BooleanSupplier busy) {
        try {
            while (busy.getAsBoolean() && remainingMs() > 0) {
                lock.wait(CHECK_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for sends until the deadline, and returns whether they have completed.
     *
     * @param completed waits for them for at most the given milliseconds
     */
    public boolean awaitSends(LongPredicate completed) {
        for (long waitMs = 0; !completed.test(waitMs); ) {
            waitMs = Math.min(CHECK_MS, remainingForSendsMs());
            if (waitMs == 0) {
                if (status.outageMs() > 0) { // otherwise a healthy broker may be blocking them
                    status.onCloseOverdue(progressAtStart);
                }
                return false;
            }
        }
        return true;
    }

    /**
     * Starts the time anew for sends that are getting through: at their latest confirmation, or at the end of the pause that the
     * broker has announced.
     *
     * @param sendTimeoutMs limits all such extensions together; 0 is unlimited
     * @return false if that limit or an interrupt has cut the extension short
     */
    public boolean extendForSends(long confirmedNs, long sendTimeoutMs) {
        long sinceNs = status.throttledUntilNs() - confirmedNs > 0 ? status.throttledUntilNs() : confirmedNs;
        long wantedNs = timeoutNs == 0 || status.outageMs() > 0 ? 0 : Math.max(0, timeoutNs - (deadlineNs - sinceNs));
        if (Thread.currentThread().isInterrupted()) {
            wantedNs += extendedNs;
            deadlineNs -= extendedNs;
            extendedNs = 0;
            return wantedNs == 0;
        }
        long grantedNs = sendTimeoutMs == 0
                ? wantedNs
                : Math.min(wantedNs, TimeUnit.MILLISECONDS.toNanos(sendTimeoutMs) - extendedNs);
        deadlineNs += grantedNs;
        extendedNs += grantedNs;
        return grantedNs == wantedNs;
    }

    /** Extends the deadline by the time that a listener has run, unless the broker is unreachable. */
    public void onListenerWorked(long elapsedNs) {
        if (status.reconnectingMs() == 0) {
            deadlineNs += elapsedNs;
            earliestEndNs += elapsedNs;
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
