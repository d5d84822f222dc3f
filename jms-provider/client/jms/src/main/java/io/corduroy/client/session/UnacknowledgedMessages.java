package io.corduroy.client.session;

import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.receive.DeliveryGate;
import io.corduroy.client.receive.ReceiveDeadline;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The messages that a session's application has seen and not acknowledged. Acknowledges them according to the session
 * mode, or releases them.
 */
final class UnacknowledgedMessages {

    private static final Log LOG = Log.of(UnacknowledgedMessages.class);

    /** What the next message waits for after an automatic acknowledgment. Chosen once per consumer. */
    enum Wait {
        NOTHING,
        /** So that an exit of the process repeats only the last message (Jakarta Messaging 3.1, 6.2.11). */
        TRANSMISSION,
        CONFIRMATION
    }

    private final ConnectionCore core;
    private final SessionDeliveries deliveries;
    private final DeliveryGate gate;
    private final int sessionId;
    private final int ownMode;
    private final boolean ackSync;
    private final boolean clientAckSync;
    private volatile boolean inBranch;

    /** The connection's count of returned sends when this session last acknowledged behind them. */
    private volatile long followedSends;

    /** The message in a listener that acknowledges by returning. Guarded by the gate's lock. */
    private @Nullable Delivery listened;

    /** The thread of that listener, if the acknowledgment is sent at once. Only that thread may find itself here. */
    private @Nullable Thread acknowledging;

    private final Map<Integer, LaneRangeSet> seen = new LinkedHashMap<>(); // guarded by the gate's lock

    /** The partitions that {@link #seen} messages came from. Guarded by the gate's lock. */
    private final BitSet seenPartitions = new BitSet();

    /** The one message in {@link #seen}, if acknowledging it need not wait. Guarded by the gate's lock. */
    private @Nullable Sole sole;

    private record Sole(CorduroyConsumer consumer, Delivery delivery) {}

    UnacknowledgedMessages(
            ConnectionCore core,
            SessionDeliveries deliveries,
            DeliveryGate gate,
            int sessionId,
            int mode,
            ClientOptions options) {
        this.core = core;
        this.deliveries = deliveries;
        this.gate = gate;
        this.sessionId = sessionId;
        this.ownMode = mode;
        this.ackSync = options.ackSync();
        this.clientAckSync = options.clientAckSync();
    }

    /** Sets whether later receives belong to a managed transaction, such as an XA branch. */
    void setInBranch(boolean newInBranch) {
        inBranch = newInBranch;
    }

    int mode() {
        return inBranch ? Session.SESSION_TRANSACTED : ownMode;
    }

    boolean isAutomatic() {
        int now = mode();
        return now == Session.AUTO_ACKNOWLEDGE || now == Session.DUPS_OK_ACKNOWLEDGE;
    }

    /** Whether an exception in a listener returns unacknowledged messages. In individual mode it does, as in Classic and Artemis. */
    boolean recoversAfterFailure() {
        return isAutomatic() || SessionModes.isIndividual(mode());
    }

    // Remembering

    void remember(int consumerId, Delivery delivery) {
        synchronized (gate.lock) {
            seen.computeIfAbsent(consumerId, id -> new LaneRangeSet()).add(delivery.lane(), delivery.sequence());
            seenPartitions.set(delivery.partition());
            sole = null;
        }
    }

    /** With the gate's lock held. */
    void remember(CorduroyConsumer consumer, Delivery delivery) {
        boolean isSole = !clientAckSync && seen.isEmpty() && !delivery.readByOffset();
        remember(consumer.id(), delivery);
        sole = isSole ? new Sole(consumer, delivery) : null;
    }

    /** Remembers a message until {@link #onListened}. With the gate's lock held. */
    void rememberWhileListening(Delivery delivery) {
        listened = delivery;
        if (ownMode == Session.AUTO_ACKNOWLEDGE && !delivery.readByOffset()) {
            acknowledging = Thread.currentThread();
        }
    }

    /** Whether the caller is a listener of this session whose return sends an acknowledgment. */
    boolean acknowledgesOnReturn() {
        return acknowledging == Thread.currentThread();
    }

    /** Returns false if the listener has released its message. */
    private boolean forgetListened() {
        synchronized (gate.lock) {
            boolean remembered = listened != null;
            listened = null;
            return remembered;
        }
    }

    /** Returns false if it was not remembered any more. */
    boolean forget(int consumerId, Delivery delivery) {
        synchronized (gate.lock) {
            LaneRangeSet ranges = seen.get(consumerId);
            if (ranges == null || !ranges.contains(delivery.lane(), delivery.sequence())) {
                return false;
            }
            ranges.remove(delivery.range());
            if (ranges.isEmpty()) {
                seen.remove(consumerId);
            }
            return true;
        }
    }

    /** Removes and returns all messages, by consumer. */
    Map<Integer, List<LaneRange>> takeAll() {
        synchronized (gate.lock) {
            if (listened != null) {
                remember(listened.consumerId(), listened);
                listened = null;
            }
            Map<Integer, List<LaneRange>> taken = new LinkedHashMap<>();
            seen.forEach((consumerId, ranges) -> taken.put(consumerId, ranges.toList()));
            seen.clear();
            seenPartitions.clear();
            sole = null;
            return taken;
        }
    }

    // Acknowledging

    /** @param durable whether unacknowledged messages outlive the connection */
    Wait waitFor(boolean durable) {
        if (ownMode == Session.DUPS_OK_ACKNOWLEDGE) {
            return Wait.NOTHING;
        }
        return ackSync ? Wait.CONFIRMATION : durable && core.isRemote() ? Wait.TRANSMISSION : Wait.NOTHING;
    }

    /**
     * The application gets a message by receive. Atomic with the end of a transaction by another thread: the message is
     * either part of that transaction or not received.
     */
    void onReceived(CorduroyConsumer consumer, Delivery delivery, ReceiveDeadline deadline) throws JMSException {
        boolean isLast;
        synchronized (gate.lock) {
            isLast = consumer.queue.isEmpty();
            try {
                gate.fence.requireDown();
            } catch (JMSException e) {
                deliveries.putBack(consumer, delivery);
                throw e;
            }
            if (!isAutomatic()) {
                remember(consumer, delivery);
                consumer.onTaken();
                return;
            }
        }
        if (delivery.readByOffset()) {
            consumer.onTaken();
        } else if (isLast && consumer.acknowledgmentWait == Wait.NOTHING) {
            beginRun(consumer, delivery); // probably a reply, and the next request follows
        } else if (!acknowledgeInRun(consumer, delivery)) {
            acknowledge(delivery, 1, consumer.acknowledgmentWait, deadline);
        }
    }

    /** A listener that acknowledges by returning was called with a message. */
    void onListened(CorduroyConsumer consumer, Delivery delivery, boolean returned) {
        acknowledging = null;
        if (!returned) {
            consumer.onTaken();
            releaseAfterFailure();
        } else if (delivery.readByOffset()) {
            forgetListened();
            consumer.onRead();
        } else if (!forgetListened()) {
            consumer.onTaken(); // the listener called recover, which released the message
        } else if (!acknowledgeInRun(consumer, delivery)) {
            acknowledge(delivery, 1, consumer.acknowledgmentWait, null);
        }
    }

    /** A listener has returned from a connection consumer's message. */
    void acknowledgeLoaded(Delivery delivery) {
        acknowledge(delivery, 0, ackSync ? Wait.CONFIRMATION : waitFor(true), null);
    }

    void releaseAfterFailure() {
        releaseAfterFailure(takeAll());
    }

    /** A listener of a session in individual mode has thrown. */
    void releaseAfterFailureOf(int consumerId) {
        releaseAfterFailure(SessionModes.recoversOneConsumer(ownMode) ? takeOf(consumerId) : takeAll());
    }

    /** In individual mode a closed consumer's messages do not stay with the session, as in Classic and Artemis. */
    void onConsumerClosed(int consumerId, CloseDeadline deadline) throws JMSException {
        List<LaneRange> ranges =
                SessionModes.isIndividual(ownMode) ? takeOf(consumerId).get(consumerId) : null;
        if (ranges != null) {
            core.askToClose(deadline, (engine, completion) -> engine.releaseClosed(consumerId, ranges, completion));
        }
    }

    /** Call before the broker closes the session, which returns what is left as failed. */
    void onClosedWithSession(int consumerId, List<LaneRange> ranges) {
        if (SessionModes.isIndividual(ownMode)) {
            core.post(engine -> engine.releaseClosed(consumerId, ranges, Completion.ignored()));
        }
    }

    private Map<Integer, List<LaneRange>> takeOf(int consumerId) {
        synchronized (gate.lock) {
            LaneRangeSet ranges = seen.remove(consumerId);
            return ranges == null ? Map.of() : Map.of(consumerId, ranges.toList());
        }
    }

    /** Releases one unreadable message. It counts as delivered, so that it is not redelivered forever. */
    void releaseUnread(Delivery delivery) {
        releaseAfterFailure(Map.of(delivery.consumerId(), List.of(delivery.range())));
    }

    private void releaseAfterFailure(Map<Integer, List<LaneRange>> returning) {
        try {
            release(returning);
        } catch (JMSException e) {
            LOG.warn("cannot release a message: {}", e.getMessage());
        }
    }

    /**
     * While further messages are waiting, acknowledgments are sent together, about a millisecond later. Where the next
     * message must wait for a write, a receipt takes the acknowledgment's place.
     *
     * @return false if the message must be acknowledged now, which sends the run too
     */
    private boolean acknowledgeInRun(CorduroyConsumer consumer, Delivery delivery) {
        AcknowledgmentRun run = consumer.acknowledgments;
        // A long run would hold back credit.
        if (consumer.acknowledgmentWait == Wait.CONFIRMATION
                || core.returnedSends() != followedSends
                || (run != null && run.waiting() >= consumer.prefetch() / 4)) {
            return false;
        }
        synchronized (gate.lock) {
            if (consumer.queue.isEmpty()) {
                return false;
            }
        }
        if (consumer.acknowledgmentWait == Wait.TRANSMISSION && !core.writeReceipt(delivery)) {
            return false;
        }
        if (run == null || !run.add(delivery)) {
            beginRun(consumer, delivery);
        }
        return true;
    }

    private void beginRun(CorduroyConsumer consumer, Delivery first) {
        boolean reportsTaken = ownMode == Session.AUTO_ACKNOWLEDGE || ownMode == Session.DUPS_OK_ACKNOWLEDGE;
        AcknowledgmentRun run = new AcknowledgmentRun(sessionId, first, reportsTaken);
        consumer.acknowledgments = run;
        core.defer(run);
    }

    /**
     * Call for an acknowledgment that is queued behind the connection's sends. A send that has returned may forward the message, also
     * on another session, so the acknowledgment must not outlive it in a crash.
     */
    private boolean takeQueuedSend() {
        long before = followedSends;
        long returned = core.returnedSends();
        followedSends = returned;
        return returned != before;
    }

    /**
     * Acknowledges automatically. Pipelined: the session continues while the acknowledgment becomes durable, and the
     * engine retries it after a reconnect. The application already has the message, so a failure is only logged.
     *
     * @param taken how many messages to report as taken from the prefetch buffer
     * @param deadline of the receive call; null for a listener
     */
    private void acknowledge(Delivery delivery, int taken, Wait wait, @Nullable ReceiveDeadline deadline) {
        boolean followsSend = takeQueuedSend();
        switch (wait) {
            case NOTHING -> core.post(engine -> send(engine, delivery, taken, Completion.ignored()));
            case TRANSMISSION -> {
                Runnable written = beginWrite(Set.of(delivery.consumerId()));
                core.runOrPost(engine -> {
                    if (followsSend) {
                        core.whenAcknowledgmentsWritten(delivery.partition(), sessionId, written);
                    } else {
                        core.whenAcknowledgmentWritten(delivery, sessionId, written);
                    }
                    core.allowReceipts(delivery);
                    send(engine, delivery, taken, Completion.ignored());
                });
            }
            case CONFIRMATION -> awaitConfirmation(delivery, taken, deadline);
        }
    }

    /** Holds the next message back until the result is run. */
    private Runnable beginWrite(Set<Integer> consumerIds) {
        long sinceNs = System.nanoTime();
        gate.beginWrite();
        return () -> {
            core.onConsumersWaited(consumerIds, sinceNs);
            gate.endWrite();
        };
    }

    /** If the deadline ends the wait, the next message waits instead. */
    private void awaitConfirmation(Delivery delivery, int taken, @Nullable ReceiveDeadline deadline) {
        Runnable confirmed = beginWrite(Set.of(delivery.consumerId()));
        try {
            PendingResponse<Nothing> response =
                    core.request((engine, reply) -> send(engine, delivery, taken, reply.precededBy(confirmed)));
            if (deadline == null) {
                response.await();
            } else {
                deadline.await(response);
            }
        } catch (JMSException e) {
            LOG.warn("an acknowledgment was not confirmed; the message may be redelivered: {}", e.getMessage());
        }
    }

    private void send(ClientEngine engine, Delivery delivery, int taken, Completion<Nothing> completion) {
        engine.taken(delivery.consumerId(), taken, ConnectionCore.nowMs());
        engine.acknowledgeThrough(sessionId, delivery.consumerId(), false, List.of(delivery.range()), completion);
    }

    /** CLIENT_ACKNOWLEDGE: all that the session has consumed. */
    void acknowledgeAll() throws JMSException {
        if (clientAckSync) {
            acknowledgeDurably(takeAll());
            return;
        }
        Sole one;
        int[] partitions;
        Map<Integer, List<LaneRange>> taken;
        synchronized (gate.lock) {
            one = sole;
            partitions = one == null ? seenPartitions.stream().toArray() : new int[] {one.delivery.partition()};
            taken = takeAll();
        }
        acknowledgeWithoutWaiting(taken, one, partitions);
    }

    /** Individual mode. Returns false if the message is already acknowledged or released. */
    boolean acknowledgeOne(Delivery delivery) throws JMSException {
        Sole one;
        synchronized (gate.lock) {
            one = sole;
            if (!forget(delivery.consumerId(), delivery)) {
                return false;
            }
            sole = null;
        }
        Map<Integer, List<LaneRange>> taken = Map.of(delivery.consumerId(), List.of(delivery.range()));
        if (clientAckSync) {
            acknowledgeDurably(taken);
        } else {
            acknowledgeWithoutWaiting(taken, one, delivery.partition());
        }
        return true;
    }

    /** As in AUTO_ACKNOWLEDGE, the next message waits until the acknowledgment would survive this process. */
    private void acknowledgeWithoutWaiting(Map<Integer, List<LaneRange>> taken, @Nullable Sole one, int... partitions) {
        if (taken.isEmpty() || (one != null && acknowledgeInRun(one.consumer, one.delivery))) {
            return;
        }
        boolean followsSend = takeQueuedSend();
        int writes = core.isRemote() ? partitions.length : 0;
        Runnable[] written = new Runnable[writes];
        Arrays.setAll(written, any -> beginWrite(taken.keySet()));
        core.runOrPost(engine -> {
            for (int i = 0; i < writes; i++) {
                if (one == null || followsSend) {
                    core.whenAcknowledgmentsWritten(partitions[i], sessionId, written[i]);
                } else {
                    core.whenAcknowledgmentWritten(one.delivery, sessionId, written[i]);
                }
            }
            if (one != null && writes > 0) {
                core.allowReceipts(one.delivery);
            }
            taken.forEach((consumerId, ranges) ->
                    engine.acknowledgeThrough(sessionId, consumerId, false, ranges, Completion.ignored()));
        });
        deliveries.loaded.onSettled(taken);
    }

    private void acknowledgeDurably(Map<Integer, List<LaneRange>> taken) throws JMSException {
        long sinceNs = System.nanoTime();
        try {
            askEach(
                    taken.entrySet(),
                    (engine, each, reply) ->
                            engine.acknowledgeThrough(sessionId, each.getKey(), false, each.getValue(), reply));
            core.onConsumersWaited(taken.keySet(), sinceNs);
        } finally {
            deliveries.loaded.onSettled(taken);
        }
    }

    // Releasing

    /**
     * Releases all seen messages, counted as delivered. Delivery pauses until this session's redeliveries have arrived,
     * which keeps the order (6.2.10).
     */
    void releaseAll() throws JMSException {
        gate.beginRecovery();
        finishRecovery(takeAll());
    }

    /** The same for the messages of a rolled-back transaction. */
    void release(Map<Integer, List<LaneRange>> returning) throws JMSException {
        gate.beginRecovery();
        finishRecovery(returning);
    }

    private void finishRecovery(Map<Integer, List<LaneRange>> returning) throws JMSException {
        List<CorduroyConnectionConsumer> waiting = deliveries.loaded.beginRecovery(returning.keySet());
        try {
            deliveries.flush();
            askEach(
                    returning.entrySet(),
                    (engine, each, reply) -> engine.release(each.getKey(), true, each.getValue(), reply));
            if (!returning.isEmpty()) {
                drainAll(waiting);
            }
        } finally {
            deliveries.loaded.onSettled(returning);
            waiting.forEach(CorduroyConnectionConsumer::resume);
            gate.endRecovery();
        }
    }

    private void drainAll(List<CorduroyConnectionConsumer> connectionConsumers) throws JMSException {
        List<Integer> drained = new ArrayList<>();
        deliveries.consumers().stream()
                .filter(consumer -> consumer.prefetch() > 0)
                .forEach(consumer -> drained.add(consumer.id()));
        connectionConsumers.stream()
                .filter(consumer -> consumer.prefetch() > 0)
                .forEach(consumer -> drained.add(consumer.id()));
        askEach(drained, ClientEngine::drain);
    }

    private interface Command<T> {
        void run(ClientEngine engine, T item, Completion<Nothing> reply);
    }

    /** Makes all requests, then waits for them. */
    private <T> void askEach(Collection<T> items, Command<T> command) throws JMSException {
        List<PendingResponse<Nothing>> replies = new ArrayList<>();
        for (T item : items) {
            replies.add(core.request((engine, reply) -> command.run(engine, item, reply)));
        }
        for (PendingResponse<Nothing> reply : replies) {
            reply.await();
        }
    }
}
