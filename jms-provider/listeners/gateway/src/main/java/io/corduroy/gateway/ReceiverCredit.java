package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.large.BodyDownload;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the broker for a receiver's messages and passes them on, while the client has credit and the socket and the node have room. */
final class ReceiverCredit {
    private static final Logger LOG = LoggerFactory.getLogger(ReceiverCredit.class);

    /** How much of other queue partitions' messages may arrive before those of a rolled-back branch. */
    private static final int MAX_BYTES_BEFORE_LOST = 4 << 20;

    private static final int MAX_PRIMING_MS = 100;

    final ReceiverMemory memory;

    private final GatewayEngine host;
    private final Receiver receiver;
    private final Receiver.Listener listener;
    private final boolean browses;
    private final PrefetchBuffer prefetch;
    private final SettlementTracker settlement;
    private final MessageReleaser returns;
    private final OversizedMessages oversized;
    private final ReceiverDrain drain = new ReceiverDrain();

    /** What arrived while the receiver or its socket was closing. */
    private final LaneRangeSet unsent = new LaneRangeSet();

    private long credit;
    private boolean keepsAhead;
    private long waitingSinceMs;
    private int taken;
    private boolean returnsSurplus;
    private boolean awaitsGapReport;
    private boolean awake;
    private boolean browsed;
    private boolean reportedBrowsed;

    ReceiverCredit(GatewayEngine host, Receiver receiver, MessageReleaser returns, Receiver.Listener listener) {
        this.host = host;
        this.receiver = receiver;
        this.returns = returns;
        this.listener = listener;
        browses = receiver.browses;
        prefetch = receiver.prefetch;
        settlement = receiver.settlement;
        oversized = new OversizedMessages(host, returns, settlement);
        memory = new ReceiverMemory(host, receiver.allowance, prefetch, this::wake);
    }

    void set(long messages) {
        credit = Math.max(0, messages);
        returnsSurplus = false;
        drain.request(null);
        wake();
    }

    void keepAhead(boolean keeps) {
        keepsAhead = keeps;
    }

    void withdraw() {
        if (receiver.competes && !returnsSurplus) {
            returns.suspend();
        }
    }

    /** The connection is closing. The broker would count what it dispatches from now on as delivered. */
    void end() {
        if (!browses && !receiver.isClosed()) {
            returns.suspend();
        }
    }

    void pull() {
        set(1);
        returnsSurplus = !browses;
    }

    void drain(Runnable action) {
        drain.request(action);
        wake();
    }

    void whenPrimed(Runnable action) {
        AtomicBoolean ran = new AtomicBoolean();
        Runnable once = () -> {
            if (!ran.getAndSet(true)) {
                action.run();
            }
        };
        host.schedule(MAX_PRIMING_MS, once);
        host.steps.run(() -> host.engine.drain(
                receiver.id(), host.steps.outside(Completion.<Nothing>ignored().precededBy(once))));
    }

    boolean offer(Delivery delivery) {
        BranchMessages.Arrival arrival = receiver.inBranches.onDelivered(delivery.range());
        if (arrival == BranchMessages.Arrival.COPY) {
            taken++;
        } else if (arrival == BranchMessages.Arrival.VOID) {
            host.onConnectionFailed(
                    Failure.refused(
                            ErrorCode.NOT_LEADER,
                            "a prepared branch of this connection was rolled back elsewhere, so its copies of the messages are void; reconnect"));
        } else if (returnsSurplus && prefetch.size() >= credit && receiver.inBranches.lostCount() == 0) {
            wake();
            return false;
        } else if (!host.socket.isOpen() || host.closing || receiver.isClosed()) {
            unsent.add(delivery.range());
        } else if (!browses && !memory.keeps(delivery, receiver.inBranches.lostCount() > 0)) {
            drain.onChange();
            taken += delivery.readByOffset() ? 1 : 0; // for others, the release frees the place
            returns.add(List.of(delivery.range()), DeliveryOutcome.UNSEEN, Completion.ignored());
        } else {
            waitingSinceMs = prefetch.size() == 0 ? host.gateway.nowMs() : waitingSinceMs;
            drain.onChange();
            prefetch.add(delivery);
        }
        wake();
        return true;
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

    /** Whether the client would take a message, and none is here. */
    boolean awaitsBroker() {
        return credit > 0 && prefetch.size() == 0 && host.socket.isWritable();
    }

    void wake() {
        if (!awake) {
            awake = true;
            host.run(this::pump);
        }
    }

    private void pump() {
        awake = false;
        DestinationName from = receiver.source;
        if (from == null) {
            return;
        } else if (receiver.isClosed() || host.closing) {
            host.engine.demand(receiver.id(), 0, 0);
            return;
        }
        boolean ready = !awaitsGapReport;
        while (ready
                && !receiver.isClosed()
                && credit > 0
                && prefetch.size() > 0
                && host.socket.isWritable()
                && receiver.allowance.room() > 0) {
            ready = !returns.arePending() && (returnFirstIfExpired() || passFirst(from));
        }
        if (receiver.isClosed()) {
            return;
        }
        long room = memory.room();
        boolean asks = demand(room);
        if (room == 0 && credit > 0) {
            receiver.allowance.onStarved();
        }
        settlement.reportOldest();
        boolean exhausted = browsed && prefetch.size() == 0;
        if (exhausted && !reportedBrowsed) {
            reportedBrowsed = true;
            memory.endBrowsing();
            listener.onBrowsed();
        }
        if (drain.isRequested() && credit > 0 && room == 0 && !browses) { // the client may settle only after the drain
            credit = 0;
            withdraw();
        }
        // Credit that follows a drain must not wait for returns: the client's next send would overtake it.
        if (drain.isRequested() && (credit == 0 || exhausted) && !returns.arePending()) {
            credit = 0;
            drain.end().run();
        } else if (!browses && prefetch.size() == 0 && asks && drain.ask()) {
            host.steps.start(
                    Completion.<Nothing>ignored().precededBy(this::onDrainResponse),
                    done -> host.engine.drain(receiver.id(), done));
        }
    }

    /** Passes the credit on to the broker, and returns whether there is any. */
    private boolean demand(long room) {
        int lost = receiver.inBranches.lostCount(); // other messages may come before them
        long wanted = Math.min(room, Math.max(keepsAhead ? credit + 1 : credit, browses ? 1 : 0));
        if (!host.socket.isWritable() || returns.arePending()) {
            wanted = 0;
        } else if (lost > 0 && !memory.awaitsBytes()) {
            wanted = Math.max(wanted, prefetch.size() + lost);
        }
        host.engine.keepRoom(receiver.id(), prefetch.bytes() < MAX_BYTES_BEFORE_LOST ? Math.min(lost, 1) : 0);
        host.engine.demand(receiver.id(), taken, (int)
                Math.min(wanted, host.gateway.context.tuning().maxInTransit()));
        taken = 0;
        return wanted > 0;
    }

    private void onDrainResponse() {
        if (drain.onResponse() && !receiver.isClosed() && !returns.arePending()) {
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
        host.engine.release(receiver.id(), false, List.of(first.range()), Completion.ignored());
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
            if ((browses || first.readByOffset()) && !BodyDownload.isLost(e)) { // it would never get the message
                receiver.onClosedByBroker(Failure.refused(
                        e instanceof OversizedException ? ErrorCode.MESSAGE_TOO_LARGE : ErrorCode.INVALID_ARGUMENT,
                        "the next message of " + from + " cannot be delivered over " + host.gateway.protocol + ": "
                                + e.getMessage()));
                return false;
            }
            onUndeliverable(first, from, e);
        }
        prefetch.removeFirst();
        taken++;
        return true;
    }

    private void onUndeliverable(Delivery delivery, DestinationName from, Exception why) {
        boolean held = !browses && !delivery.readByOffset();
        boolean keeps =
                held && receiver.hasSuccessors && why instanceof OversizedException && !oversized.fails(delivery);
        if (keeps ? oversized.keep(delivery.range()) : !BodyDownload.isLost(why)) {
            LOG.warn(
                    "a message cannot be delivered over {}: destination={} leftToOthers={} reason={}",
                    host.gateway.protocol,
                    Printable.line(from.toString()),
                    keeps,
                    Printable.line(String.valueOf(why.getMessage())));
        }
        if (keeps) {
            host.engine.reportTooLarge(receiver.id(), List.of(delivery.range()));
        } else if (held) {
            host.engine.release(receiver.id(), true, List.of(delivery.range()), Completion.ignored());
        }
    }

    private void pass(InboundMessage message) throws JMSException {
        UnsettledMessage handle = settlement.add(message.delivery());
        credit--;
        try {
            listener.onMessage(message, handle);
            host.socket.dispatchRoom().onDispatched();
        } catch (JMSException | MalformedMessageException e) {
            credit++;
            settlement.forget(handle);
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

    void onBrowsed() {
        browsed = true;
        wake();
    }

    /** Gives up the messages that were not passed on. */
    List<LaneRange> takeUnsent() {
        memory.endBrowsing();
        unsent.addAll(prefetch.remove(each -> true));
        unsent.addAll(oversized.takeAll());
        List<LaneRange> all = unsent.toList();
        unsent.removeAll(all);
        return all;
    }
}
