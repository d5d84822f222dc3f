package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.Subscription;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Keeps later messages behind those that an application has released (Jakarta Messaging 3.1, 6.2.10).
 *
 * <p>When returned messages are back in their lane, the prefetch of the returning session is recalled, and that of an
 * only consumer. The recall precedes the response to the rollback, so the application continues with an empty buffer,
 * which is then filled in lane order. With {@code redelivery-blocking}, a consumer also gets nothing during the
 * redelivery delay.
 */
final class Redeliveries {
    private final SubscriptionDelivery delivery;
    private final Subscription subscription;
    private final Consumers consumers;
    private final Holdings holdings;
    /** The delayed messages that an open consumer has returned. */
    private final LaneRangeSet attributed = new LaneRangeSet();

    Redeliveries(SubscriptionDelivery delivery, Holdings holdings) {
        this.delivery = delivery;
        this.subscription = delivery.subscription();
        this.consumers = delivery.consumers();
        this.holdings = holdings;
    }

    /** Each of the messages is now available, delayed, dispatched again or a dead letter. */
    void onBack(List<LaneRange> ranges, Predicate<Consumer> returnedThem) {
        RangeBuilder pending = new RangeBuilder();
        RangeBuilder delayed = new RangeBuilder();
        for (LaneRange range : ranges) {
            LaneProgress progress = subscription.lane(range.lane());
            for (long s = range.firstSequence(); progress != null && s <= range.lastSequence(); s++) {
                if (holdings.holder(range.lane(), s) == Holder.Nobody.RESTING) {
                    delayed.add(range.lane(), s);
                } else if (progress.isPending(s)) {
                    pending.add(range.lane(), s);
                }
            }
        }
        List<Consumer> current =
                consumers.all().stream().filter(Consumer::isCurrent).toList();
        List<Consumer> concerned = current.size() == 1
                ? current
                : current.stream().filter(returnedThem).toList();
        for (Consumer each : concerned) {
            each.delayed.addAll(delayed.build());
            attributed.addAll(delayed.build());
            if (isBlocked(each) || pending.build().stream().anyMatch(each.order::holdsLaterThan)) {
                recallPrefetch(each);
            }
        }
        if (holdings.delayedCount() > 0) {
            delivery.signal(); // delays attributed to these consumers no longer block others
        }
    }

    /** A recall may have been lost with the previous link or leader. */
    void onResumed(Consumer consumer) {
        boolean groupMayWait = holdings.delayedCount() > 0
                && (holdings.areGroupsUsed() || subscription.destination().hasHadGroups());
        if (consumer.heldCount() > 0
                && (groupMayWait || isBlocked(consumer) || subscription.hasAvailableRedelivery())) {
            recallPrefetch(consumer);
        }
    }

    private void recallPrefetch(Consumer consumer) {
        if (consumer.heldCount() > 0) {
            delivery.recall(consumer);
        }
    }

    void onClosing(Consumer consumer) {
        if (consumer.isCurrent()) {
            attributed.removeAll(consumer.delayed.toList());
        }
    }

    void onDelayEnded(int lane, long sequence) {
        attributed.remove(lane, sequence, sequence);
        for (Consumer each : consumers.all()) {
            each.delayed.remove(lane, sequence, sequence);
            each.order.onDelayEnded(lane, sequence);
        }
        delivery.signal();
    }

    /**
     * Whether a consumer waits for a redelivery delay: that of a message which its session returned, or of one whose consumer is
     * closed or unknown, since it may be that consumer's replacement.
     */
    boolean isBlocked(Consumer consumer) {
        return (!consumer.delayed.isEmpty() || attributed.count() < holdings.delayedCount())
                && consumer.redelivery().blocks(subscription.destination().settings());
    }
}
