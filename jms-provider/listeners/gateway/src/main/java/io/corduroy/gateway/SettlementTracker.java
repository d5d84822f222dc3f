package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.UnsettledMessage.Progress;
import io.corduroy.gateway.UnsettledMessage.State;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.protocol.value.Times;
import io.corduroy.transport.Link.WriteOutcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages that a receiver has passed on, until the client or the socket decides their outcome. */
final class SettlementTracker {
    /**
     * A client that settles some messages, but fewer than this, and then vanishes is likely a script that has exited without
     * reading the next. If that message did kill it, it comes first for the next consumer, and is blamed then.
     */
    private static final int SHORT_RUN_COUNT = 200;

    /** A client that stays so long without a message is a worker. Its run begins anew, or workers could pass a killer around. */
    private static final int IDLE_MS = 1_000;

    private final GatewayEngine host;
    private final Receiver receiver;
    private final MessageReleaser returns;
    private final Set<UnsettledMessage> unsettled = new LinkedHashSet<>();
    private int keptCount;
    private long settledCount;
    private long handledCount;
    private long lastHandledMs;
    private @Nullable UnsettledMessage reported;

    SettlementTracker(GatewayEngine host, Receiver receiver, MessageReleaser returns) {
        this.host = host;
        this.receiver = receiver;
        this.returns = returns;
    }

    /** A message is about to be passed on. */
    UnsettledMessage add(Delivery delivery) {
        if (unsettled.isEmpty() && host.nowMs() - lastHandledMs > IDLE_MS) {
            handledCount = 0;
        }
        UnsettledMessage handle = new UnsettledMessage(receiver, delivery);
        if (receiver.browses) {
            handle.state = State.SETTLED;
        } else {
            unsettled.add(handle);
            count(1);
        }
        return handle;
    }

    private void count(int change) {
        host.unsettledCount += change;
        host.addDeliveryHandles(change);
    }

    /** Counts messages that take memory although they have no handle here. */
    void countKept(int change) {
        keptCount += change;
        count(change);
    }

    int heldCount() {
        return unsettled.size() + keptCount;
    }

    long settledCount() {
        return settledCount;
    }

    boolean isEmpty() {
        return unsettled.isEmpty();
    }

    List<UnsettledMessage> select(Predicate<UnsettledMessage> which) {
        return unsettled.stream().filter(which).toList();
    }

    Stream<Delivery> deliveries() {
        return unsettled.stream().map(each -> each.delivery);
    }

    void onSent(UnsettledMessage message, boolean consumes) {

        if (message.state == State.HELD) {
            message.progress = consumes ? Progress.QUEUED_TO_CONSUME : Progress.QUEUED;
            host.socket.whenWriteEnds(outcome -> host.run(() -> onWriteEnded(message, outcome)));
        }
    }

    /** The acknowledgment is no step, because a step may be waiting for it. */
    private void onWriteEnded(UnsettledMessage message, WriteOutcome outcome) {
        boolean consumed = outcome == WriteOutcome.WRITTEN && message.progress == Progress.QUEUED_TO_CONSUME;
        message.progress = outcome == WriteOutcome.DROPPED ? Progress.UNWRITTEN : Progress.WRITTEN;
        if (consumed && message.state == State.HELD) {
            DeliveryOutcome.ACCEPTED.submit(host.engine, receiver.id(), take(List.of(message)), Completion.ignored());
            receiver.afterSettlement();
        }
    }

    /** Whether a message waits in the socket's queue. */
    boolean isWriting() {
        return unsettled.stream()
                .anyMatch(each -> each.progress == Progress.QUEUED || each.progress == Progress.QUEUED_TO_CONSUME);
    }

    void countHandled(int messages) {
        handledCount += messages;
        lastHandledMs = host.nowMs();
    }

    /** If the client crashes, the broker blames this message and not the rest of the prefetch. */
    void reportOldest() {
        UnsettledMessage oldest =
                unsettled.isEmpty() ? null : unsettled.iterator().next();
        if (oldest != null
                && (handledCount == 0 || handledCount >= SHORT_RUN_COUNT)
                && oldest != reported
                && oldest.delivery.deliveryCount() > 1
                && host.engine.processing(oldest.delivery)) {
            reported = oldest;
        }
    }

    void settle(List<UnsettledMessage> messages, DeliveryOutcome outcome, Completion<Nothing> completion) {
        List<LaneRange> ranges = take(messages);
        if (ranges.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
        } else if (outcome == DeliveryOutcome.ACCEPTED && !completion.isAwaited()) {
            host.steps.run(() -> outcome.submit(host.engine, receiver.id(), ranges, completion));
        } else {
            host.steps.start(completion, done -> outcome.submit(host.engine, receiver.id(), ranges, done));
        }
        receiver.afterSettlement();
    }

    void release(List<UnsettledMessage> messages, DeliveryOutcome outcome, Completion<Nothing> completion) {
        List<UnsettledMessage> held =
                messages.stream().filter(each -> each.state == State.HELD).toList();
        if (receiver.isClosed() || held.isEmpty()) {
            settle(messages, outcome, completion);
        } else {
            returns.add(UnsettledMessage.rangesOf(held), outcome, completion);
            take(messages);
        }
    }

    void expire(UnsettledMessage message) {
        long leftMs = Times.until(host.gateway.nowMs(), message.delivery.expirationMs() + 1);
        Runnable release = () -> settle(
                List.of(message),
                message.delivery.readByOffset() ? DeliveryOutcome.ACCEPTED : DeliveryOutcome.UNSEEN,
                Completion.ignored());
        if (leftMs > 0 && message.state == State.HELD && message.expiry == null) {
            message.expiry = host.schedule(leftMs, release);
            message.onSettled.run();
        } else {
            release.run();
        }
    }

    List<LaneRange> take(List<UnsettledMessage> messages) {
        LaneRangeSet ranges = new LaneRangeSet();
        for (UnsettledMessage message : messages) {
            if (message.state == State.HELD) {
                ranges.add(message.delivery.range());
            }
            if (message.state != State.ENLISTED) {
                forget(message);
            }
        }
        return ranges.toList();
    }

    void forget(UnsettledMessage message) {
        receiver.inBranches.forget(message);
        if (message.expiry != null) {
            message.expiry.cancel();
        }
        message.state = State.SETTLED;
        message.onSettled.run();
        if (unsettled.remove(message)) {
            settledCount++;
            count(-1);
        }
    }

    void onCommitted(List<UnsettledMessage> messages) {
        receiver.inBranches.onCommitted(messages);
        messages.forEach(this::forget);
        receiver.afterSettlement();
    }

    /** The engine holds only the messages in the ranges. They return to the broker, unless the client has kept its copies. */
    void onRolledBack(List<UnsettledMessage> messages, List<LaneRange> stillHeld, OutcomeJoiner returned) {
        if (receiver.redelivery != RollbackRedelivery.BY_CLIENT) {
            LaneRangeSet held = new LaneRangeSet();
            held.addAll(stillHeld);
            messages.forEach(each -> each.state = held.containsAll(each.delivery.range()) ? State.HELD : State.SETTLED);
            release(messages, DeliveryOutcome.FAILED, returned.part());
            receiver.afterSettlement();
            return;
        }
        receiver.inBranches.onRolledBack(messages, stillHeld);
        if (receiver.isClosed()) {
            settle(messages, DeliveryOutcome.RETURNED, Completion.ignored());
        } else if (receiver.inBranches.lostCount()
                > 0) { // the client redelivers them by itself, so they should be back first
            receiver.wake();
            host.steps.<Nothing>await(Completion.ignored(), done -> host.engine.drain(receiver.id(), done));
        }
    }
}
