package io.corduroy.client.link;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.error.JmsExceptions;
import jakarta.jms.JMSException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a request, awaited by the thread that made it.
 *
 * @param <T> what the request yields
 */
public final class PendingResponse<T> implements Completion<T>, SendCompletion, Runnable {

    /** How long an interrupted call still waits, so that a responsive broker never leaves its outcome unknown. */
    private static final long INTERRUPT_GRACE_MS = 1_000;

    private final Thread waiter = Thread.currentThread();
    private final Executor waking;
    private volatile @Nullable Object result;

    public PendingResponse() {
        this(Runnable::run);
    }

    /** @param waking chooses the moment at which the waiting thread is woken */
    PendingResponse(Executor waking) {
        this.waking = waking;
    }

    /** Wakes the waiting thread. */
    @Override
    public void run() {
        LockSupport.unpark(waiter);
    }

    @Override
    public void onDone(T value) {
        finish(value);
    }

    @Override
    public void onConfirmed(ProducerIdentity identity) {
        finish(identity);
    }

    @Override
    public void onFailed(Failure failure) {
        finish(failure);
    }

    private void finish(@Nullable Object value) {
        result = value;
        if (!waiter.equals(Thread.currentThread())) {
            try {
                waking.execute(this);
            } catch (Error e) {
                run();
                throw e;
            }
        }
    }

    public boolean isDone() {
        return result != null;
    }

    /**
     * Waits for the outcome and preserves the interrupt status. The engine fails every request when the connection is
     * closed or its reconnect timeout expires, which bounds the wait.
     */
    public T await() throws JMSException {
        return awaitQuietly(Long.MAX_VALUE).orElseThrow();
    }

    /** Gives up shortly after an interrupt. Only for requests whose outcome changes no state of the session. */
    public T awaitInterruptibly() throws JMSException {
        return awaitInterruptibly(0)
                .orElseThrow(() -> new JMSException(
                        "interrupted while waiting for the broker; the request may still take effect", "INTERRUPTED"));
    }

    /**
     * Waits until the timeout, or until shortly after an interrupt.
     *
     * @param timeoutMs 0 is unlimited
     * @return empty if it has given up
     */
    public Optional<T> awaitInterruptibly(long timeoutMs) throws JMSException {
        return await(timeoutMs == 0 ? Long.MAX_VALUE : timeoutMs, true);
    }

    /**
     * Waits uninterruptibly.
     *
     * @return empty on timeout
     */
    public Optional<T> awaitQuietly(long timeoutMs) throws JMSException {
        return await(timeoutMs, false);
    }

    private Optional<T> await(long timeoutMs, boolean interruptible) throws JMSException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        boolean unlimited = timeoutMs == Long.MAX_VALUE;
        BrokerWait wait = new BrokerWait();
        boolean interrupted = false;
        Object end = result;
        while (end == null && (unlimited || deadlineNs - System.nanoTime() > 0)) {
            if (unlimited) {
                LockSupport.park(wait);
            } else {
                LockSupport.parkNanos(wait, deadlineNs - System.nanoTime());
            }
            if (Thread.interrupted()) {
                interrupted = true;
                long graceEndNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(INTERRUPT_GRACE_MS);
                if (interruptible && (unlimited || deadlineNs - graceEndNs > 0)) {
                    deadlineNs = graceEndNs;
                    unlimited = false;
                }
            }
            end = result;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return end == null ? Optional.empty() : Optional.of(valueOf(end));
    }

    @SuppressWarnings("unchecked") // the result is a T or a Failure
    private T valueOf(Object end) throws JMSException {
        if (end instanceof Failure failure) {
            throw JmsExceptions.of(failure);
        }
        return (T) end;
    }
}
