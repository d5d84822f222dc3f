package io.corduroy.broker.timer;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.delivery.RedeliveryPolicy;
import io.corduroy.broker.delivery.SessionName;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.destination.DeadLetterRouter;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.LaneRange;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Handles released deliveries that an application has seen. It raises their delivery count, applies the redelivery
 * delay and dead-letters them at the delivery limit, by the destination's or the consumer's settings. A delayed message
 * keeps its position and is hidden, so later messages pass it.
 */
public final class RedeliveryHandler {
    private final PartitionState state;
    private final Journal journal;
    private final DeadLetterRouter removals;
    private final Dispatcher dispatcher;
    private final DeliveryCountLimit counts;
    /** In delivery order within one due time, because a turn ends only some of the delays. */
    private final PriorityQueue<DelayedRedelivery> delayed =
            new PriorityQueue<>(Comparator.comparingLong(DelayedRedelivery::dueMs)
                    .thenComparingInt(redelivery -> -(redelivery.lane() % LaneRange.FIRST_TRANSIENT))
                    .thenComparingInt(redelivery -> -redelivery.lane())
                    .thenComparingLong(DelayedRedelivery::sequence));

    private final ReturningMessages returning = new ReturningMessages();

    private record DelayedRedelivery(long dueMs, Subscription subscription, int lane, long sequence) {}

    public RedeliveryHandler(
            PartitionState state, Journal journal, DeadLetterRouter removals, Dispatcher dispatcher, long memoryBytes) {
        this.counts = new DeliveryCountLimit(state, memoryBytes);
        this.dispatcher = dispatcher;
        this.state = state;
        this.journal = journal;
        this.removals = removals;
    }

    /** Derives the limit of delivery counts from a new heap budget. */
    public void resize(long memoryBytes) {
        counts.resize(memoryBytes);
    }

    /** For the rest of the epoch, every returned message gets a delivery count. */
    public void countAll() {
        counts.lift();
    }

    /** Resumes the redelivery delays that no record has ended. */
    public void onRecovered() {
        state.subscriptions()
                .forEach(subscription -> subscription.forEachDelayedRedelivery(0, (key, dueMs) -> {
                    int lane = MessageKey.laneOf(key);
                    long sequence = MessageKey.sequenceOf(key);
                    state.transientChanges().take(subscription, new LaneRange(lane, sequence, sequence));
                    onDelayed(subscription, lane, sequence, dueMs);
                }));
    }

    /** Schedules the redelivery of a taken message that no consumer holds. */
    public void onDelayed(Subscription subscription, int lane, long sequence, long dueMs) {
        delayed.add(new DelayedRedelivery(dueMs, subscription, lane, sequence));
    }

    /**
     * Returns taken messages from a consumer or a rolled-back transaction. Applying the rollback must not return them
     * uncounted or before their delay; see {@link #isReturning}.
     *
     * @param policy of the consumer that it was delivered to
     * @param session the releasing session, which may have no consumer left
     * @param returnedThem selects the consumers of the releasing session
     */
    public void release(
            Subscription subscription,
            RedeliveryPolicy policy,
            List<LaneRange> ranges,
            SessionName session,
            Predicate<Consumer> returnedThem) {
        release(subscription, policy, ranges, session, returnedThem, (lane, sequence) -> false);
    }

    /** @param isCounted selects the messages whose count includes their latest delivery, which return without a record */
    private void release(
            Subscription subscription,
            RedeliveryPolicy policy,
            List<LaneRange> ranges,
            SessionName session,
            Predicate<Consumer> returnedThem,
            BiPredicate<Integer, Long> isCounted) {
        SubscriptionDelivery delivery = dispatcher.of(subscription);
        delivery.onReleasing(ranges, null);
        Runnable returned = returning.add(subscription, ranges);
        DestinationSettings settings = policy.over(subscription.destination().settings());
        boolean mayDie = !removals.isThereAlready(settings.deadLetterQueue(), subscription);
        RangeBuilder dead = new RangeBuilder();
        Map<Long, RangeBuilder> byDueTime = new LinkedHashMap<>();
        RangeBuilder uncounted = new RangeBuilder();
        RangeBuilder countedBefore = new RangeBuilder();
        int newCounts = 0;
        int lastDeliveries = 0;
        RangeBuilder target = dead;
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                boolean counted = isCounted.test(range.lane(), s);
                // Each planned stop flags all that a gateway's client has prefetched, so for a gateway only counted
                // deliveries
                // are attempts.
                int deliveries = policy.isOfGateway() && !counted
                        ? 1 + subscription.releasedCount(range.lane(), s)
                        : subscription.nextDeliveryCount(range.lane(), s) - (counted ? 1 : 0);
                if (deliveries != lastDeliveries) {
                    lastDeliveries = deliveries;
                    target = mayDie && settings.isExhausted(deliveries)
                            ? dead
                            : byDueTime.computeIfAbsent(dueMs(settings, deliveries), due -> new RangeBuilder());
                }
                if (counted && target != dead) {
                    countedBefore.add(range.lane(), s);
                } else if (target == dead || (deliveries > 1 && subscription.releasedCount(range.lane(), s) > 0)) {
                    target.add(range.lane(), s);
                } else if (counts.admit(subscription.countedMessages() + newCounts, journal.nowMs())) {
                    newCounts++;
                    target.add(range.lane(), s);
                } else {
                    uncounted.add(range.lane(), s);
                }
            }
        }
        List<LaneRange> deadRanges = dead.build();
        if (!deadRanges.isEmpty()) {
            removals.remove(MoveReason.DELIVERIES_USED_UP, settings.deadLetterQueue(), subscription, deadRanges);
        }
        long releaser = delivery.fingerprintOf(returnedThem, session);
        byDueTime.forEach((dueMs, builder) -> release(subscription, dueMs, releaser, builder.build()));
        List<LaneRange> flagged = uncounted.build();
        flagged.forEach(subscription::flagUpTo);
        int admitted = newCounts;
        Runnable released = delivery.onceReleased(ranges, session, returnedThem);
        journal.whenApplied(() -> {
            counts.onApplied(admitted);
            makeAvailable(subscription, countedBefore.build());
            makeAvailable(subscription, flagged); // not earlier: the rollback that returns them may still be lost
            returned.run();
            released.run();
        });
    }

    /** Dead-letters taken messages; returns false, without a change, if they are in their dead-letter queue already. */
    public boolean deadLetter(Subscription subscription, RedeliveryPolicy policy, List<LaneRange> ranges) {
        String target = policy.over(subscription.destination().settings()).deadLetterQueue();
        if (removals.isThereAlready(target, subscription)) {
            return false;
        }
        dispatcher.of(subscription).onReleasing(ranges, null);
        removals.remove(MoveReason.DELIVERIES_USED_UP, target, subscription, ranges);
        return true;
    }

    private void makeAvailable(Subscription subscription, List<LaneRange> ranges) {
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence() && !subscription.isDeleted(); s++) {
                state.transientChanges().giveBack(subscription, range.lane(), s);
            }
        }
    }

    private long dueMs(DestinationSettings settings, int deliveries) {
        long delayMs = settings.delayAfterDeliveriesMs(deliveries);
        return delayMs == 0 ? 0 : journal.wallClockMs() + delayMs;
    }

    /** Whether a message's release is appended and not yet applied. */
    public boolean isReturning(Subscription subscription, int lane, long sequence) {
        return returning.contains(subscription, lane, sequence);
    }

    /**
     * Releases a rolled-back transaction's messages. An open consumer that keeps copies gets them back at once. So does any consumer if a
     * leader change has counted the delivery already.
     */
    public void rollBack(
            long transaction,
            Subscription subscription,
            RedeliveryPolicy policy,
            List<LaneRange> ranges,
            SessionName session,
            Predicate<Consumer> returnedThem) {
        SubscriptionDelivery delivery = dispatcher.of(subscription);
        boolean kept = policy.keepsCopies() && delivery.consumers().keep(returnedThem, ranges);
        release(
                subscription,
                kept ? policy.withoutDelay().withoutLimit() : policy,
                ranges,
                session,
                returnedThem,
                (lane, sequence) -> subscription.releaser(lane, sequence) == transaction
                        || delivery.isCountedByMark(lane, sequence));
    }

    private void release(Subscription subscription, long dueMs, long releaser, List<LaneRange> ranges) {
        List<LaneRange> durable = ranges.stream()
                .filter(range -> subscription.isDurable(range.lane()))
                .toList();
        if (!durable.isEmpty()) {
            journal.append(durable, part -> journal.write.released(subscription.id(), dueMs, part, releaser));
        }
        for (LaneRange range : ranges) {
            if (!subscription.isDurable(range.lane())) {
                state.transientChanges().release(subscription, range, dueMs, releaser);
            }
        }
    }

    /**
     * Ends the delays that are due; returns whether more are. The end is logged, or a next leader with a slower clock
     * could delay a message that was already dispatched.
     */
    boolean run(int atMost) {
        Map<Subscription, RangeBuilder> delayEnded = new LinkedHashMap<>();
        for (int i = 0; i < atMost && nextDueMs() <= journal.wallClockMs(); i++) {
            DelayedRedelivery redelivery = delayed.remove();
            Subscription subscription = redelivery.subscription();
            LaneProgress progress = subscription.isDeleted() ? null : subscription.lane(redelivery.lane());
            boolean same = subscription.redeliveryDueMs(redelivery.lane(), redelivery.sequence()) == redelivery.dueMs();
            if (progress == null || !same || !progress.isPending(redelivery.sequence())) {
                continue;
            }
            if (subscription.isDurable(redelivery.lane())) {
                delayEnded
                        .computeIfAbsent(subscription, any -> new RangeBuilder())
                        .add(redelivery.lane(), redelivery.sequence());
            } else {
                state.transientChanges().giveBack(subscription, redelivery.lane(), redelivery.sequence());
            }
        }
        delayEnded.forEach((subscription, ranges) -> endDelay(subscription, ranges.build()));
        return nextDueMs() <= journal.wallClockMs();
    }

    private void endDelay(Subscription subscription, List<LaneRange> ranges) {
        Runnable returned = returning.add(subscription, ranges);
        journal.append(ranges, part -> journal.write.redeliveryDue(subscription.id(), journal.wallClockMs(), part));
        journal.whenApplied(returned);
    }

    long nextDueMs() {
        DelayedRedelivery next = delayed.peek();
        return next == null ? PartitionTimers.NEVER : next.dueMs();
    }
}
