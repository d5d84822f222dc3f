package io.corduroy.broker.delivery;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.RecordBatch;

/**
 * Reads the group IDs of messages dispatched in an earlier epoch from their headers. It starts only when dispatch meets
 * a grouped message, since most queues have none.
 */
final class GroupReader implements Dispatcher.ReadWaiter {
    private final Dispatcher dispatcher;
    private final Subscription subscription;
    private final InFlightTable dispatched;
    private final Learner learner;
    /** The keys to resolve, from {@link #next} on. */
    private long[] keys = {};

    private int next;

    /** Receives the results. */
    interface Learner {
        /** Reports the group of an in-flight message. */
        void onGroup(long key, long group, boolean closesGroup);

        /** Called when the pending reads are complete. */
        void onGroupsKnown();
    }

    GroupReader(Dispatcher dispatcher, Subscription subscription, InFlightTable dispatched, Learner learner) {
        this.dispatcher = dispatcher;
        this.subscription = subscription;
        this.dispatched = dispatched;
        this.learner = learner;
    }

    /** Resolves all groups. Returns false if that needs a disk read; the learner is then notified. */
    boolean findAll() {
        while (dispatched.unknownGroups() > 0) {
            if (next == keys.length) {
                keys = dispatched.keysOf(MessageGroupTable.UNKNOWN);
                next = 0;
            }
            long key = keys[next];
            boolean unknown = dispatched.holder(key) != null && dispatched.group(key) == MessageGroupTable.UNKNOWN;
            if (unknown && !find(key)) {
                return false;
            }
            next++;
        }
        if (keys.length > 0) {
            keys = new long[0];
            next = 0;
        }
        return true;
    }

    private boolean find(long key) {
        int lane = MessageKey.laneOf(key);
        long sequence = MessageKey.sequenceOf(key);
        LaneProgress progress = subscription.lane(lane);
        if (progress == null || !progress.isPending(sequence)) {
            throw new IllegalStateException(
                    "lane " + lane + ", sequence " + sequence + " is dispatched but no longer exists");
        }
        long position = progress.lane().positionOf(sequence);
        RecordBatch batch = dispatcher.port.cached(lane, position);
        if (batch == null) {
            dispatcher.awaitRead(this, lane, position);
            return false;
        }
        MessageRecord message = new MessageRecord();
        message.read(batch.record(progress.lane().recordIndexOf(sequence)), batch.baseTimestampMs());
        learner.onGroup(key, MessageGroupTable.of(message.groupId()), MessageGroupTable.isClosedBy(message));
        return true;
    }

    @Override
    public void onReadEnded() {
        if (subscription.isDeleted() || findAll()) {
            learner.onGroupsKnown();
        }
    }
}
