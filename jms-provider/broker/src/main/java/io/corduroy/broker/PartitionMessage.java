package io.corduroy.broker;

import io.corduroy.broker.destination.SubscriptionCopy;
import io.corduroy.broker.group.TopicNotice;
import io.corduroy.broker.kafka.TransactionStep;
import io.corduroy.broker.state.transaction.TransactionName;
import java.util.Optional;

/**
 * A message between partitions about a transaction, the access policy, a wildcard subscription or deleted streams.
 * Messages may be lost, duplicated or reordered, so senders retry and handlers are idempotent.
 */
public sealed interface PartitionMessage {

    /** The sending partition. */
    int from();

    /** The transaction that it is about; a {@link Policy} has none. */
    TransactionName transaction();

    /** Calls the handler's method for this type. */
    void dispatch(Handler handler);

    /** One method per kind. */
    interface Handler {
        void onAskOutcome(AskOutcome message);

        void onTellOutcome(TellOutcome message);

        void onConfirmOutcome(ConfirmOutcome message);

        default void onPolicy(Policy message) {}

        default void onWildcard(Wildcard message) {}

        default void onKafka(Kafka message) {}

        default void onTopics(Topics message) {}
    }

    /**
     * A durable wildcard subscription for a partition that is being added.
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
     * Asks the coordinator for the outcome of a prepared part whose client may not return. The response is {@link
     * TellOutcome}; an undecided transaction is rolled back first.
     */
    record AskOutcome(int from, TransactionName transaction) implements PartitionMessage {
        @Override
        public void dispatch(Handler handler) {
            handler.onAskOutcome(this);
        }
    }

    /** The coordinator's durable decision. A commit is resent until it is confirmed. */
    record TellOutcome(int from, TransactionName transaction, boolean committed) implements PartitionMessage {
        @Override
        public void dispatch(Handler handler) {
            handler.onTellOutcome(this);
        }
    }

    /** Confirms to the coordinator that a participant's commit is durable. */
    record ConfirmOutcome(int from, TransactionName transaction) implements PartitionMessage {
        @Override
        public void dispatch(Handler handler) {
            handler.onConfirmOutcome(this);
        }
    }

    /**
     * The access policy that the sender has applied.
     *
     * @param text empty in a confirmation, which gets no response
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

    /** Asks or tells which streams are deleted, so that groups lose their offsets. */
    record Topics(int from, TopicNotice notice) implements PartitionMessage {
        @Override
        public TransactionName transaction() {
            throw new IllegalStateException("a message about topics has no transaction");
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onTopics(this);
        }
    }

    /** A step of a Kafka transaction. */
    record Kafka(int from, TransactionStep step) implements PartitionMessage {
        @Override
        public TransactionName transaction() {
            throw new IllegalStateException("a Kafka transaction has no name");
        }

        @Override
        public void dispatch(Handler handler) {
            handler.onKafka(this);
        }
    }
}
