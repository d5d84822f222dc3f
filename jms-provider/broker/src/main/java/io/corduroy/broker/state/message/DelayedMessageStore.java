package io.corduroy.broker.state.message;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.Schedule;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The delayed messages of the durable log and of the transient log. */
public final class DelayedMessageStore {
    /** With this much lane memory for each message of a page, a full buffer takes half as much as the lanes may. */
    private static final int LANE_BYTES_PER_PAGE_ROW = 16 << 10;

    private final LaneStore lanes;
    private final Schedule durable;
    private final Schedule transientSchedule;
    public BiConsumer<Destination, DelayedMessage> whenDue = (destination, message) -> {};

    public DelayedMessageStore(LaneStore lanes, LaneMemory memory) {
        int pageSize =
                (int) Math.min(memory.entriesPerChunk(), Math.max(2, memory.allowedBytes() / LANE_BYTES_PER_PAGE_ROW));
        durable = new Schedule(pageSize, memory.reader());
        transientSchedule = new Schedule(pageSize, memory.reader());
        this.lanes = lanes;
    }

    public Schedule of(boolean transientLog) {
        return transientLog ? transientSchedule : durable;
    }

    /** Drops the messages of a deleted destination; {@link #removeSomeDropped} releases them. */
    public void drop(Destination destination) {
        if (destination.delayedCount() == 0) {
            return;
        }
        List<Destination> wildcards = lanes.routes.wildcardsOf(destination);
        Consumer<DelayedMessage> release = message -> {
            wildcards.forEach(wildcard -> addToSubscriptions(wildcard, message, -1));
            releaseRecord(message);
        };
        long durableCount = destination.durableDelayedCount();
        durable.dropped().add(destination.id(), durableCount, release);
        transientSchedule.dropped().add(destination.id(), destination.delayedCount() - durableCount, release);
        destination.clearScheduled();
    }

    public boolean hasDropped() {
        return !durable.dropped().isEmpty() || !transientSchedule.dropped().isEmpty();
    }

    public void removeSomeDropped() {
        of(durable.dropped().isEmpty()).dropped().removeSome();
    }

    /** Removes the durable messages of many destinations in one pass. */
    public void removeDurable(NumberMap<Destination> destinations) {
        durable.removeAll(-1L, id -> destinations.get(id) != null, this::releaseRecord);
        destinations.forEach(
                each -> each.addScheduled(false, -each.durableDelayedCount(), -each.durableDelayedBytes()));
    }

    /**
     * Schedules a message.
     *
     * @param subscriptionsBelow durable subscriptions with lower IDs already exist
     * @param transientAbove non-durable subscriptions with higher IDs already exist
     */
    public void add(
            Destination destination,
            int lane,
            long position,
            int index,
            int recordBytes,
            long expirationMs,
            ClientState sender,
            long dueMs,
            long subscriptionsBelow,
            int transientAbove) {
        add(
                destination,
                new DelayedMessage(
                        dueMs,
                        of(LaneStore.isTransient(lane)).nextOrdinal(),
                        position,
                        index,
                        recordBytes,
                        destination.id(),
                        lane,
                        expirationMs,
                        (int) subscriptionsBelow,
                        transientAbove,
                        destination.isQueue()
                                ? null
                                : new DelayedMessage.Sender(sender.instance(), sender.clientId())));
    }

    public void add(Destination destination, DelayedMessage message) {
        lanes.records(message.lane()).add(message.position(), message.recordIndex());
        destination.addScheduled(LaneStore.isTransient(message.lane()), 1, lengthOf(message));
        addToSubscriptions(destination, message, 1);
        of(LaneStore.isTransient(message.lane())).add(message);
    }

    /** A message has left the schedule, and its record is still referenced. */
    public void onRemoved(Destination destination, DelayedMessage message) {
        destination.addScheduled(LaneStore.isTransient(message.lane()), -1, -lengthOf(message));
        addToSubscriptions(destination, message, -1);
    }

    /** A topic's delayed message already counts toward the limits of the backlogs that it will enter. */
    private void addToSubscriptions(Destination destination, DelayedMessage message, int sign) {
        if (destination.isQueue()) {
            return;
        }
        long bytes = sign * lengthOf(message);
        // Only the total of a subscription without a selector is used, and only a binding can lose its selector.
        List<Subscription> counting = destination.hasBindings() ? destination.subscriptions() : destination.unindexed();
        for (Subscription each : counting) {
            if (message.concerns(each.id())) {
                each.delayed = each.delayed.plus(sign, bytes);
            }
        }
        lanes.routes.wildcardsOf(destination).forEach(wildcard -> addToSubscriptions(wildcard, message, sign));
    }

    private long lengthOf(DelayedMessage message) {
        return message.recordBytes()
                + lanes.records(message.lane()).large().bodyBytesAt(message.position(), message.recordIndex());
    }

    /**
     * Adds up the messages from a checkpoint for the subscriptions of topics.
     *
     * @param hasBytes whether the checkpoint had the totals of the destinations; otherwise they are added up too
     */
    public void onRestored(NumberMap<Destination> destinations, boolean hasBytes) {
        long[] wanted = {0};
        destinations.forEach(each ->
                wanted[0] |= each.durableDelayedCount() > 0 && !(hasBytes && each.isQueue()) ? 1L << each.id() : 0);
        ScheduleCursor cursor = ScheduleCursor.ofAny(durable, wanted[0]);
        for (DelayedMessage next = cursor.peek(); next != null; next = cursor.peek()) {
            Destination destination = destinations.get(next.destination());
            if (destination != null) {
                destination.addScheduled(false, 0, hasBytes ? 0 : lengthOf(next));
                addToSubscriptions(destination, next, 1);
            }
            cursor.pass();
        }
    }

    /**
     * Enqueues up to {@code atMost} messages that are due at the given time. Dropped ones of the durable log do not count, because
     * another replica may have removed them already. The transient log, which has no replicas, also stops after a turn's work.
     */
    public void release(boolean transientLog, NumberMap<Destination> destinations, long timeMs, int atMost) {
        Schedule from = of(transientLog);
        int left = atMost;
        long lastVisit = transientLog ? lanes.visits + lanes.tuning.get(Threshold.VISITS_PER_TURN) : Long.MAX_VALUE;
        while (left > 0 && lanes.visits < lastVisit && !from.isEmpty() && from.nextDueMs() <= timeMs) {
            DelayedMessage message = from.removeFirst();
            if (from.dropped().contains(message)) {
                from.dropped().onRemoved(message);
                left -= transientLog ? 1 : 0;
                continue;
            }
            Destination destination = destinations.get(message.destination());
            if (destination != null) {
                onRemoved(destination, message);
                lanes.enqueuer.enqueue(destination, message);
                whenDue.accept(destination, message);
            }
            releaseRecord(message);
            left--;
        }
    }

    public void releaseRecord(DelayedMessage message) {
        lanes.records(message.lane()).remove(message.position(), message.recordIndex());
    }
}
