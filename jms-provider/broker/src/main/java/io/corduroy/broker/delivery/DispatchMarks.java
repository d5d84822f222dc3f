package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.LaneRangeSet;

/** Keeps the dispatch marks of one subscription ahead of its deliveries: the log records a possible delivery before it happens. */
final class DispatchMarks {
    private final DeliveryPort port;
    private final Subscription subscription;
    private final DispatchMarkLead ahead;
    /** Appended, whether or not they are durable yet. */
    private final LaneEnds requested = new LaneEnds();

    /** What this leader has dispatched below the mark of an earlier one. */
    private final LaneRangeSet dispatchedAgain = new LaneRangeSet();

    /** Whether that mark will be lowered if all clients resume. */
    boolean mayBeLowered;

    DispatchMarks(DeliveryPort port, Subscription subscription) {
        this.port = port;
        this.ahead = new DispatchMarkLead(port.tuning().get(Threshold.MIN_MARK_LEAD));
        this.subscription = subscription;
    }

    void onDispatched(LaneProgress progress, int lane, long sequence) {
        if (sequence < progress.redeliveredBelow()) {
            dispatchedAgain.add(lane, sequence);
        }
    }

    /** Whether a message's latest delivery was that of an earlier leader, whose mark has counted it. */
    boolean hasCounted(int lane, long sequence) {
        LaneProgress progress = subscription.lane(lane);
        return progress != null
                && !mayBeLowered
                && sequence < progress.redeliveredBelow()
                && !dispatchedAgain.contains(lane, sequence);
    }

    /** Whether the log covers a delivery. If not, the subscription is signalled when it does. */
    boolean cover(Consumer consumer, LaneProgress progress, int lane, long sequence) {
        long mark = progress.dispatchMark();
        if (requested.of(lane) <= mark && sequence + ahead.messages(consumer.credit()) / 2 >= mark) {
            ahead.onRenewed(port.nowMs());
            long next = sequence + ahead.messages(consumer.credit());
            requested.raise(lane, next);
            port.requestMark(subscription, lane, next);
        }
        if (sequence >= mark || !consumer.isRegistered()) {
            port.hurry();
        }
        return sequence < mark && consumer.isRegistered();
    }
}
