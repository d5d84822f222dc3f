package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.gateway.UnsettledMessage.Progress;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A consumer or browser. It opens and closes here; {@link ReceiverCredit} passes its messages on, and {@link SettlementTracker} ends them. */
public final class Receiver {

    private static final int HANDLES = 8;

    /** A receiver's events. */
    public interface Listener {
        /**
         * Writes a message to the socket, which uses one credit, and then calls {@link UnsettledMessage#onSent}. A browser's
         * messages need no settlement.
         *
         * @throws JMSException if the protocol cannot carry it. It is then settled as failed, or left to other consumers after an
         *     {@link OversizedException}
         */
        void onMessage(InboundMessage message, UnsettledMessage handle) throws JMSException;

        /** A browser has passed on all its messages. */
        void onBrowsed();

        /** The server has ended the receiver, for example because its queue was deleted, or a browser would miss a message. */
        void onClosed(Failure failure);

        /** What the client does with its copies after a rollback. It never changes. */
        default RollbackRedelivery redelivery() {
            return RollbackRedelivery.BY_CLIENT;
        }

        /** Whether a browser also gets the messages that consumers hold. */
        default boolean browsesHeld() {
            return true;
        }
    }

    final BranchMessages inBranches;
    final RollbackRedelivery redelivery;
    final boolean browses;
    final PrefetchBuffer prefetch;
    final SettlementTracker settlement;
    final DeliveryAllowance allowance;
    final ReceiverCredit credit;

    /** Equal for the receivers that compete with each other. */
    Object sourceKey = this;

    /** Null until the receiver is open. */
    @Nullable
    DestinationName source;

    boolean competes;

    /** Whether its subscription can have another consumer, now or later. */
    boolean hasSuccessors;

    private final GatewayEngine host;
    private final Listener listener;
    private SessionPool.@Nullable Session session;
    private int id;
    private boolean opening = true;
    private boolean closed;

    /** The pattern that it is subscribing to, and the key of the senders that wait for that. */
    private @Nullable TopicPattern gathering;

    private OptionalInt precededSenders = OptionalInt.empty();

    Receiver(GatewayEngine host, boolean browses, Listener listener) {
        this.host = host;
        this.browses = browses;
        this.listener = listener;
        this.redelivery = listener.redelivery();
        this.inBranches = new BranchMessages(redelivery == RollbackRedelivery.BY_CLIENT);
        this.prefetch = new PrefetchBuffer(host, this::wake);
        MessageReleaser returns = new MessageReleaser(host, this, prefetch);
        this.settlement = new SettlementTracker(host, this, returns);
        this.allowance = new DeliveryAllowance(host, this);
        this.credit = new ReceiverCredit(host, this, returns, listener);
        host.addHandles(HANDLES);
    }

    /** Subscribing to a pattern waits for other clients' transactions, so it steps aside. */
    void open(ConsumerTarget requested, Runnable stepAside, Completion<Nothing> completion) {
        BiConsumer<ConsumerTarget, Completion<Nothing>> opener = (target, opened) -> {
            gathering = TopicPattern.of(target.name()).orElse(null);
            if (gathering != null) {
                stepAside.run();
            }
            openResolved(target, opened);
        };
        if (browses) {
            host.names.forBrowser(requested, completion.after(target -> opener.accept(target, completion)));
        } else {
            host.names.openConsumer(requested, opener, completion);
        }
    }

    void onOpeningEnded() {
        opening = false;
        gathering = null;
    }

    /** For a client that sends without waiting for the response: what senders with this key send from now on reaches it. */
    public void precede(int senderKey) {
        precededSenders = OptionalInt.of(senderKey);
    }

    /** Whether a send might miss this subscription by overtaking it. */
    boolean precedes(int senderKey, DestinationName written) {
        return gathering != null
                && precededSenders.equals(OptionalInt.of(senderKey))
                && (!host.names.isPlain(written) || (!written.kind().isQueue() && gathering.matches(written.name())));
    }

    boolean isClosed() {
        return closed;
    }

    /** Whether its close waits for the end of its opening. */
    private boolean closesLate() {
        return closed && opening;
    }

    /** Whether a later call may need its subscription or destination, which only that close frees. */
    boolean blocksSuccessors() {
        return closesLate() && (gathering == null || hasSuccessors);
    }

    private void openResolved(ConsumerTarget target, Completion<Nothing> completion) {
        session = session == null ? host.receivingSessions.take() : session;
        host.receivers.remove(id);
        id = host.nextConsumerId();
        host.receivers.put(id, this);
        hasSuccessors = target.subscription().kind().isShared()
                || target.subscription().kind().isDurable();
        Mode mode = browses
                ? Mode.BROWSE
                : target.exclusive() && target.name().kind().isQueue() ? Mode.EXCLUSIVE : Mode.SHARED;
        competes = !browses && target.subscription().kind().isShared();
        sourceKey = competes ? List.of(target.name(), target.subscription()) : this;
        ConsumerOptions options = new ConsumerOptions(target.streamOptions());
        if (browses) {
            options = (listener.browsesHeld() ? options.withBrowsesHeld() : options).withStrictByteLimit();
        } else {
            options = options.ofGateway(redelivery == RollbackRedelivery.BY_CLIENT);
        }
        GatewayTuning tuning = host.gateway.context.tuning();
        host.engine.openConsumer(
                new ConsumerSpec(
                        id,
                        session.id(),
                        target.name(),
                        target.subscription(),
                        target.selector(),
                        mode,
                        tuning.maxInTransit(),
                        browses && !closed && !host.ended ? credit.memory.beginBrowsing() : tuning.maxInTransitBytes(),
                        options.map()),
                completion.after(open -> {
                    source = target.name();
                    completion.onDone(open);
                    wake();
                }));
    }

    // Credit

    /** Sets how many more messages the client takes, and cancels a drain. */
    public void credit(long messages) {
        credit.set(messages);
    }

    /**
     * Whether one message beyond the credit waits here, so that further credit need not wait for the broker. Only for a client that
     * has chosen to buffer messages. It takes effect with the next {@link #credit}.
     */
    public void keepAhead(boolean keeps) {
        credit.keepAhead(keeps);
    }

    /** The client has given up credit, so messages that would wait here are left to its competitors. */
    public void withdraw() {
        credit.withdraw();
    }

    /** Asks for one message. One that arrives when nobody waits goes back to the broker. */
    public void pull() {
        credit.pull();
    }

    /** Passes on the messages that are available, within the credit. Then sets the credit to 0 and runs the action. */
    public void drain(Runnable action) {
        credit.drain(action);
    }

    /** Runs an action once the first available messages are passed on, or after a short wait. */
    public void whenPrimed(Runnable action) {
        credit.whenPrimed(action);
    }

    /**
     * For a client that would never acknowledge if dispatch stopped at its share of the memory.
     *
     * @param batch how many messages it may collect first
     * @param prompted whether it acknowledges when another message arrives after a pause
     */
    public void expectLateAcknowledgments(int batch, boolean prompted) {
        allowance.expectLateAcknowledgments(batch, prompted);
    }

    void wake() {
        credit.wake();
    }

    // Settlement

    /** Settles messages of this receiver, and completes when that is durable. Skips those that are settled or in a transaction. */
    public void settle(List<UnsettledMessage> messages, DeliveryOutcome outcome, Completion<Nothing> completion) {
        settlement.settle(messages, outcome, completion);
    }

    /** Like {@link #settle} for messages that may come back here. Later messages wait for them, unless they have a redelivery delay. */
    public void release(List<UnsettledMessage> messages, DeliveryOutcome outcome, Completion<Nothing> completion) {
        settlement.release(messages, outcome, completion);
    }

    /** The client finds a message expired. If its clock is ahead, returning the message at once would bring it back. */
    public void expire(UnsettledMessage message) {
        settlement.expire(message);
    }

    /** Counts messages that the application has decided on. After only a few, a lost connection makes no dead letter. */
    public void countHandled(int messages) {
        settlement.countHandled(messages);
    }

    /** Counts a browser's messages that the adapter tracks, or releases them if negative. */
    public void countBrowsed(int messages) {
        settlement.countKept(messages);
    }

    int id() {
        return id;
    }

    /** Those that the client holds, and those that are not written yet. */
    Stream<Delivery> deliveries() {
        return Stream.concat(settlement.deliveries(), prefetch.stream());
    }

    void afterSettlement() {
        if (closed && settlement.isEmpty()) {
            host.steps.run(this::closesLate, () -> {
                if (host.receivers.remove(id) != null) {
                    host.receivingSessions.give(Objects.requireNonNull(session));
                }
            });
        }
        wake();
    }

    // Closing

    /**
     * Closes the receiver. Messages in a transaction stay there, and those that are consumed by writing wait for the socket.
     *
     * @param seen these get the outcome; all others go back unseen
     */
    public void close(List<UnsettledMessage> seen, DeliveryOutcome outcome, Completion<Nothing> completion) {
        close(seen, outcome, false, completion);
    }

    /**
     * Closes the receiver of a client that has not said what its application has seen. All that it may have got comes back flagged
     * as redelivered.
     *
     * @param seen only these count as delivered
     */
    public void closeUnreported(List<UnsettledMessage> seen, Completion<Nothing> completion) {
        close(seen, DeliveryOutcome.RETURNED, true, completion);
    }

    private void close(
            List<UnsettledMessage> seen,
            DeliveryOutcome outcome,
            boolean flagsWritten,
            Completion<Nothing> completion) {
        if (closed) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        closed = true;
        allowance.repay();
        host.addHandles(-HANDLES);
        List<LaneRange> settled = settlement.take(seen.stream()
                .filter(each -> !each.counted || outcome != DeliveryOutcome.RETURNED)
                .toList());
        LaneRangeSet unseen = new LaneRangeSet();
        List<LaneRange> written = settlement.take(
                settlement.select(each -> each.progress == Progress.QUEUED || each.progress == Progress.WRITTEN));
        unseen.addAll(written);
        unseen.addAll(settlement.take(settlement.select(each -> each.progress == Progress.UNWRITTEN)));
        unseen.addAll(credit.takeUnsent());
        if (flagsWritten && !written.isEmpty()) {
            host.steps.<Nothing>await(
                    this::closesLate, Completion.ignored(), (done, stepAside) -> host.engine.flag(id, written, done));
        }
        host.steps.await(this::closesLate, completion, (done, stepAside) -> {
            unseen.addAll(credit.takeUnsent());
            host.engine.closeConsumer(
                    id, browses ? List.of() : unseen.toList(), settled.isEmpty() ? done : Completion.ignored());
            if (!settled.isEmpty()) {
                outcome.submit(host.engine, id, settled, done);
            }
        });
        afterSettlement();
    }

    /** Closes it at the server's wish. Only messages that the client has worked on in a transaction count as delivered. */
    void dismiss() {
        closeUnreported(settlement.select(each -> each.seen), Completion.ignored());
    }

    void onClosedByBroker(Failure failure) {
        if (!closed) {
            close(settlement.select(each -> true), DeliveryOutcome.RETURNED, Completion.ignored());
            listener.onClosed(failure);
        }
    }

    /** The connection is about to end. The broker would count what is still here as delivered. */
    void returnUnwritten(Completion<Nothing> completion) {
        LaneRangeSet unseen = new LaneRangeSet();
        unseen.addAll(settlement.take(settlement.select(
                each -> each.progress == Progress.UNWRITTEN || each.progress == Progress.QUEUED_TO_CONSUME)));
        unseen.addAll(credit.takeUnsent());
        if (!browses && !unseen.isEmpty()) {
            host.engine.release(id, false, unseen.toList(), completion);
        } else {
            completion.onDone(Nothing.NOTHING);
        }
    }

    /** The connection has ended. */
    void discard() {
        closed = true;
        allowance.repay();
        settlement.select(each -> true).forEach(settlement::forget);
    }
}
