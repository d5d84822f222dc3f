package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.large.BodyDownload;
import io.corduroy.gateway.Unsettled.State;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import io.corduroy.protocol.Origin;
import io.corduroy.protocol.Times;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A consumer or browser. It passes messages on while the client has credit and the socket has room. */
public final class Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);
    private static final int MAX_IN_TRANSIT = 1_024;
    private static final int MAX_IN_TRANSIT_BYTES = 1 << 20;

    /** How much of other queue partitions' messages may arrive before those of a rolled-back branch. */
    private static final int MAX_BYTES_BEFORE_LOST = 4 * MAX_IN_TRANSIT_BYTES;

    private static final int MAX_PRIMING_MS = 100;
    private static final int HANDLES = 8;

    /**
     * A client that settles some messages, but fewer than this, and then vanishes is likely a script that has exited without
     * reading the next. If that message did kill it, it comes first for the next consumer, and is blamed then.
     */
    private static final int SHORT_RUN_COUNT = 200;

    /** A client that stays so long without a message is a worker. Its run begins anew, or workers could pass a killer around. */
    private static final int IDLE_MS = 1_000;

    /** A receiver's events. */
    public interface Listener {
        /**
         * Writes a message to the socket, which uses one credit. A browser's messages need no settlement.
         *
         * @throws JMSException if the protocol cannot carry it. It is then settled as failed, or left to other consumers after an
         *     {@link OversizedException}
         */
        void onMessage(InboundMessage message, Unsettled handle) throws JMSException;

        /** A browser has passed on all its messages. */
        void onBrowsed();

        /** The broker has ended the receiver, for example because its queue was deleted. */
        void onClosed(Failure failure);
    }

    final BranchMessages inBranches = new BranchMessages();

    private final Returns returns;
    private final Drain drain = new Drain();
    private final GatewayEngine host;
    private final boolean browses;
    private final Listener listener;
    private final Prefetch prefetch;
    private final OversizedMessages oversized;
    private final Set<Unsettled> unsettled = new LinkedHashSet<>();

    /** What arrived while the socket was closing. */
    private final LaneRangeSet unsent = new LaneRangeSet();

    private SessionPool.@Nullable Session session;

    /** Null until the receiver is open. */
    private @Nullable DestinationName source;

    private int id;
    private long credit;
    private long waitingSinceMs;
    private long handledCount;
    private long lastHandledMs;
    private int taken;
    private boolean opening = true;
    private boolean returnsSurplus;
    private boolean competes;

    /** Whether its subscription can have another consumer, now or later. */
    private boolean hasSuccessors;

    private boolean awaitsGapReport;
    private boolean awake;
    private boolean closed;
    private boolean browsed;
    private boolean reportedBrowsed;
    private @Nullable Unsettled reported;
    /** The pattern that it is subscribing to, and the key of the senders that wait for that. */
    private @Nullable TopicPattern gathering;

    private OptionalInt precededSenders = OptionalInt.empty();

    Receiver(GatewayEngine host, boolean browses, Listener listener) {
        this.host = host;
        this.browses = browses;
        this.listener = listener;
        this.prefetch = new Prefetch(host, this::wake);
        this.returns = new Returns(host, this, prefetch);
        this.oversized = new OversizedMessages(host, returns);
        host.addHandles(HANDLES);
    }

    /** Subscribing to a pattern waits for other clients' transactions, so it steps aside. */
    void open(ConsumerTarget requested, Runnable stepAside, Completion<Nothing> completion) {
        BiConsumer<ConsumerTarget, Completion<Nothing>> opener = (target, opened) -> {
            gathering = TopicPattern.of(target.name()).orElse(null);
            if (gathering != null) {
                stepAside.run();
            }
            SelectorCheck.run(host.names, target, opened, () -> openResolved(target, opened));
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
        ConsumerOptions options = new ConsumerOptions(target.streamOptions());
        host.engine.openConsumer(
                new ConsumerSpec(
                        id,
                        session.id(),
                        target.name(),
                        target.subscription(),
                        target.selector(),
                        mode,
                        MAX_IN_TRANSIT,
                        MAX_IN_TRANSIT_BYTES,
                        (browses ? options.withBrowsesHeld() : options.withKeepsCopies()).map()),
                completion.after(open -> {
                    source = target.name();
                    completion.onDone(open);
                    wake();
                }));
    }

    // Flow control

    /** Sets how many more messages the client takes, and cancels a drain. */
    public void credit(long messages) {
        credit = Math.max(0, messages);
        returnsSurplus = false;
        drain.request(null);
        wake();
    }

    /** The client has given up credit, so messages that would wait here are left to its competitors. */
    public void withdraw() {
        if (competes && !returnsSurplus) {
            returns.suspend();
        }
    }

    /** Asks for one message. One that arrives when nobody waits goes back to the broker. */
    public void pull() {
        credit(1);
        returnsSurplus = !browses;
    }

    /** Passes on the messages that are available, within the credit. Then sets the credit to 0 and runs the action. */
    public void drain(Runnable action) {
        drain.request(action);
        wake();
    }

    /** Runs an action once the first available messages are passed on, or after a short wait. */
    public void whenPrimed(Runnable action) {
        AtomicBoolean ran = new AtomicBoolean();
        Runnable once = () -> {
            if (!ran.getAndSet(true)) {
                action.run();
            }
        };
        host.schedule(MAX_PRIMING_MS, once);
        host.steps.run(() -> host.engine.drain(
                id, host.steps.outside(Completion.<Nothing>ignored().precededBy(once))));
    }

    boolean offer(Delivery delivery) {
        BranchMessages.Arrival arrival = inBranches.onDelivered(delivery.range());
        if (arrival == BranchMessages.Arrival.COPY) {
            taken++;
        } else if (arrival == BranchMessages.Arrival.VOID) {
            host.onConnectionFailed(
                    Failure.refused(
                            ErrorCode.NOT_LEADER,
                            "a prepared branch of this connection was rolled back elsewhere, so its copies of the messages are void; reconnect"));
        } else if (returnsSurplus && prefetch.size() >= credit && inBranches.lostCount() == 0) {
            wake();
            return false;
        } else if (host.socket.isOpen() || closed) {
            waitingSinceMs = prefetch.size() == 0 ? host.gateway.nowMs() : waitingSinceMs;
            drain.onChange();
            prefetch.add(delivery);
        } else {
            unsent.add(delivery.range());
        }
        wake();
        return true;
    }

    long bufferedBytes() {
        return prefetch.bytes();
    }

    List<LaneRange> recall(Predicate<Delivery> which) {
        drain.onChange();
        wake();
        return prefetch.remove(which);
    }

    /** The client learns of a gap before it gets the messages behind it. */
    void awaitGapReport(boolean awaits) {
        awaitsGapReport = awaits;
        wake();
    }

    void wake() {
        if (!awake) {
            awake = true;
            host.run(this::pump);
        }
    }

    private void pump() {
        awake = false;
        DestinationName from = source;
        if (from == null) {
            return;
        } else if (closed || host.closing) {
            host.engine.demand(id, 0, 0);
            return;
        }
        boolean ready = !awaitsGapReport;
        while (ready && !closed && credit > 0 && prefetch.size() > 0 && host.socket.isWritable()) {
            ready = !returns.arePending() && (returnFirstIfExpired() || passFirst(from));
        }
        int lost = inBranches.lostCount(); // other messages may come before them
        long wanted = host.socket.isWritable() && !returns.arePending()
                ? Math.max(credit, browses ? 1 : lost > 0 ? prefetch.size() + lost : 0)
                : 0;
        int most = host.gateway.context.buffers().isOutputScarce() ? 1 : MAX_IN_TRANSIT;
        host.engine.keepRoom(id, prefetch.bytes() < MAX_BYTES_BEFORE_LOST ? Math.min(lost, 1) : 0);
        host.engine.demand(id, taken, (int) Math.min(wanted, most));
        taken = 0;
        reportOldest();
        boolean exhausted = browsed && prefetch.size() == 0;
        if (exhausted && !reportedBrowsed) {
            reportedBrowsed = true;
            listener.onBrowsed();
        }
        // Credit that follows a drain must not wait for returns: the client's next send would overtake it.
        if (drain.isRequested() && (credit == 0 || exhausted) && !returns.arePending()) {
            credit = 0;
            drain.end().run();
        } else if (!browses && prefetch.size() == 0 && wanted > 0 && drain.ask()) {
            host.steps.start(
                    Completion.<Nothing>ignored().precededBy(this::onDrainResponse),
                    done -> host.engine.drain(id, done));
        }
    }

    private void onDrainResponse() {
        if (drain.onResponse() && !closed && !returns.arePending()) {
            credit = 0;
            withdraw();
        }
        wake();
    }

    /** Only one that has expired while it waited here: the leader's clock may be behind, and would send any other again. */
    private boolean returnFirstIfExpired() {
        Delivery first = prefetch.first();
        if (browses
                || first.readByOffset()
                || first.expirationMs() <= waitingSinceMs
                || first.expirationMs() > host.gateway.nowMs()) {
            return false;
        }
        prefetch.removeFirst();
        host.engine.release(id, false, List.of(first.range()), Completion.ignored());
        return true;
    }

    /** Returns false if the message has to wait. */
    private boolean passFirst(DestinationName from) {
        Delivery first = prefetch.first();
        try {
            EncodedMessage head = EncodedMessage.of(first.message());
            ByteBuffer body = prefetch.bodyOfFirst(head);
            if (body == null) {
                return false;
            }
            pass(new InboundMessage(first, head, body, destinationOf(first, from)));
        } catch (JMSException | IOException | MalformedMessageException e) {
            onUndeliverable(first, from, e);
        }
        prefetch.removeFirst();
        taken++;
        return true;
    }

    private void onUndeliverable(Delivery delivery, DestinationName from, Exception why) {
        boolean held = !browses && !delivery.readByOffset();
        boolean keeps = held && hasSuccessors && why instanceof OversizedException;
        if (keeps ? oversized.keep(delivery.range()) : !BodyDownload.isLost(why)) {
            LOG.warn(
                    "a message cannot be delivered over {}: destination={} leftToOthers={} reason={}",
                    host.gateway.protocol,
                    Printable.line(from.toString()),
                    keeps,
                    Printable.line(String.valueOf(why.getMessage())));
        }
        if (held && !keeps) {
            host.engine.release(id, true, List.of(delivery.range()), Completion.ignored());
        }
    }

    private void pass(InboundMessage message) throws JMSException {
        if (unsettled.isEmpty() && host.gateway.nowMs() - lastHandledMs > IDLE_MS) {
            handledCount = 0;
        }
        Unsettled handle = new Unsettled(this, message.delivery());
        if (browses) {
            handle.state = State.SETTLED;
        } else {
            unsettled.add(handle);
            host.addHandles(1);
        }
        credit--;
        try {
            listener.onMessage(message, handle);
        } catch (JMSException | MalformedMessageException e) {
            credit++;
            forget(handle);
            throw e;
        }
    }

    private static DestinationName destinationOf(Delivery delivery, DestinationName from) {
        String topic = delivery.origin().reason().equals(Origin.WILDCARD)
                ? delivery.origin().destination()
                : "";
        return topic.isEmpty() || from.kind().isQueue()
                ? from
                : new DestinationName(DestinationName.Kind.TOPIC, topic.substring("topic://".length()));
    }

    /** Counts messages that the application has decided on. After only a few, a lost connection makes no dead letter. */
    public void countHandled(int messages) {
        handledCount += messages;
        lastHandledMs = host.gateway.nowMs();
    }

    /** If the client crashes, the broker blames this message and not the rest of the prefetch. */
    private void reportOldest() {
        Unsettled oldest = unsettled.isEmpty() ? null : unsettled.iterator().next();
        if (oldest != null
                && (handledCount == 0 || handledCount >= SHORT_RUN_COUNT)
                && oldest != reported
                && oldest.delivery.deliveryCount() > 1
                && host.engine.processing(oldest.delivery)) {
            reported = oldest;
        }
    }

    void onBrowsed() {
        browsed = true;
        wake();
    }

    // Settlement

    /** Settles messages of this receiver, and completes when that is durable. Skips those that are settled or in a transaction. */
    public void settle(List<Unsettled> messages, Outcome outcome, Completion<Nothing> completion) {
        List<LaneRange> ranges = take(messages);
        if (ranges.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
        } else if (outcome == Outcome.ACCEPTED && !completion.isAwaited()) {
            host.steps.run(() -> outcome.submit(host.engine, id, ranges, completion));
        } else {
            host.steps.start(completion, done -> outcome.submit(host.engine, id, ranges, done));
        }
        afterSettlement();
    }

    /** Like {@link #settle} for messages that may come back here. Later ones wait for those that do so at once. */
    public void release(List<Unsettled> messages, Outcome outcome, Completion<Nothing> completion) {
        List<Unsettled> held =
                messages.stream().filter(each -> each.state == State.HELD).toList();
        if (closed || held.isEmpty()) {
            settle(messages, outcome, completion);
        } else {
            returns.add(Unsettled.rangesOf(held), outcome, completion);
            take(messages);
        }
    }

    /** The client finds a message expired. If its clock is ahead, returning the message at once would bring it back. */
    public void expire(Unsettled message) {
        long leftMs = Times.until(host.gateway.nowMs(), message.delivery.expirationMs() + 1);
        Runnable release = () -> settle(
                List.of(message),
                message.delivery.readByOffset() ? Outcome.ACCEPTED : Outcome.UNSEEN,
                Completion.ignored());
        if (leftMs > 0 && message.state == State.HELD && message.expiry == null) {
            message.expiry = host.schedule(leftMs, release);
            message.onSettled.run();
        } else {
            release.run();
        }
    }

    private List<LaneRange> take(List<Unsettled> messages) {
        LaneRangeSet ranges = new LaneRangeSet();
        for (Unsettled message : messages) {
            if (message.state == State.HELD) {
                ranges.add(message.delivery.range());
            }
            if (message.state != State.ENLISTED) {
                forget(message);
            }
        }
        return ranges.toList();
    }

    private void forget(Unsettled message) {
        inBranches.forget(message);
        if (message.expiry != null) {
            message.expiry.cancel();
        }
        message.state = State.SETTLED;
        message.onSettled.run();
        host.addHandles(unsettled.remove(message) ? -1 : 0);
    }

    int id() {
        return id;
    }

    /** Those that the client holds, and those that are not written yet. */
    Stream<Delivery> deliveries() {
        return Stream.concat(unsettled.stream().map(each -> each.delivery), prefetch.stream());
    }

    boolean holdsAny(Predicate<Delivery> which) {
        return unsettled.stream().anyMatch(each -> which.test(each.delivery));
    }

    void onCommitted(List<Unsettled> messages) {
        inBranches.onCommitted(messages);
        messages.forEach(this::forget);
        afterSettlement();
    }

    /** The client holds the messages again; the engine holds only those in the ranges. */
    void onRolledBack(List<Unsettled> messages, List<LaneRange> stillHeld) {
        inBranches.onRolledBack(messages, stillHeld);
        if (closed) {
            settle(messages, Outcome.RETURNED, Completion.ignored());
        } else if (inBranches.lostCount() > 0) { // the client redelivers them by itself, so they should be back first
            wake();
            host.steps.<Nothing>await(Completion.ignored(), done -> host.engine.drain(id, done));
        }
    }

    private void afterSettlement() {
        if (closed && unsettled.isEmpty()) {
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
     * Closes the receiver. Messages in a transaction stay there.
     *
     * @param seen these get the outcome; all others go back unseen
     */
    public void close(List<Unsettled> seen, Outcome outcome, Completion<Nothing> completion) {
        if (closed) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        closed = true;
        host.addHandles(-HANDLES);
        List<LaneRange> settled = take(seen.stream()
                .filter(each -> !each.counted || outcome != Outcome.RETURNED)
                .toList());
        LaneRangeSet unseen = new LaneRangeSet();
        unseen.addAll(take(List.copyOf(unsettled)));
        unseen.addAll(oversized.takeAll());
        unseen.addAll(unsent.toList());
        host.steps.await(this::closesLate, completion, (done, stepAside) -> {
            unseen.addAll(prefetch.remove(each -> true));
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
        close(unsettled.stream().filter(each -> each.seen).toList(), Outcome.RETURNED, Completion.ignored());
    }

    void onClosedByBroker(Failure failure) {
        if (!closed) {
            close(List.copyOf(unsettled), Outcome.RETURNED, Completion.ignored());
            listener.onClosed(failure);
        }
    }

    /** The connection is about to end. The broker would count what is still here as delivered. */
    void returnUnwritten() {
        unsent.addAll(prefetch.remove(each -> true));
        unsent.addAll(oversized.takeAll());
        if (!closed && !browses && !unsent.isEmpty()) {
            host.engine.release(id, false, unsent.toList(), Completion.ignored());
        }
    }

    /** The connection has ended. */
    void discard() {
        closed = true;
        prefetch.remove(each -> true);
        oversized.takeAll();
        List.copyOf(unsettled).forEach(this::forget);
    }
}
