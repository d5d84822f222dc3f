package io.corduroy.broker.state.message;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.DestinationCounters;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;

/**
 * Moves messages to the end of a queue. The new entry references the same record, so the message keeps its JMSMessageID
 * and nothing is copied. It starts as if newly sent. Expired messages and dead letters lose their expiration time, or
 * they would vanish unseen.
 */
public record MoveApplier(LaneStore lanes) {

    /** Moves the pending messages of a range. A move from an inbox to itself delivers them to its subscription. */
    public void move(MoveReason reason, Subscription from, LaneRange range, Destination named) {
        LaneProgress progress = from.lane(range.lane());
        if (progress == null) {
            return;
        }
        Subscription only = named == from.destination() ? named.recipient() : null;
        Destination target = only == null ? named : only.destination();
        lanes.deletedSources.onShared(from.destination(), LaneStore.isTransient(range.lane()));
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            long expirationMs = reason == MoveReason.COMMAND ? progress.lane().expirationOf(s) : 0;
            long bodyBytes = lanes.records(range.lane())
                    .large()
                    .bodyBytesAt(progress.lane().positionOf(s), progress.lane().recordIndexOf(s));
            int recordBytes =
                    (int) Math.max(0, Math.min(Integer.MAX_VALUE, lengthAt(target, from, range.lane(), s) - bodyBytes));
            long position = progress.lane().positionOf(s);
            int index = progress.lane().recordIndexOf(s);
            if (only == null) {
                lanes.enqueuer.enqueueStored(target, range.lane(), position, index, recordBytes, expirationMs, null);
            } else {
                lanes.enqueuer.enqueueFor(only, range.lane(), position, index, recordBytes, expirationMs);
            }
            Lane arrived = target.laneIfPresent(range.lane());
            if (arrived != null) {
                arrived.setMoveReasonOfLast(1 + reason.number());
            }
            lanes.acknowledge(from, progress, range.lane(), s);
            count(reason, from.destination().traffic());
        }
        if (from.destination().hasHadGroups() && range.lane() < LaneRange.FIRST_TRANSIENT) {
            target.onGroup();
        }
    }

    /**
     * The length to store at the target; 0 leaves it to be measured. A retained length must be the same on every replica. A topic
     * knows only the average for the messages of a Kafka batch, which is wrong for a queue that gets some of them.
     */
    private long lengthAt(Destination target, Subscription from, int number, long sequence) {
        Lane lane = lanes.progress(from, number).lane();
        if (target.settings().retains() && !LaneStore.isTransient(number)) {
            return from.destination().settings().retains() ? lane.lengthOf(sequence) : 0;
        }
        boolean mayBeAverage = lanes.hasHadKafkaBatches
                && number == Streams.LANE
                && !from.destination().isQueue();
        return mayBeAverage && target.settings().maxBytes() > 0 ? 0 : lane.knownLengthOf(sequence);
    }

    /** Discards the pending messages of a range. */
    public void remove(MoveReason reason, Subscription from, LaneRange range) {
        LaneProgress progress = from.lane(range.lane());
        for (long s = progress == null ? -1 : progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence() && progress != null;
                s = progress.nextPending(s + 1)) {
            lanes.acknowledge(from, progress, range.lane(), s);
            count(reason, from.destination().traffic());
        }
    }

    private static void count(MoveReason reason, DestinationCounters traffic) {
        switch (reason) {
            case EXPIRED -> traffic.onExpired();
            case DELIVERIES_USED_UP -> traffic.onDeadLettered();
            case OVERFLOW -> traffic.onDropped();
            case COMMAND -> {}
        }
    }

    /** Makes the messages available again, because the target of the move was deleted. */
    public void stay(Subscription subscription, LaneRange range) {
        LaneProgress progress = subscription.lane(range.lane());
        for (long s = progress == null ? -1 : progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence() && progress != null;
                s = progress.nextPending(s + 1)) {
            lanes.makeAvailable(subscription, range.lane(), s);
        }
    }
}
