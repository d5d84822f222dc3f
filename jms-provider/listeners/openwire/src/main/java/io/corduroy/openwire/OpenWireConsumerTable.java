package io.corduroy.openwire;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.Receiver;
import io.corduroy.openwire.message.OpenWireDestinationConverter;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Opens, finds and closes a connection's consumers. */
final class OpenWireConsumerTable {
    /** Sequences start from the clock, so that those of an earlier socket are lower. */
    private static final int SEQUENCES_PER_MS = 1_000_000;

    private final GatewayConnection connection;
    private final OpenWireReplyWriter replies;
    private final OpenWireTransactions transactions;
    private final AdvisoryWriter announcements;
    private final String clientId;
    private final Gateway gateway;

    /** Shared by the consumers, because the client closes them with the highest that any of them has delivered. */
    private long nextSequence;

    /** The transactions that were open at the first pull after a reconnect, and so are replays; null before that pull. */
    private @Nullable Set<Id.TransactionId> replayed;

    private final Map<Id.ConsumerId, OpenWireConsumer> open = new LinkedHashMap<>();

    OpenWireConsumerTable(
            Gateway gateway,
            GatewayConnection connection,
            OpenWireReplyWriter replies,
            OpenWireTransactions transactions,
            AdvisoryWriter announcements,
            String clientId) {
        this.connection = connection;
        this.replies = replies;
        this.transactions = transactions;
        this.announcements = announcements;
        this.clientId = clientId;
        this.gateway = gateway;
        nextSequence = gateway.nowMs() * SEQUENCES_PER_MS;
    }

    void open(Command.ConsumerInfo info, Completion<Nothing> completion) throws JMSException {
        Id.ConsumerId id = info.consumerId();
        if (id.sessionId() < 0 && info.destination().isTemporariesAdvisory()) {
            announcements.watch(id, () -> completion.onDone(Nothing.NOTHING));
        } else if (open.containsKey(id)) { // a failover client both restores and repeats it
            connection.afterCalls(() -> completion.onDone(Nothing.NOTHING));
        } else {
            ConsumerTarget source = sourceOf(info);
            boolean settles = !info.browser() && source.subscription().kind().isDurable();
            OpenWireConsumer consumer = new OpenWireConsumer(
                    info,
                    replies,
                    announcements,
                    settles,
                    () -> nextSequence++,
                    new SeenGroups(connection::addDeliveryHandles, gateway::deliveryAllowance));
            open.put(id, consumer);

            Receiver receiver = connection.receiver(
                    source,
                    info.browser(),
                    consumer,
                    Completion.of(done -> consumer.whenPrimed(() -> completion.onDone(done)), failure -> {
                        open.remove(id, consumer);
                        completion.onFailed(failure);
                    }));
            // With DUPS_OK_ACKNOWLEDGE, a subscriber acknowledges after half of its prefetch.
            receiver.expectLateAcknowledgments(
                    info.subscriptionName() == null ? 0 : info.prefetchSize() / 2 + 1, info.optimizedAcknowledge());
            consumer.attach(receiver);
        }
    }

    private ConsumerTarget sourceOf(Command.ConsumerInfo info) throws JMSException {
        DestinationName name = OpenWireDestinationConverter.toGateway(info.destination());
        boolean ofTopic = !name.kind().isQueue(); // a factory sets its options for topics on every consumer
        if (info.retroactive() && ofTopic) {
            throw OpenWireReplyWriter.unsupported("a retroactive consumer", "use a stream");
        } else if (info.priority() != 0) {
            throw OpenWireReplyWriter.unsupported("consumer priority", "use an exclusive consumer for a standby");
        } else if (info.maximumPendingMessageLimit() > 0 && ofTopic && info.subscriptionName() == null) {
            throw OpenWireReplyWriter.unsupported("maximumPendingMessageLimit", "set limits on the topic");
        } else if (info.network()) {
            throw OpenWireReplyWriter.unsupported("a network of brokers", "use a cluster");
        }
        SubscriptionSpec subscription;
        if (name.kind().isQueue()) {
            subscription = SubscriptionSpec.OF_QUEUE;
        } else if (info.subscriptionName() == null) {
            subscription = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, clientId, "", info.noLocal());
        } else {
            subscription = durable(info.subscriptionName(), info.noLocal());
        }
        String selector = Objects.toString(info.selector(), "");
        return new ConsumerTarget(name, subscription, selector.isBlank() ? "" : selector, info.exclusive(), 0);
    }

    /** The empty name is stored as Corduroy's own client stores it. */
    SubscriptionSpec durable(String name, boolean noLocal) {
        return new SubscriptionSpec(
                SubscriptionSpec.Kind.UNSHARED_DURABLE, clientId, name.isEmpty() ? "(empty)" : name, noLocal);
    }

    /** Whether a session has a consumer whose acknowledgments consume messages. */
    boolean settlesIn(long sessionId) {
        return open.entrySet().stream()
                .anyMatch(each -> each.getKey().sessionId() == sessionId
                        && each.getValue().settles());
    }

    Optional<OpenWireConsumer> find(Id.ConsumerId id) {
        return Optional.ofNullable(open.get(id));
    }

    void pull(Command.MessagePull pull) {
        if (replayed == null) {
            replayed = connection.isAwaitingPredecessor() ? transactions.openLocalIds() : Set.of();
        }
        find(pull.consumerId()).ifPresent(consumer -> consumer.pull(pull.timeoutMs()));
    }

    /** With transactedIndividualAck, the client acknowledges a duplicate in its replayed transaction like any message. */
    private boolean isOfDuplicate(Command.MessageAck ack) {
        return ack.reportsDuplicate()
                || (ack.kind() == Command.MessageAck.Kind.INDIVIDUAL
                        && ack.transactionId() != null
                        && replayed != null
                        && replayed.contains(ack.transactionId()));
    }

    /** An acknowledgment that matches nothing is usual after a failover. Its messages are redelivered. */
    void acknowledge(Command.MessageAck ack) throws JMSException {
        boolean consumes =
                ack.kind() == Command.MessageAck.Kind.STANDARD || ack.kind() == Command.MessageAck.Kind.INDIVIDUAL;
        GatewayTransaction transaction =
                consumes && ack.transactionId() != null ? transactions.acknowledging(ack.transactionId()) : null;
        OpenWireConsumer consumer = open.get(ack.consumerId());
        boolean matched = consumer != null && consumer.acknowledge(ack, transaction, gateway.nowMs());
        if (consumer != null && isOfDuplicate(ack)) {
            consumer.onSuppressed(ack.lastMessageId());
        }
        if (matched) {
            return;
        }
        Failure unmatched = Failure.refused(
                ErrorCode.DELIVERY_UNKNOWN,
                "the acknowledged messages are no longer assigned to this consumer, or their range is ambiguous");
        if (transaction != null) {
            transaction.fail(unmatched);
        }
        // As on Classic, a replayed one succeeds. Otherwise receive() throws, and the client takes the redelivery for a
        // duplicate.
        if (consumes
                && transaction == null
                && !connection.isAwaitingPredecessor()
                && !ack.consumerId().equals(announcements.watcher)) {
            replies.ifAwaited(ack).onFailed(unmatched);
        } else {
            replies.succeed(ack);
        }
    }

    void close(Id.ConsumerId id, long lastDelivered) {
        Optional.ofNullable(open.remove(id)).ifPresent(consumer -> consumer.close(lastDelivered));
        if (id.equals(announcements.watcher)) {
            announcements.watcher = null;
        }
    }

    void closeAll(Predicate<Id.ConsumerId> which, long lastDelivered) {
        open.keySet().stream().filter(which).toList().forEach(id -> close(id, lastDelivered));
    }

    void cancelPulls() {
        open.values().forEach(OpenWireConsumer::cancelPull);
    }
}
