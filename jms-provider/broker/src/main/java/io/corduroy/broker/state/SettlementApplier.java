package io.corduroy.broker.state;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.record.NameFields;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.MoveApplier;
import io.corduroy.broker.state.message.StateListener;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.List;

/** Applies dispatch marks, acknowledgments, releases, moves and removals to subscriptions. */
final class SettlementApplier {
    private final LaneStore lanes;
    private final MoveApplier moves;
    private final DestinationTable destinations;
    private final OpenTransactions transactions;
    private StateListener listener = StateListener.NOBODY;

    SettlementApplier(LaneStore lanes, DestinationTable destinations, OpenTransactions transactions) {
        this.lanes = lanes;
        this.moves = new MoveApplier(lanes);
        this.destinations = destinations;
        this.transactions = transactions;
    }

    void listen(StateListener newListener) {
        listener = newListener;
    }

    void applyDispatchMark(ByteBuffer record) {
        Subscription subscription = destinations.subscription(Varints.get(record));
        int lane = RecordFields.lane(record);
        long sequence = Varints.get(record);
        LaneProgress progress = subscription == null ? null : subscription.lane(lane);
        if (subscription != null && progress != null) {
            progress.raiseDispatchMark(sequence);
            subscription.signal(lane);
        }
    }

    void applyAcknowledged(ByteBuffer record) {
        Subscription subscription = destinations.subscription(Varints.get(record));
        long transactionId = Varints.get(record);
        List<LaneRange> ranges = RecordFields.ranges(record);
        if (subscription == null) {
            return;
        }
        if (transactionId == 0) {
            ranges.forEach(range -> lanes.acknowledge(subscription, range));
            return;
        }
        Transaction transaction = transactions.open.get(transactionId);
        if (transaction != null) {
            transaction.acknowledgments().add(new Transaction.Acknowledgment(subscription.id(), ranges));
            ranges.forEach(range -> lanes.takeDelivered(subscription, range));
        }
    }

    void applyReleased(ByteBuffer record) {
        Subscription subscription = destinations.subscription(Varints.get(record));
        long dueMs = Varints.get(record);
        List<LaneRange> ranges = RecordFields.ranges(record);
        long releaser = record.hasRemaining() ? record.getLong() : 0;
        if (subscription != null) {
            ranges.forEach(range -> release(subscription, range, dueMs, releaser));
        }
    }

    void applyDeliveryCounted(ByteBuffer record) {
        Subscription subscription = destinations.subscription(Varints.get(record));
        long transaction = Varints.get(record);
        List<LaneRange> ranges = RecordFields.ranges(record);
        if (subscription != null) {
            ranges.forEach(range -> lanes.countOnce(subscription, range, transaction));
        }
    }

    void applyRedeliveryDue(ByteBuffer record) {
        Subscription subscription = destinations.subscription(Varints.get(record));
        long timeMs = Varints.get(record);
        List<LaneRange> ranges = RecordFields.ranges(record);
        if (subscription != null) {
            ranges.forEach(range -> lanes.endRedeliveryDelay(subscription, range, timeMs));
        }
    }

    void applyMoved(ByteBuffer record) {
        MoveReason reason = MoveReason.of(Varints.getInt(record));
        Subscription from = destinations.subscription(Varints.get(record));
        DestinationName target = NameFields.get(record);
        List<LaneRange> ranges = RecordFields.ranges(record);
        if (from != null) {
            move(reason, from, ranges, target);
        }
    }

    void applyRemoved(ByteBuffer record) {
        Subscription from = destinations.subscription(Varints.get(record));
        MoveReason reason = MoveReason.of(Varints.getInt(record));
        List<LaneRange> ranges = RecordFields.ranges(record);
        if (from != null) {
            ranges.forEach(range -> remove(reason, from, range));
        }
    }

    /** Counts a failed delivery; the message is available again at once, or at the due time. */
    void release(Subscription subscription, LaneRange range, long dueMs, long releaser) {
        lanes.releaseCounted(subscription, range, dueMs, releaser, listener);
    }

    /** Moves messages to the end of a queue; they stay if the queue does not exist. */
    void move(MoveReason reason, Subscription from, List<LaneRange> ranges, DestinationName to) {
        Destination target = destinations.get(to);
        if (target == null) {
            ranges.forEach(range -> moves.stay(from, range));
        } else {
            ranges.forEach(range -> moves.move(reason, from, range, target));
        }
    }

    void remove(MoveReason reason, Subscription from, LaneRange range) {
        moves.remove(reason, from, range);
    }
}
