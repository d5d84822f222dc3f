package io.corduroy.amqp;

import io.corduroy.amqp.message.AddressConverter;
import io.corduroy.amqp.message.ToAmqp;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OversizedException;
import io.corduroy.gateway.Receiver;
import io.corduroy.gateway.UnsettledMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** A link on which the client receives: its consumer, credit and drain (2.6.7). */
final class ConsumerLink extends AmqpLink implements Receiver.Listener {
    private final Set<SentDelivery> unsettled = new LinkedHashSet<>();
    private final boolean presettles;
    private final long maxBytes;
    private final @Nullable DeliveryOutcome defaultOutcome;
    private SubscriptionSpec subscription = SubscriptionSpec.OF_QUEUE;
    private @Nullable Receiver receiver;

    /** A message that waits for the session's window. */
    private @Nullable OutgoingMessage unsent;

    /** From a rollback to its next flow, a JMS client releases its prefetch, and expects it again in order. */
    boolean returnsPrefetch;

    /** Whether it was attached without a source, which is how JMS clients unsubscribe. */
    private boolean lookedUp;

    private boolean browses;
    private int deliveryCount;
    private long credit;
    private boolean draining;
    private boolean owesFlow;

    ConsumerLink(AmqpSession session, Attach request) {
        super(session, request);
        presettles = request.getSenderSettleMode() == SenderSettleMode.SETTLED;
        long wanted = request.getMaxMessageSize() == null
                ? 0
                : request.getMaxMessageSize().longValue();
        maxBytes = wanted > 0 ? wanted : Long.MAX_VALUE;
        defaultOutcome = request.getSource() == null
                ? null
                : SentDelivery.outcomeOf(request.getSource().getDefaultOutcome())
                        .orElse(null);
    }

    @Override
    void open(Attach request, Attach response, Completion<Nothing> completion) throws AmqpException {
        response.setInitialDeliveryCount(0);
        Source source = request.getSource();
        if (source == null) {
            lookedUp = true;
            Symbol[] wanted = request.getDesiredCapabilities();
            SubscriptionSpec.Kind kind = AddressConverter.has(wanted, "shared")
                    ? SubscriptionSpec.Kind.SHARED_DURABLE
                    : SubscriptionSpec.Kind.UNSHARED_DURABLE;
            connection.calls.findDurable(
                    SourceConverter.subscription(kind, request.getName(), wanted, connection, false),
                    completion.after(stored -> {
                        response.setSource(SourceConverter.of(stored));
                        consume(
                                new ConsumerTarget(
                                        stored.visibleName(), stored.subscription(), stored.selector(), false, 0),
                                completion);
                    }));
            return;
        }
        DestinationName.Kind kind = AddressConverter.has(source.getCapabilities(), "shared")
                ? DestinationName.Kind.TOPIC
                : AddressConverter.kindOf(source.getCapabilities());
        DestinationName name = source.isDynamic() ? newTemporary(kind) : destinationOf(source.getAddress(), kind);
        boolean bare = !source.isDynamic() && AddressConverter.isBare(source.getAddress(), source.getCapabilities());
        withKind(name, bare, completion, found -> open(source, found, request, response, completion));
    }

    private void open(
            Source source, DestinationName name, Attach request, Attach response, Completion<Nothing> completion)
            throws AmqpException {
        ConsumerTarget target = SourceConverter.toTarget(source, name, request.getName(), connection);
        browses = name.kind().isQueue() && "copy".equals(String.valueOf(source.getDistributionMode()));
        if (source.isDynamic()) {
            response.setSource(source.setAddress(AddressConverter.text(name)));
            createTemporary(name, completion.after(created -> consume(target, completion)));
        } else if (target.subscription().kind() == SubscriptionSpec.Kind.UNSHARED_DURABLE
                && name.name().contains("::")) {
            consumeQualified(target, completion);
        } else {
            consume(target, completion);
        }
    }

    /** Unless the name is literal, TOPIC::NAME is a shared subscription, whether or not the source has that capability. */
    private void consumeQualified(ConsumerTarget target, Completion<Nothing> completion) {
        consume(target, Completion.of(completion::onDone, failure -> {
            if (failure.isInvalidName() && isOpen()) {
                consume(SourceConverter.asShared(target), completion);
            } else {
                completion.onFailed(failure);
            }
        }));
    }

    private void consume(ConsumerTarget target, Completion<Nothing> completion) {
        subscription = target.subscription();
        receiver = connection.calls.receiver(target, browses, this, completion);
        receiver.precede(session.senderKey);
        connection.calls.afterCalls(this::releaseInput);
    }

    @Override
    void onAttached() {
        if (owesFlow && !draining) {
            writeFlow();
        }
    }

    Receiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    Optional<DeliveryOutcome> defaultOutcome() {
        return Optional.ofNullable(defaultOutcome);
    }

    @Override
    void onFlow(Flow flow) {
        if (flow.getProperties() != null && flow.getProperties().get(Symbol.valueOf("txn-id")) != null) {
            fail(AmqpErrors.of(
                    AmqpError.NOT_IMPLEMENTED,
                    "transactional acquisition is not supported; give the outcome in the transaction"));
            return;
        }
        returnsPrefetch = false;
        long before = credit;
        if (flow.hasLinkCredit()) {
            credit = Math.max(0, flow.getLinkCredit() - (deliveryCount - (int) flow.getDeliveryCount()));
            credit = Math.min(credit, Integer.toUnsignedLong(-1));
        }
        if (credit < before) {
            receiver().credit(0);
            receiver().withdraw();
        }
        draining = flow.getDrain();
        owesFlow |= flow.getEcho() || (draining && flow.getLinkCredit() == 0);
        if (owesFlow && isAttached() && (!draining || credit == 0)) {
            writeFlow();
        }
        if (unsent != null) {
            onWindow();
        }
        passCredit();
    }

    private void passCredit() {
        receiver().credit(unsent == null ? credit : 0);
        if (draining && unsent == null) {
            receiver().drain(this::onDrained);
        }
    }

    /** If messages have used up the credit, the client knows that already. */
    private void onDrained() {
        if ((credit > 0 || owesFlow) && isOpen()) {
            deliveryCount += (int) credit;
            credit = 0;
            writeFlow();
        }
        draining = false;
    }

    private void writeFlow() {
        owesFlow = false;
        session.writeFlow(new Flow()
                .setHandle(handle)
                .setDeliveryCount(deliveryCount)
                .setLinkCredit(credit)
                .setDrain(draining));
    }

    @Override
    public void onMessage(InboundMessage message, UnsettledMessage held) throws JMSException {
        OutgoingMessage next =
                new OutgoingMessage(ToAmqp.convert(message, connection.socket.gateway.nowMs()), held, message);
        if (next.sizeBytes > maxBytes) {
            throw new OversizedException(
                    "it has " + next.sizeBytes + " bytes, and the link's max-message-size is " + maxBytes);
        }
        if (!write(next)) {
            unsent = next;
            connection.socket.link.dispatchRoom().park(next.sizeBytes);
            passCredit();
        }
    }

    void onWindow() {
        OutgoingMessage waiting = Objects.requireNonNull(unsent);
        boolean withdrawn = credit == 0 && !waiting.hasBegun();
        session.stopWaiting(this);
        if (withdrawn && browses) { // a browser would not get it again
            return;
        } else if (withdrawn) {
            receiver().release(List.of(waiting.held), DeliveryOutcome.UNSEEN, Completion.ignored());
        }
        if (withdrawn || write(waiting)) {
            dropUnsent();
            passCredit();
        }
        connection.socket.link.dispatchRoom().onDispatched();
    }

    /** Returns whether the last frame is written. */
    private boolean write(OutgoingMessage message) {
        while (session.takeWindow(this)) {
            if (message.writeFrame(session, message.hasBegun() ? new Transfer().setHandle(handle) : begin(message))) {
                if (presettles) {
                    connection.socket.onConsumedByWriting();
                }
                message.held.onSent(presettles);
                return true;
            }
        }
        return false;
    }

    private Transfer begin(OutgoingMessage message) {
        long number = session.sent.nextNumber();
        deliveryCount++;
        credit--;
        if (!presettles) {
            SentDelivery delivery = new SentDelivery(this, message, number);
            unsettled.add(delivery);
            session.sent.await(delivery);
            if (browses) {
                receiver().countBrowsed(1);
            }
        }
        return new Transfer()
                .setHandle(handle)
                .setDeliveryId((int) number)
                .setDeliveryTag(ByteBuffer.allocate(Long.BYTES).putLong(number).array())
                .setMessageFormat(0)
                .setSettled(presettles);
    }

    @Override
    void dropUnfinished() {
        dropUnsent();
    }

    private void dropUnsent() {
        connection.socket.link.dispatchRoom().park(unsent == null ? 0 : -unsent.sizeBytes);
        unsent = null;
    }

    void forget(SentDelivery delivery) {
        session.sent.remove(delivery);
        if (unsettled.remove(delivery) && browses) {
            receiver().countBrowsed(-1);
        }
    }

    /** Deliveries that the client has settled have failed. It still holds the others (4.4.4.2). */
    static void onRolledBack(List<SentDelivery> retired) {
        Map<ConsumerLink, List<UnsettledMessage>> failed = new LinkedHashMap<>();
        for (SentDelivery each : retired) {
            if (each.settledByClient) {
                each.link.forget(each);
                each.link.returnsPrefetch = true;
                failed.computeIfAbsent(each.link, link -> new ArrayList<>()).add(each.handle);
            } else if (each.link.isOpen()) {
                each.link.session.sent.await(each);
            }
        }
        failed.forEach(
                (link, messages) -> link.receiver().release(messages, DeliveryOutcome.FAILED, Completion.ignored()));
    }

    /**
     * Unsettled messages go back uncounted, whatever the default outcome: most are prefetch, and a client that has failed on one
     * can settle it. Only those that a transaction had accepted are known to be seen. Qpid JMS settles what its application has seen,
     * so the rest is not even flagged.
     */
    @Override
    void onStopped() {
        session.stopWaiting(this);
        dropUnsent();
        List<SentDelivery> all = List.copyOf(unsettled);
        all.forEach(this::forget);
        List<UnsettledMessage> seen = all.stream()
                .filter(each -> each.processed)
                .map(each -> each.handle)
                .toList();
        if (receiver != null && connection.isQpidJms) {
            receiver.close(seen, DeliveryOutcome.RETURNED, Completion.ignored());
        } else if (receiver != null) {
            receiver.closeUnreported(seen, Completion.ignored());
        }
    }

    @Override
    void delete(Completion<Nothing> completion) {
        if (subscription.kind().isDurable() && subscription.kind() != SubscriptionSpec.Kind.QUEUE) {
            connection.calls.unsubscribe(subscription, Completion.of(completion::onDone, failure -> {
                // Others still use it or have deleted it, or the address named it. The link has closed all the same.
                if (!lookedUp
                        && (failure.code() == ErrorCode.IN_USE || failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN)) {
                    completion.onDone(Nothing.NOTHING);
                } else {
                    completion.onFailed(failure);
                }
            }));
        } else {
            super.delete(completion);
        }
    }

    /** The client finds the end by draining. */
    @Override
    public void onBrowsed() {}

    @Override
    public void onClosed(Failure failure) {
        fail(
                failure.code() == ErrorCode.DESTINATION_UNKNOWN
                        ? AmqpErrors.of(AmqpError.RESOURCE_DELETED, failure.text())
                        : AmqpErrors.of(failure));
        if (failure.code() == ErrorCode.MESSAGE_TOO_LARGE && connection.isQpidJms) {
            connection.socket.onFailed(failure); // its browser would end as if it had shown every message
        }
    }
}
