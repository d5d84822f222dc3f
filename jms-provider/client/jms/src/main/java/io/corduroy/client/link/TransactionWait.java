package io.corduroy.client.link;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Waits for a step that ends a transaction. After the send timeout or an interrupt, the transaction is given up as soon as a limit holds
 * it up. A reconnect does not end the wait, because it yields the outcome.
 *
 * @param timeoutMs 0 is unlimited
 * @param giveUp fails the transaction if a limit holds it up
 */
public record TransactionWait(ConnectionCore core, long timeoutMs, BiConsumer<ClientEngine, Failure> giveUp) {
    private static final long CHECK_MS = 100;

    /** Waits for the outcome, and keeps the interrupt status. */
    public <T> T await(PendingResponse<T> response) throws JMSException {
        return await(response, () -> false).orElseThrow();
    }

    /**
     * The same for a caller that can go on without the outcome.
     *
     * @param leaves whether to do so; asked after the timeout or interrupt
     */
    public <T> Optional<T> await(PendingResponse<T> response, BooleanSupplier leaves) throws JMSException {
        Optional<T> outcome = response.awaitInterruptibly(timeoutMs);
        while (outcome.isEmpty()) {
            Failure why = Failure.refused(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "a full destination or the rate limit held up its messages until " + cause()
                            + "; they were not sent");
            core.post(engine -> giveUp.accept(engine, why));
            outcome = response.awaitQuietly(CHECK_MS);
            if (leaves.getAsBoolean()) {
                break;
            }
        }
        return outcome;
    }

    /** Why the calling thread no longer waits. */
    public String cause() {
        return Thread.currentThread().isInterrupted()
                ? "the thread was interrupted"
                : timeoutMs + " ms (sendTimeoutMs) had passed";
    }
}
