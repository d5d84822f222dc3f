package io.corduroy.amqp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.UnsettledMessage;
import java.util.List;
import java.util.Optional;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Role;
import org.jspecify.annotations.Nullable;

/** A message that the client holds, and what its outcome does (3.4). */
final class SentDelivery {
    private static final int MAX_CLOCK_SKEW_MS = 60_000;

    final ConsumerLink link;
    final UnsettledMessage handle;
    final long number;
    boolean settledByClient;

    /** Whether it was accepted in a transaction. Proton releases it after a rollback, which has to count as a failure. */
    boolean processed;

    private final long expirationMs;
    private final boolean redelivered;
    private DeliveryOutcome outcome = DeliveryOutcome.FAILED;

    SentDelivery(ConsumerLink link, OutgoingMessage message, long number) {
        this.link = link;
        handle = message.held;
        this.number = number;
        expirationMs = message.expirationMs;
        redelivered = message.redelivered;
    }

    /** Empty for a state that is not final. */
    static Optional<DeliveryOutcome> outcomeOf(@Nullable Object state) {
        if (state instanceof Modified modified) {
            return Optional.of(
                    modified.isUndeliverableHere()
                            ? DeliveryOutcome.DEAD
                            : modified.isDeliveryFailed() ? DeliveryOutcome.FAILED : DeliveryOutcome.UNSEEN);
        }
        return Optional.ofNullable(
                state instanceof Accepted
                        ? DeliveryOutcome.ACCEPTED
                        : state instanceof Released
                                ? DeliveryOutcome.UNSEEN
                                : state instanceof Rejected ? DeliveryOutcome.DEAD : null);
    }

    void onOutcome(@Nullable Object state, @Nullable Binary transactionId) throws AmqpException {
        outcome = outcomeOf(state).or(link::defaultOutcome).orElse(DeliveryOutcome.FAILED);
        if (processed && outcome == DeliveryOutcome.UNSEEN) {
            outcome = DeliveryOutcome.FAILED;
        }
        if (state instanceof Modified && expirationMs > 0 && expirationMs <= link.connection.socket.gateway.nowMs()) {
            outcome =
                    DeliveryOutcome
                            .UNSEEN; // JMS clients report an expired message as undeliverable; the broker expires it
        }
        link.receiver().countHandled(outcome == DeliveryOutcome.UNSEEN ? 0 : 1);
        if (transactionId == null && state instanceof Modified && hasExpiredOnlyInClient()) {
            link.forget(this);
            link.receiver().expire(handle);
            return;
        } else if (transactionId == null) {
            apply();
            return;
        }
        AmqpTransactions.Work work = link.connection.transactions.find(transactionId);
        work.retired().add(this);
        if (outcome == DeliveryOutcome.ACCEPTED) {
            processed = true;
            work.transaction().accept(handle);
        }
    }

    /** Qpid JMS gives the same outcome when its redelivery policy is used up, which cannot happen at a first delivery. */
    private boolean hasExpiredOnlyInClient() {
        return outcome == DeliveryOutcome.DEAD
                && link.connection.isQpidJms
                && settledByClient
                && !redelivered
                && expirationMs > 0
                && expirationMs <= link.connection.socket.gateway.nowMs() + MAX_CLOCK_SKEW_MS;
    }

    void onCommitted() {
        apply();
    }

    /** A client that has left the delivery unsettled is told when its outcome is durable. */
    private void apply() {
        link.forget(this);
        Completion<Nothing> done = settledByClient
                ? Completion.ignored()
                : link.connection.completion(
                        stored -> link.write(new Disposition()
                                .setRole(Role.SENDER)
                                .setFirst((int) number)
                                .setSettled(true)
                                .setState(state())),
                        link::fail);
        if (outcome == DeliveryOutcome.ACCEPTED || outcome == DeliveryOutcome.DEAD) {
            link.receiver().settle(List.of(handle), outcome, done);
        } else {
            boolean declines = outcome == DeliveryOutcome.UNSEEN && !link.returnsPrefetch;
            link.receiver().release(List.of(handle), declines ? DeliveryOutcome.DECLINED : outcome, done);
        }
    }

    private DeliveryState state() {
        return switch (outcome) {
            case ACCEPTED -> Accepted.getInstance();
            case UNSEEN, DECLINED -> Released.getInstance();
            case RETURNED, FAILED -> new Modified(true, false);
            case DEAD -> new Rejected();
        };
    }
}
