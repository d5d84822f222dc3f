package io.corduroy.broker.state;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.Schedule;
import java.util.function.BiConsumer;

/** The delayed messages of the durable log and of the transient log. */
final class Schedules {
    /** With this much lane memory for each message of a page, a full buffer takes half as much as the lanes may. */
    private static final int LANE_BYTES_PER_PAGE_ROW = 16 << 10;

    private final Lanes lanes;
    private final Schedule durable;
    private final Schedule transientSchedule;
    BiConsumer<Destination, DelayedMessage> whenDue = (destination, message) -> {};

    Schedules(Lanes lanes, LaneMemory memory) {
        int pageSize =
                (int) Math.min(memory.entriesPerChunk(), Math.max(2, memory.allowedBytes() / LANE_BYTES_PER_PAGE_ROW));
        durable = new Schedule(pageSize, memory.reader());
        transientSchedule = new Schedule(pageSize, memory.reader());
        this.lanes = lanes;
    }

    Schedule of(boolean transientLog) {
        return transientLog ? transientSchedule : durable;
    }

    /** Removes the messages of a deleted destination. */
    void removeAll(Destination destination) {
        if (destination.delayedCount() > 0) {
            durable.removeAll(destination.id(), this::releaseRecord);
            transientSchedule.removeAll(destination.id(), this::releaseRecord);
        }
    }

    /** Removes the durable messages of many destinations in one pass. */
    void removeDurable(NumberMap<Destination> destinations) {
        durable.removeAll(-1L, id -> destinations.get(id) != null, this::releaseRecord);
        destinations.forEach(each -> each.addScheduled(false, -each.durableDelayedCount()));
    }

    /**
     * Schedules a message.
     *
     * @param subscriptionsBelow durable subscriptions with lower IDs already exist
     * @param volatileAbove non-durable subscriptions with higher IDs already exist
     */
    void add(
            Destination destination,
            int lane,
            long position,
            int index,
            int recordBytes,
            long expirationMs,
            Client sender,
            long dueMs,
            long subscriptionsBelow,
            int volatileAbove) {
        lanes.records(lane).add(position, index);
        destination.addScheduled(Lanes.isTransient(lane), 1);
        Schedule schedule = of(Lanes.isTransient(lane));
        schedule.add(new DelayedMessage(
                dueMs,
                schedule.nextOrdinal(),
                position,
                index,
                recordBytes,
                destination.id(),
                lane,
                expirationMs,
                (int) subscriptionsBelow,
                volatileAbove,
                destination.isQueue() ? null : new DelayedMessage.Sender(sender.instance(), sender.clientId())));
    }

    /** Enqueues up to {@code atMost} messages that are due at the given time. */
    void release(boolean transientLog, NumberMap<Destination> destinations, long timeMs, int atMost) {
        Schedule from = of(transientLog);
        for (int i = 0; i < atMost && !from.isEmpty() && from.nextDueMs() <= timeMs; i++) {
            DelayedMessage message = from.removeFirst();
            Destination destination = destinations.get(message.destination());
            if (destination != null) {
                destination.addScheduled(transientLog, -1);
                lanes.enqueue(destination, message);
                whenDue.accept(destination, message);
            }
            releaseRecord(message);
        }
    }

    void releaseRecord(DelayedMessage message) {
        lanes.records(message.lane()).remove(message.position(), message.recordIndex());
    }
}
