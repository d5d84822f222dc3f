package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to a consumer without consuming them, in a {@link BrowseOrder}. It shows either the messages of a queue or durable subscription
 * that existed at the start and are still available (on request, or held by a consumer), or all messages that a destination stores, including retained
 * ones.
 */
public final class Browser implements Dispatcher.Turn, Dispatcher.ReadWaiter {
    private final Dispatcher dispatcher;
    private final ReadAhead ahead;
    private final Destination destination;
    /** Null to browse all messages of the destination. */
    private final @Nullable Subscription subscription;

    private final Consumer consumer;
    private final BrowseOrder order;
    private final BooleanSupplier hold;
    private final MessageRecord message;
    private final SelectorView view;
    private boolean ended;
    private boolean queued;
    private boolean reading;

    Browser(
            Dispatcher dispatcher,
            Destination destination,
            @Nullable Subscription subscription,
            Consumer consumer,
            BrowseOrder order) {
        this.dispatcher = dispatcher;
        this.ahead = dispatcher.readAhead(this);
        this.message = dispatcher.message;
        this.view = dispatcher.view;
        this.destination = destination;
        this.subscription = subscription;
        this.consumer = consumer;
        this.order = order;
        this.hold = subscription == null ? () -> false : dispatcher.replayWaits.holdOf(subscription);
    }

    public Destination destination() {
        return destination;
    }

    void signal() {
        if (!queued && !reading && !consumer.isClosed()) {
            queued = true;
            dispatcher.enqueue(this);
        }
    }

    @Override
    public void onReadEnded() {
        reading = false;
        signal();
    }

    public void close() {
        consumer.markClosed(dispatcher.port.partition());
    }

    @Override
    public void run(int budget) {
        queued = false;
        if (!consumer.link().isInternal()) {
            destination.onUsed(dispatcher.port.uses());
        }
        if (consumer.isClosed()) {
            return;
        }
        if (destination.isDeleted() || (subscription != null && subscription.isDeleted())) {
            consumer.link()
                    .send(new ServerFrame.ConsumerClosed(
                            dispatcher.port.partition(),
                            consumer.id(),
                            ErrorCode.DESTINATION_UNKNOWN,
                            (destination.isDeleted() ? destination.name() : "the subscription") + " was deleted"));
            close();
            return;
        }
        if (dispatcher.replayWaits.defer(hold, this::onReadEnded)) {
            reading = true;
            return;
        }
        for (int left = budget; ; left--) {
            long sequence = order.find();
            if (sequence == BrowseOrder.END || (sequence >= 0 && !consumer.canTake())) {
                completeDrains(sequence == BrowseOrder.END);
                return;
            }
            if (sequence == BrowseOrder.SEARCHING || left == 0 || dispatcher.selectorBudget.isSpent()) {
                signal();
                return;
            }
            if (!show(sequence)) {
                return;
            }
        }
    }

    /** Completes drain requests when credit or messages run out. */
    private void completeDrains(boolean atEnd) {
        int partition = dispatcher.port.partition();
        if (atEnd && !ended) {
            ended = true;
            consumer.link().send(new ServerFrame.Drained(partition, 0, consumer.id()));
        }
        consumer.completeDrains(partition);
    }

    /** A message in a transaction or a redelivery delay is neither available nor held by a consumer. */
    private boolean isHidden(Subscription shown, int lane, long sequence) {
        LaneProgress progress = shown.lane(lane);
        return progress != null
                && progress.isTaken(sequence)
                && dispatcher.of(shown).holder(lane, sequence) == null;
    }

    /** Shows a message once it is known to match; false if its bytes have to be read first. */
    private boolean show(long sequence) {
        if (order instanceof DelayedOrder delayed) {
            return showDelayed(delayed);
        }
        int number = order.lane();
        Lane lane = destination.laneIfPresent(number);
        if (lane == null) {
            throw new IllegalStateException("lane " + number + " no longer exists");
        }
        if (subscription != null
                && (dispatcher.isExpired(lane.expirationOf(sequence)) || isHidden(subscription, number, sequence))) {
            order.pass();
            return true;
        }
        long position = lane.positionOf(sequence);
        RecordBatch batch = dispatcher.port.cached(number, position);
        if (batch == null) {
            LaneProgress progress = subscription == null ? null : subscription.lane(number);
            reading = true;
            ahead.await(number, lane, sequence, progress == null ? lane::nextLive : progress::nextAvailable);
            return false;
        }
        ahead.onFound(batch); // reading on during a search would leave no processor for other clients' fsyncs
        message.read(batch.record(lane.recordIndexOf(sequence)), batch.baseTimestampMs());
        if (!order.isNext(message.timestampMs())) {
            return true;
        }
        Origin origin = dispatcher.port.origin(destination, lane, sequence, message);
        int deliveryCount = subscription == null ? 1 : subscription.nextDeliveryCount(number, sequence);
        offer(sequence, origin, deliveryCount, lane.expirationOf(sequence), message.deliveryTimeMs());
        return true;
    }

    private boolean showDelayed(DelayedOrder delayed) {
        DelayedScan.Found found = delayed.candidate();
        RecordBatch batch = dispatcher.port.cached(found.lane(), found.position());
        if (batch == null) {
            reading = true;
            dispatcher.awaitRead(this, found.lane(), found.position(), false);
            return false;
        }
        message.read(batch.record(found.recordIndex()), batch.baseTimestampMs());
        int deliveryCount = subscription != null && found.entry().isRedelivery()
                ? subscription.nextDeliveryCount(found.lane(), found.entry().item())
                : 1;
        offer(
                found.number(),
                delayed.messages.originOf(destination, found, message),
                deliveryCount,
                found.expirationMs(),
                found.dueMs());
        return true;
    }

    /** Sends the message that was just read, if it matches. */
    private void offer(long sequence, Origin origin, int deliveryCount, long expirationMs, long deliveryTimeMs) {
        int number = order.lane();
        view.of(message, dispatcher.port.logId()).movedFrom(origin);
        Verdict verdict =
                consumer.progress.test(consumer.selector(), number, sequence, view, dispatcher.selectorBudget);
        if (verdict == Verdict.MATCH && !consumer.admits(dispatcher.port.partition(), message)) {
            return;
        }
        if (verdict != Verdict.UNDECIDED) {
            order.pass();
        }
        if (verdict == Verdict.MATCH) {
            consumer.deliver(DispatchStep.frame(
                    dispatcher.port.partition(),
                    consumer,
                    number,
                    sequence,
                    deliveryCount,
                    false,
                    expirationMs,
                    deliveryTimeMs,
                    dispatcher.bodyBytes(number, message),
                    origin,
                    destination,
                    message));
        }
    }

    BrowseOrder order() {
        return order;
    }
}
