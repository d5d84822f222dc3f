package io.corduroy.broker.state;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.DelayedChange;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.MoveApplier;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Finds the delayed messages of queues and durable subscriptions, and applies an operator's changes to them. */
public final class DelayedMessages {
    private final PartitionState state;

    /** On the leader, one for each record that it has appended and not yet applied. */
    private final ArrayDeque<IntConsumer> awaited = new ArrayDeque<>();

    DelayedMessages(PartitionState state) {
        this.state = state;
    }

    /** The ends that cover a queue's present messages. They are valid only on this replica, in this epoch. */
    public DelayedScan.Ends endsOf(Destination queue) {
        List<Long> sequences = new ArrayList<>();
        for (int number = 0; number < LaneRange.LANES; number++) {
            Lane lane = queue.laneIfPresent(number);
            sequences.add(lane == null ? 0 : lane.nextSequence());
        }
        return new DelayedScan.Ends(
                sequences, nextDurableOrdinal(), state.schedules.of(true).nextOrdinal());
    }

    /** The ordinal that this replica gives to the next delayed message in the durable log. */
    public long nextDurableOrdinal() {
        return state.schedules.of(false).nextOrdinal();
    }

    /** A cursor over the delayed messages of the durable log, in the order in which they become due. */
    public ScheduleCursor durableInOrder() {
        return ScheduleCursor.ofAny(state.schedules.of(false), -1L);
    }

    public DelayedScan scan(Subscription subscription, DelayedScan.Ends ends) {
        Destination queue = Objects.requireNonNullElse(subscription.scheduledIn(), subscription.destination());
        return new DelayedScan(
                subscription,
                ends,
                new ScheduleCursor(state.schedules.of(false), queue.id()),
                new ScheduleCursor(state.schedules.of(true), queue.id()));
    }

    /** The message with a {@linkplain DelayedScan.Found#number number}; null if the queue has none. */
    public DelayedScan.@Nullable Found find(Subscription subscription, int lane, long number) {
        long item = number / 2;
        if (subscription.isDeleted() || number < 0) {
            return null;
        }
        if (number % 2 == 0) {
            LaneProgress progress = subscription.lane(lane);
            return progress == null
                            || item >= progress.lane().nextSequence()
                            || subscription.redeliveryDueMs(lane, item) == 0
                    ? null
                    : DelayedScan.Found.of(subscription, lane, item);
        }
        DelayedMessage message = state.schedules.of(LaneStore.isTransient(lane)).firstBetween(item, item + 1);
        Destination queue = subscription.scheduledIn();
        return message == null || queue == null || message.destination() != queue.id() || message.lane() != lane
                ? null
                : DelayedScan.Found.of(message);
    }

    /** Where a message was sent to, if it was moved. */
    public Origin originOf(Destination queue, DelayedScan.Found found, MessageRecord message) {
        Lane lane = found.entry().isRedelivery() ? queue.laneIfPresent(found.lane()) : null;
        return new OriginResolver(state)
                .of(queue, lane == null ? 0 : lane.moveReasonOf(found.entry().item()), message);
    }

    /** Calls back with the number of messages that the record changes which the leader appends next. */
    public void awaitCount(IntConsumer whenApplied) {
        awaited.add(whenApplied);
    }

    void onEpochStarted() {
        awaited.clear();
    }

    void applyRecord(ByteBuffer record) {
        int count = apply(false, DelayedChange.read(record));
        if (!awaited.isEmpty()) {
            awaited.remove().accept(count);
        }
    }

    /** Changes messages of the transient log, and returns their number. */
    public int applyTransient(DelayedChange change) {
        return apply(true, change);
    }

    private int apply(boolean transientLog, DelayedChange change) {
        Destination queue = state.destination(change.queue());
        Destination target =
                change.target().isPresent() ? state.destination(change.target().get()) : queue;
        Subscription subscription = queue == null
                ? null
                : change.subscription() == 0 ? queue.subscriptions().get(0) : state.subscription(change.subscription());
        if (subscription == null || target == null) {
            return 0;
        }
        int count = 0;
        Map<Long, List<Long>> addressesByDueMs = new TreeMap<>();
        for (DelayedChange.Entry each : change.entries()) {
            if (!each.isRedelivery()) {
                addressesByDueMs
                        .computeIfAbsent(each.dueMs(), dueMs -> new ArrayList<>())
                        .add(each.item());
            } else if (subscription.redeliveryDueMs(each.lane(), each.item()) != 0) {
                changeRedelivery(
                        change.action(), subscription, new LaneRange(each.lane(), each.item(), each.item()), target);
                count++;
            }
        }
        Destination scheduled = subscription.scheduledIn();
        if (scheduled == null) {
            return count;
        }
        for (Map.Entry<Long, List<Long>> group : addressesByDueMs.entrySet()) {
            for (DelayedMessage each :
                    state.schedules.of(transientLog).removeAt(scheduled.id(), group.getKey(), group.getValue())) {
                state.schedules.onRemoved(scheduled, each);
                changeScheduled(change.action(), scheduled, each, target);
                state.schedules.releaseRecord(each);
                count++;
            }
        }
        return count;
    }

    private void changeRedelivery(
            DelayedChange.Action action, Subscription from, LaneRange message, Destination target) {
        switch (action) {
            case DELETE -> state.lanes.acknowledge(from, message);
            case DELIVER -> state.lanes.endRedeliveryDelay(from, message, Long.MAX_VALUE);
            case MOVE -> new MoveApplier(state.lanes).move(MoveReason.COMMAND, from, message, target);
        }
    }

    private void changeScheduled(
            DelayedChange.Action action, Destination from, DelayedMessage message, Destination target) {
        switch (action) {
            case DELETE -> {}
            case DELIVER -> {
                state.lanes.enqueuer.enqueue(from, message);
                state.schedules.whenDue.accept(from, message);
            }
            case MOVE -> move(from, message, target);
        }
    }

    /** An outbox gets the message at once, and the target schedules it anew. */
    private void move(Destination from, DelayedMessage message, Destination target) {
        boolean transientLog = LaneStore.isTransient(message.lane());
        state.lanes.deletedSources.onShared(from, transientLog);
        if (from.hasHadGroups() && !transientLog) {
            target.onGroup();
        }
        if (target.name().isOutbox() && !target.name().isInbox()) {
            state.lanes.enqueuer.enqueue(target, message);
            Objects.requireNonNull(target.laneIfPresent(message.lane()))
                    .setMoveReasonOfLast(OriginResolver.STILL_DELAYED);
            return;
        }
        state.schedules.add(
                target,
                new DelayedMessage(
                        message.dueMs(),
                        state.schedules.of(transientLog).nextOrdinal(),
                        message.position(),
                        message.recordIndex(),
                        message.recordBytes(),
                        target.id(),
                        message.lane(),
                        message.expirationMs(),
                        Math.toIntExact(state.destinations.nextSubscription),
                        0,
                        null));
    }
}
