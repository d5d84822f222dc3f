package io.corduroy.openwire;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.Receiver;
import io.corduroy.gateway.UnsettledMessage;
import io.corduroy.openwire.message.OpenWireDestinationConverter;
import io.corduroy.openwire.message.OpenWireMessageConverter;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.Negotiation;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.transport.loop.Cancellable;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Translates one consumer's prefetch, pulls and acknowledgments. A rollback releases nothing: the client redelivers by itself. */
final class OpenWireConsumer implements Receiver.Listener {
    /** In place of the last delivered sequence, if the server ends the connection. No client sends this value. */
    static final long UNREPORTED = Long.MIN_VALUE;

    private final Id.ConsumerId id;
    private final WireDestination destination;
    private final boolean browses;
    private final OpenWireReplyWriter replies;
    private final AdvisoryWriter announcements;
    private final DispatchTracker<UnsettledMessage> dispatches;
    private final LongSupplier sequences;
    private final SeenGroups groups;
    private @Nullable Receiver receiver;
    private @Nullable Cancellable pullTimeout;
    private int prefetch;
    private boolean pulling;

    /** A dispatch waits until its reply destination is announced. */
    private boolean holding;

    /** The latest pull's timeout, when it began, and the sequence of the dispatch that ended it. */
    private long pullTimeoutMs;

    private long pulledNs;
    private long pulled = -1;

    OpenWireConsumer(
            Command.ConsumerInfo info,
            OpenWireReplyWriter replies,
            AdvisoryWriter announcements,
            boolean settles,
            LongSupplier sequences,
            SeenGroups groups) {
        this.groups = groups;
        this.replies = replies;
        this.announcements = announcements;
        this.sequences = sequences;
        dispatches = new DispatchTracker<>(settles);
        id = info.consumerId();
        destination = info.destination();
        browses = info.browser();
        prefetch = info.prefetchSize();
    }

    void attach(Receiver opened) {
        receiver = opened;
        setPrefetch(prefetch);
    }

    boolean settles() {
        return dispatches.settles;
    }

    private Receiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    /** With a prefetch, {@code receiveNoWait} finds only what has arrived. */
    void whenPrimed(Runnable action) {
        if (prefetch > 0 && !browses && dispatches.settles) {
            replies.link().loop().atEndOfTurn(() -> receiver().whenPrimed(action));
        } else {
            action.run();
        }
    }

    void setPrefetch(int messages) {
        prefetch = messages;
        if (messages > 0 || !pulling) {
            cancelPull();
            grantCredit();
        }
    }

    /** An empty dispatch ends a fruitless pull, but would end a browser too. */
    void pull(long timeoutMs) {
        if (prefetch > 0 || holding) {
            return;
        }
        cancelPull();
        pulling = true;
        pullTimeoutMs = timeoutMs;
        pulledNs = replies.link().loop().nowNs();

        receiver().pull();
        if (timeoutMs != 0 && !browses) {
            pullTimeout = replies.link()
                    .loop()
                    .schedule(Math.max(0, timeoutMs), () -> receiver().drain(this::endPull));
        }
    }

    private void endPull() {
        if (pulling) {
            pulling = false;
            onBrowsed();
        }
    }

    void cancelPull() {
        pulling = false;
        if (pullTimeout != null) {
            pullTimeout.cancel();
            pullTimeout = null;
        }
    }

    @Override
    public void onMessage(InboundMessage inbound, UnsettledMessage handle) throws JMSException {
        long sequence = sequences.getAsLong();
        WireMessage message = OpenWireMessageConverter.toWire(
                inbound,
                OpenWireDestinationConverter.toWire(inbound.destination()),
                sequence,
                replies.negotiation().version());
        replies.requireFits(new Command.MessageDispatch(id, message.destination(), message, true)); // its largest form
        dispatches.add(message.messageId(), message.priority(), message.expirationMs(), handle);
        handle.whenSettled(() -> dispatches.onSettled(sequence));
        pulled = pulling ? sequence : -1;
        cancelPull();
        Command dispatch = new Command.MessageDispatch(
                id, message.destination(), message, dispatches.settles && groups.isFirst(message));
        WireDestination replyTo = message.replyTo();
        if (replyTo != null && browses) {
            announcements.announce(replyTo);
        } else if (replyTo != null) {
            holding = announcements.announceToAll(replyTo, () -> release(dispatch, handle));
        }
        if (holding) {
            receiver().credit(0);
        } else {
            write(dispatch, handle);
        }
    }

    private void write(Command dispatch, UnsettledMessage handle) {
        replies.send(dispatch);
        handle.onSent(!dispatches.settles);
    }

    private void release(Command dispatch, UnsettledMessage handle) {
        holding = false;
        write(dispatch, handle);
        replies.link().dispatchRoom().onDispatched();
        grantCredit();
    }

    private void grantCredit() {
        receiver().credit(holding || prefetch == 0 ? 0 : prefetch - dispatches.buffered());
    }

    /** Returns false, without a response, if the acknowledgment does not match the dispatches. */
    boolean acknowledge(Command.MessageAck sent, @Nullable GatewayTransaction transaction, long nowMs) {
        Command.MessageAck ack = isOldExpiry(sent, nowMs) ? sent.as(Command.MessageAck.Kind.EXPIRED) : sent;
        Optional<DispatchTracker.Meaning<UnsettledMessage>> meant = dispatches.acknowledge(ack, nowMs);
        meant.ifPresent(meaning -> {
            settle(meaning.named(), ack, transaction);
            if (!meaning.again().isEmpty()) {
                receiver().settle(meaning.again(), DeliveryOutcome.RETURNED, Completion.ignored());
            }
        });
        if (prefetch > 0) {
            grantCredit();
        }
        return meant.isPresent();
    }

    /** Clients of 5.9 report an expired message as delivered, and forget it. */
    private boolean isOldExpiry(Command.MessageAck ack, long nowMs) {
        return replies.negotiation().version() == Negotiation.MIN_VERSION
                && ack.isLoneDelivery()
                && dispatches.hasExpired(Objects.requireNonNull(ack.lastMessageId()), nowMs);
    }

    /** The client has kept a duplicate from the application. If that had ended a pull, the client waits on without a new one. */
    void onSuppressed(Id.@Nullable MessageId duplicate) {
        if (duplicate != null && duplicate.brokerSequenceId() == pulled && !pulling) {
            pulled = -1;
            long leftMs = pullTimeoutMs
                    - TimeUnit.NANOSECONDS.toMillis(replies.link().loop().nowNs() - pulledNs);
            pull(pullTimeoutMs == 0 ? 0 : leftMs > 0 ? leftMs : -1);
        }
    }

    private void settle(
            List<UnsettledMessage> messages, Command.MessageAck ack, @Nullable GatewayTransaction transaction) {
        if (transaction != null) {
            messages.forEach(transaction::accept);
            replies.succeed(ack);
        } else if (ack.kind() == Command.MessageAck.Kind.EXPIRED) {
            messages.forEach(receiver()::expire);
            replies.succeed(ack);
        } else {
            receiver()
                    .settle(
                            messages,
                            ack.kind() == Command.MessageAck.Kind.POISON
                                    ? DeliveryOutcome.DEAD
                                    : DeliveryOutcome.ACCEPTED,
                            replies.ifAwaited(ack));
        }
    }

    void close(long lastDelivered) {
        groups.clear();
        cancelPull();
        if (lastDelivered == UNREPORTED) {
            receiver().closeUnreported(dispatches.seen(-1), Completion.ignored());
        } else {
            receiver().close(dispatches.seen(lastDelivered), DeliveryOutcome.RETURNED, Completion.ignored());
        }
    }

    @Override
    public void onBrowsed() {
        replies.send(new Command.MessageDispatch(id, destination, null, false));
    }

    @Override
    public void onClosed(Failure failure) {
        cancelPull();
        if (!browses) {
            replies.send(new Command.ConsumerControl(0, false, id, destination, true, 0));
        }
        replies.raise(JmsExceptions.of(failure));
        if (browses) { // the client's enumeration waits for this, even if its consumer is closed
            onBrowsed();
        }
    }
}
