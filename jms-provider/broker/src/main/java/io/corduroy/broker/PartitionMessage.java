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

    /**
     * A durable wildcard subscription for a partition that is being added.
     *
     * @param copy empty in a confirmation
     */
    record Wildcard(int from, long version, Optional<SubscriptionCopy> copy) implements PartitionMessage {}

    /**
     * Asks the coordinator for the outcome of a prepared part whose client may not return. The response is {@link
     * TellOutcome}; an undecided transaction is rolled back first.
     */
    record AskOutcome(int from, TransactionName transaction) implements PartitionMessage {}

    /** The coordinator's durable decision. A commit is resent until it is confirmed. */
    record TellOutcome(int from, TransactionName transaction, boolean committed) implements PartitionMessage {}

    /** Confirms to the coordinator that a participant's commit is durable. */
    record ConfirmOutcome(int from, TransactionName transaction) implements PartitionMessage {}

    /**
     * The access policy that the sender has applied.
     *
     * @param text empty in a confirmation, which gets no response
     */
    record Policy(int from, long version, String text) implements PartitionMessage {}

    /** Asks or tells which streams are deleted, so that groups lose their offsets. */
    record Topics(int from, TopicNotice notice) implements PartitionMessage {}

    /** A step of a Kafka transaction. */
    record Kafka(int from, TransactionStep step) implements PartitionMessage {}
}
