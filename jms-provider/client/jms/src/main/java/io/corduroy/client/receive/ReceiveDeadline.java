package io.corduroy.client.receive;

import io.corduroy.client.link.ConnectionStatus;
import io.corduroy.client.link.PendingResponse;
import jakarta.jms.JMSException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The timeout of one receive call, and how far past it the call waits for a response. A short timeout must not hide the
 * messages of a healthy broker. A slow broker looks like an unresponsive one, so the first call waits longer than later
 * calls during the same stall.
 */
public final class ReceiveDeadline {
    /** A healthy broker responds within this time. */
    private static final long RESPONSE_MS = 1_500;

    /** The least time for a poll, which follows a wait in which the broker has delivered nothing. */
    private static final long MIN_POLL_MS = 250;

    /** The time for a response when an earlier one is overdue. */
    private static final long OVERDUE_RESPONSE_MS = 100;

    /** A reconnect that takes longer is an outage, and no response is waited for. */
    private static final long QUICK_RECONNECT_MS = 250;

    private static final long CHECK_MS = 20;

    private final ConnectionStatus status;
    private final long timeoutMs;
    private final long startNs;
    private long downloadNs;

    /**
     * Starts the timeout.
     *
     * @param timeoutMs 0: unlimited; −1: no wait
     */
    public ReceiveDeadline(long timeoutMs, ConnectionStatus status) {
        this.status = status;
        this.timeoutMs = timeoutMs;
        this.startNs = timeoutMs > 0 ? System.nanoTime() : 0;
    }

    public boolean isTimed() {
        return timeoutMs != 0;
    }

    /** What is left of the timeout, in the same convention. */
    public long remainingMs() {
        if (timeoutMs <= 0) {
            return timeoutMs;
        }
        long leftMs = timeoutMs - elapsedMs(startNs);
        return leftMs > 0 ? leftMs : -1;
    }

    /** Whether the broker is known to be unreachable. */
    public boolean isInOutage() {
        return status.reconnectingMs() >= QUICK_RECONNECT_MS;
    }

    /** Waits for a response that the call needs; empty if the call has to return without it. */
    public <T> Optional<T> await(PendingResponse<T> response) throws JMSException {
        return isTimed() ? await(response, RESPONSE_MS, 0, () -> false) : Optional.of(response.await());
    }

    /** The same for a chunk. A pause may last as long as the download has, since giving up can waste that time. */
    public <T> Optional<T> awaitChunk(PendingResponse<T> chunk) throws JMSException {
        if (!isTimed()) {
            return Optional.of(chunk.await());
        }
        long sinceNs = System.nanoTime();
        Optional<T> result = await(chunk, RESPONSE_MS, TimeUnit.NANOSECONDS.toMillis(downloadNs), () -> false);
        downloadNs += System.nanoTime() - sinceNs;
        return result;
    }

    /**
     * Waits for the response to a poll, after the timeout.
     *
     * @param overdue whether an earlier call has given up on the same poll
     * @param needless whether the call no longer needs the response
     * @return whether the response came, or is needless
     */
    public boolean awaitPoll(PendingResponse<?> poll, boolean overdue, BooleanSupplier needless) throws JMSException {
        return await(poll, maxWaitAfterTimeoutMs(overdue), 0, needless).isPresent() || needless.getAsBoolean();
    }

    /**
     * Waits, after the timeout, until the gate no longer holds a buffered message back. That can take a response of the broker,
     * so the limits of a poll apply.
     *
     * @return whether the gate is open; false also if the session was stopped or closed
     */
    public boolean awaitOpen(DeliveryGate gate) {
        long sinceNs = System.nanoTime();
        synchronized (gate.lock) {
            long maxWaitMs = maxWaitAfterTimeoutMs(gate.isOverdue());
            while (gate.isHeld() && !mustGiveUp(sinceNs, maxWaitMs)) {
                gate.awaitWhile(gate::isHeld, CHECK_MS);
            }
            gate.onWaitEnded();
            return gate.isOpen();
        }
    }

    private long maxWaitAfterTimeoutMs(boolean overdue) {
        return overdue ? OVERDUE_RESPONSE_MS : Math.max(MIN_POLL_MS, RESPONSE_MS - Math.max(0, timeoutMs));
    }

    /**
     * Time in which the link delivers data does not count. A caller that gave up then and closed its consumer would discard
     * that data, and might never receive anything.
     *
     * @param leastWaitMs applies even if the broker was silent before
     */
    private <T> Optional<T> await(
            PendingResponse<T> response, long maxWaitMs, long leastWaitMs, BooleanSupplier needless)
            throws JMSException {
        long sinceNs = System.nanoTime();
        long checkedNs = sinceNs;
        Optional<T> result = response.awaitQuietly(0);
        while (result.isEmpty() && !needless.getAsBoolean()) {
            long nowNs = System.nanoTime();
            boolean patient = !isInOutage() && !Thread.currentThread().isInterrupted();
            if (patient && status.isReceivingFrame(RESPONSE_MS)) {
                sinceNs += nowNs - checkedNs;
            } else if (mustGiveUp(sinceNs, maxWaitMs) && !(patient && elapsedMs(sinceNs) < leastWaitMs)) {
                status.onResponseOverdue();
                break;
            }
            checkedNs = nowNs;
            result = response.awaitQuietly(CHECK_MS);
        }
        return result;
    }

    private boolean mustGiveUp(long sinceNs, long maxWaitMs) {
        return remainingMs() < 0
                && (isInOutage() || elapsedMs(sinceNs) >= (status.isSilent() ? OVERDUE_RESPONSE_MS : maxWaitMs));
    }

    private static long elapsedMs(long sinceNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNs);
    }
}
