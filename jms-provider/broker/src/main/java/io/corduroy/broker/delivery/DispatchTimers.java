package io.corduroy.broker.delivery;

import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks what a subscription's dispatch waits for. Reservations hold messages back, and one alarm serves suspected
 * poison messages, the memory limit and recalls.
 */
final class DispatchTimers {
    private static final Logger LOG = LoggerFactory.getLogger(DispatchTimers.class);

    private static final long RECALL_INTERVAL_MS = 20;

    private final Dispatcher dispatcher;
    private final SubscriptionDelivery delivery;
    private final Subscription subscription;
    private final ConsumerList consumers;
    private final InFlightTracker holdings;
    private final PoisonMessageDetector suspects;

    /** When the next alarm is due. */
    private long alarmMs = PrefetchRecaller.NEVER;

    private long nextRecallMs = Long.MIN_VALUE;

    /** Whether a consumer skipped a message that is reserved for another. */
    private boolean skippedReserved;
    /** Whether a consumer waits for a message to be settled. */
    private boolean waitsForSettlement;

    DispatchTimers(
            Dispatcher dispatcher,
            SubscriptionDelivery delivery,
            InFlightTracker holdings,
            PoisonMessageDetector suspects) {
        this.dispatcher = dispatcher;
        this.delivery = delivery;
        this.subscription = delivery.subscription();
        this.consumers = delivery.consumers();
        this.holdings = holdings;
        this.suspects = suspects;
    }

    /** Whether a message would be out of order for a consumer, which then leaves it to one that has reserved it. */
    boolean isLateFor(Consumer consumer, int lane, long sequence) {
        boolean late = consumer.order.isLate(lane, sequence) && !consumer.order.reserves(lane, sequence);
        return late && consumer.mode() != Mode.EXCLUSIVE;
    }

    /** Searches all consumers for the one that a {@linkplain #isLateFor late} message is reserved for; null if there is none. */
    @Nullable
    Consumer reservedFor(Consumer consumer, int lane, long sequence, boolean grouped, Predicate<Consumer> selects) {
        Consumer other = consumers.firstCurrent(each -> each.order.reserves(lane, sequence) && selects.test(each));
        if (other == null && !grouped && hasRolledBack(consumer, lane, sequence)) {
            other = consumers.firstCurrent(each -> each.order.mayHaveHad(lane, sequence)
                    && !hasRolledBack(each, lane, sequence)
                    && selects.test(each));
        }
        skippedReserved |= other != null;
        return other;
    }

    /** The consumer that {@linkplain ConsumerList#keep keeps} a message; null if there is none. */
    @Nullable
    Consumer keeperOf(int lane, long sequence) {
        if (!consumers.mayKeep() || subscription.nextDeliveryCount(lane, sequence) == 1) {
            return null;
        }
        Consumer keeper = consumers.firstCurrent(each -> each.order.kept.contains(lane, sequence));
        skippedReserved |= keeper != null;
        return keeper;
    }

    private boolean hasRolledBack(Consumer consumer, int lane, long sequence) {
        return subscription.releaser(lane, sequence) == consumer.sessionName().fingerprint();
    }

    boolean mustSettleFirst(Consumer consumer, int lane, long sequence) {
        long nowMs = dispatcher.port.nowMs();
        long untilMs = suspects.waitsUntilMs(consumer, lane, sequence, nowMs);
        if (!holdings.hasRoomFor(consumer)) {
            untilMs = nowMs + DeliveryBudget.RETRY_MS;
            if (!consumer.warnedOfLimit) {
                consumer.warnedOfLimit = true;
                LOG.warn(
                        "dispatch paused at the memory limit for unsettled messages; acknowledge or commit more often,"
                                + " or increase the heap: partition={} destination={} heldByConsumer={}",
                        dispatcher.port.partition(),
                        subscription.destination().name(),
                        consumer.heldCount());
            }
        }
        if (untilMs != 0) {
            waitsForSettlement = true;
            alarmAt(untilMs);
        }
        return untilMs != 0;
    }

    void reviewReserved() {
        if (skippedReserved) {
            skippedReserved = false;
            delivery.onFreed();
        }
    }

    void onRoom() {
        if (waitsForSettlement) {
            waitsForSettlement = false;
            delivery.schedule();
        }
    }

    void recall(boolean competing) {
        long nowMs = dispatcher.port.nowMs();
        int partition = dispatcher.port.partition();
        if (nowMs < nextRecallMs) {
            alarmAt(nextRecallMs);
            return;
        }
        nextRecallMs = consumers.all().size() > dispatcher.port.tuning().get(Threshold.FEW_CONSUMERS)
                ? nowMs + RECALL_INTERVAL_MS
                : Long.MIN_VALUE;
        alarmAt(PrefetchRecaller.considerPriority(consumers.all(), subscription, partition, nowMs));
        if (competing) {
            alarmAt(PrefetchRecaller.considerStalled(consumers.all(), partition, nowMs));
        }
        if (competing && !holdings.areGroupsUsed()) {
            alarmAt(PrefetchRecaller.consider(consumers.all(), subscription, partition, nowMs));
        }
    }

    void awaitWatchers(ConsumerNotifier watchers) {
        long nowMs = dispatcher.port.nowMs();
        long dueMs = watchers.endRound(nowMs);
        if (dueMs <= nowMs) {
            delivery.signal();
        } else {
            alarmAt(dueMs);
        }
    }

    void onAlarm(long dueMs) {
        if (dueMs == alarmMs) {
            alarmMs = PrefetchRecaller.NEVER;
            delivery.schedule();
        }
    }

    private void alarmAt(long dueMs) {
        if (dueMs < alarmMs) {
            alarmMs = dueMs;
            dispatcher.signalAt(dueMs, delivery);
        }
    }
}
