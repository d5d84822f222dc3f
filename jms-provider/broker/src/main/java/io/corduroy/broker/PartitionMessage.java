package io.corduroy.broker;

import io.corduroy.broker.destination.SubscriptionCopy;
import io.corduroy.broker.state.TransactionName;
import java.util.Optional;

/**
 * What one partition says to another about a shared transaction or the access policy. Any of them may be lost, repeated or
 * overtaken: who needs an answer asks again, and hearing something twice changes nothing.
 */
public sealed interface PartitionMessage {

    /** Who says it. */
    int from();

    /** The transaction that it is about; a {@link Policy} has none. */
    TransactionName transaction();

    /** Calls the method of this kind. */
    void dispatch(Handler handler);

    /** One method per kind. */
    interface Handler {
        void onAskOutcome(AskOutcome message);

        void onTellOutcome(TellOutcome message);

        void onConfirmOutcome(ConfirmOutcome message);

        default void onPolicy(Policy message) {}

        default void onWildcard(Wildcard message) {}
    }

    /**
     * A durable wildcard subscription for a partition that is being added. From cluster level 2.
     *
     * @param copy empty in a confirmation
     */
    record Wildcard(int from, long version, Optional<SubscriptionCopy> copy) implements PartitionMessage {
        @Override
        public TransactionName transaction() {
            throw new IllegalStateException("a wildcard message has no transaction");
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onWildcard(this);
        }
    }

    /**
     * To the decider, from a partition whose part is prepared and whose client may not come back: answered by
     * {@link TellOutcome}. What is not decided by then is rolled back before the answer.
     */
    record AskOutcome(int from, TransactionName transaction) implements PartitionMessage {
        @Override
        public void dispatch(Handler handler) {
            handler.onAskOutcome(this);
        }
    }

    /** From the decider: the decision, which is durable. A commit is told until it is confirmed. */
    record TellOutcome(int from, TransactionName transaction, boolean committed) implements PartitionMessage {
        @Override
        public void dispatch(Handler handler) {
            handler.onTellOutcome(this);
        }
    }

    /** To the decider: the commit is durable here too, and will not be asked about again. */
    record ConfirmOutcome(int from, TransactionName transaction) implements PartitionMessage {
        @Override
        public void dispatch(Handler handler) {
            handler.onConfirmOutcome(this);
        }
    }

    /**
     * The access policy that the sender has applied. From cluster level 2.
     *
     * @param text empty in a confirmation, which is not answered
     */
    record Policy(int from, long version, String text) implements PartitionMessage {
        @Override
        public TransactionName transaction() {
            throw new IllegalStateException("a policy message has no transaction");
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onPolicy(this);
        }
    }
}
