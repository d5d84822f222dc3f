package io.corduroy.broker.state;

import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.UnfilteredWatcher;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The leader's unlogged changes, which end with the epoch: non-durable subscriptions and their progress, progress in
 * the transient log, and which messages are taken.
 *
 * <p>Changes for a deleted subscription are ignored, so that they cannot touch the entries of other subscriptions.
 */
public final class TransientChanges {

    private final ArrayDeque<Subscription> releasing = new ArrayDeque<>();
    private final LaneStore lanes;
    private final DestinationTable destinations;
    private final SettlementApplier consumption;

    TransientChanges(LaneStore lanes, DestinationTable destinations, SettlementApplier consumption) {
        this.lanes = lanes;
        this.destinations = destinations;
        this.consumption = consumption;
    }

    /** Creates a subscription that does not survive the epoch. */
    public Subscription subscribe(
            Destination destination, SubscriptionSpec spec, String selector, ClientInstanceId subscriber) {
        return destinations.addTransient(destination, spec, selector, subscriber);
    }

    /** Ends a subscription that {@link #subscribe} made. Its name is free at once; its messages stay until pending moves end. */
    public void unsubscribe(Subscription subscription) {
        if (subscription.isDurable()) {
            throw new IllegalArgumentException("subscription " + subscription.id() + " is durable");
        }
        if (!subscription.ending
                && !subscription.isDeleted()
                && subscription.depth() > lanes.tuning.get(Threshold.RELEASED_AT_ONCE)) {
            beginMove(subscription);
            releasing.add(subscription);
        }
        if (subscription.pendingMoves > 0) {
            subscription.ending = true;
            destinations.freeName(subscription);
        } else if (!subscription.isDeleted()) {
            destinations.remove(subscription);
        }
    }

    /** Releases a slice of the large backlogs that ended subscriptions have left; returns whether more remains. */
    public boolean releaseEnded() {
        Subscription next = releasing.peek();
        if (next != null
                && (next.isDeleted() || !lanes.releaseSome(next, lanes.tuning.get(Threshold.RELEASED_AT_ONCE)))) {
            endMove(releasing.remove());
        }
        return !releasing.isEmpty();
    }

    /** Sets the callback for messages that enter a subscription that may have {@code drop-oldest}. */
    public void watchOverflowing(Consumer<Subscription> watcher) {
        lanes.enqueuer.overflowWatcher = watcher;
    }

    /** Frees the name of a non-durable subscription: new consumers with that name get another subscription. */
    public void freeName(Subscription subscription) {
        destinations.freeName(subscription);
    }

    /** Keeps the messages of a non-durable subscription until {@link #endMove}, even if its last consumer closes. */
    public void beginMove(Subscription subscription) {
        lanes.deletedSources.onShared(subscription.destination(), true);
        subscription.pendingMoves++;
    }

    /** Ends what {@link #beginMove} began. */
    public void endMove(Subscription subscription) {
        subscription.pendingMoves--;
        if (subscription.ending) {
            unsubscribe(subscription);
        }
    }

    /** Sets the watcher that evaluates selectors for messages enqueued unfiltered from now on. */
    public void watchUnfiltered(UnfilteredWatcher watcher) {
        destinations.watchUnfiltered(watcher);
    }

    /** Takes the available messages of a range. */
    public void take(Subscription subscription, LaneRange range) {
        lanes.take(subscription, range);
    }

    /** Returns a message without counting the delivery. */
    public void giveBack(Subscription subscription, int lane, long sequence) {
        if (!subscription.isDurable(lane)) {
            subscription.setRedeliveryDueMs(lane, sequence, 0);
        }
        lanes.makeAvailable(subscription, lane, sequence);
    }

    /** Acknowledges transient messages, or those of a non-durable subscription. */
    public void acknowledge(Subscription subscription, LaneRange range) {
        requireTransient(subscription, range);
        if (!subscription.isDeleted()) {
            lanes.acknowledge(subscription, range);
        }
    }

    /** Returns such messages, counts their deliveries and records their {@link Subscription#releaser}. */
    public void release(Subscription subscription, LaneRange range, long dueMs, long releaser) {
        requireTransient(subscription, range);
        if (!subscription.isDeleted()) {
            consumption.release(subscription, range, dueMs, releaser);
        }
    }

    /** Moves messages of the transient log; they stay if the target is gone. */
    public void move(MoveReason reason, Subscription subscription, List<LaneRange> ranges, DestinationName target) {
        for (LaneRange range : ranges) {
            if (!LaneStore.isTransient(range.lane())) {
                throw new IllegalArgumentException(
                        "moving a message of lane " + range.lane() + " requires a log record");
            }
        }
        if (!subscription.isDeleted()) {
            consumption.move(reason, subscription, ranges, target);
        }
    }

    /** Discards transient messages, or those of a non-durable subscription. */
    public void remove(MoveReason reason, Subscription subscription, LaneRange range) {
        requireTransient(subscription, range);
        if (!subscription.isDeleted()) {
            consumption.remove(reason, subscription, range);
        }
    }

    private static void requireTransient(Subscription subscription, LaneRange range) {
        if (subscription.isDurable(range.lane())) {
            throw new IllegalArgumentException("lane " + range.lane() + " of a durable subscription is not volatile");
        }
    }
}
