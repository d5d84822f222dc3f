package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes back prefetched messages that wait unseen in a client, for three reasons.
 *
 * <ul>
 *   <li>The consumer is slow for what it holds, and an idle one that has received nothing later can take them in order.
 *   <li>The consumer is stalled (abandoned, or in a long job), and any other one is idle.
 *   <li>They fill the consumer's window while a message of higher priority waits in the broker.
 * </ul>
 *
 * <p>{@link RedeliveryBarrier} recalls for a fourth reason. {@link ConsumerOrder} decides who may have the messages afterwards.
 */
final class PrefetchRecaller {
    static final long FIRST_TIMEOUT_MS = 250;
    static final long MAX_TIMEOUT_MS = 8_000;
    /** A consumer that settles nothing for this long is stalled. */
    private static final long STALL_MS = 5_000;
    /** No consumer is slow, and none can become so. */
    static final long NEVER = Long.MAX_VALUE;

    private PrefetchRecaller() {}

    /**
     * Recalls from slow consumers if another one is idle.
     *
     * @param consumers of a subscription with no available message; the idle ones are marked exhausted
     * @return when to look again
     */
    static long consider(List<Consumer> consumers, Subscription subscription, int partition, long nowMs) {
        int least = leastHeldByIdle(consumers);
        if (least < 0) {
            return NEVER;
        }
        long nextMs = NEVER;
        for (int i = 0; i < consumers.size(); i++) {
            Consumer slow = consumers.get(i);
            if (!hoards(slow, least)) {
                continue;
            }
            long dueMs = (mayHaveUnseen(slow) ? slow.recalls.paceMs : slow.recalls.progressMs) + slow.recalls.timeoutMs;
            if (dueMs > nowMs) {
                nextMs = Math.min(nextMs, dueMs);
            } else if (hasIdleTaker(slow, consumers, subscription)) {
                slow.recall(partition, nowMs);
            } else {
                slow.recalls.postpone(nowMs);
                nextMs = Math.min(nextMs, nowMs + slow.recalls.timeoutMs);
            }
        }
        return nextMs;
    }

    /** Recalls from stalled consumers if another one is idle; returns when to look again. */
    static long considerStalled(List<Consumer> consumers, int partition, long nowMs) {
        int idle = 0;
        for (int i = 0; i < consumers.size(); i++) {
            idle += isIdle(consumers.get(i)) ? 1 : 0;
        }
        long nextMs = NEVER;
        for (int i = 0; i < consumers.size() && idle > 0; i++) {
            Consumer each = consumers.get(i);
            if (!mayHaveUnseen(each) || (idle == 1 && isIdle(each))) {
                continue;
            }
            long dueMs = each.recalls.activeMs + STALL_MS;
            if (dueMs > nowMs) {
                nextMs = Math.min(nextMs, dueMs);
            } else {
                each.recalls.activeMs = nowMs;
                each.recall(partition, nowMs);
            }
        }
        return nextMs;
    }

    /** Recalls from consumers whose full window keeps out a message of higher priority; returns when to look again. */
    static long considerPriority(List<Consumer> consumers, Subscription subscription, int partition, long nowMs) {
        long nextMs = NEVER;
        for (int i = 0; i < consumers.size(); i++) {
            Consumer each = consumers.get(i);
            if (each.credit() > 0 || each.exhausted || !hasUrgentFor(each, subscription) || !mayHaveUnseen(each)) {
                continue;
            }
            long dueMs = each.recalls.dispatchedMs + FIRST_TIMEOUT_MS; // a fast consumer grants credit before that
            if (dueMs > nowMs) {
                nextMs = Math.min(nextMs, dueMs);
            } else {
                each.recall(partition, nowMs);
            }
        }
        return nextMs;
    }

    private static boolean mayHaveUnseen(Consumer consumer) {
        return consumer.heldCount() > 0
                && consumer.recalls.lowestUnseenPriority != RecallState.NOTHING_UNSEEN
                && !consumer.isClosed()
                && !consumer.isRecalled()
                && consumer.link().isWritable();
    }

    private static boolean hasUrgentFor(Consumer consumer, Subscription subscription) {
        SubscriptionDelivery delivery = consumer.delivery();
        for (int priority = consumer.recalls.lowestUnseenPriority + 1;
                priority < SubscriptionDelivery.PRIORITIES;
                priority++) {
            for (int lane = priority; lane < LaneRange.LANES; lane += SubscriptionDelivery.PRIORITIES) {
                LaneProgress progress = subscription.lane(lane);
                if (progress != null && delivery != null && delivery.hasCandidate(consumer, lane, progress)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The fewest messages that an idle consumer holds; −1 if none is idle. */
    private static int leastHeldByIdle(List<Consumer> consumers) {
        int least = -1;
        for (int i = 0; i < consumers.size(); i++) {
            Consumer each = consumers.get(i);
            if (isIdle(each) && (least < 0 || each.heldCount() < least)) {
                least = each.heldCount();
            }
        }
        return least;
    }

    private static boolean isIdle(Consumer consumer) {
        return consumer.mode() == Mode.SHARED && consumer.exhausted && consumer.canTake();
    }

    private static boolean hoards(Consumer consumer, int heldByIdle) {
        return consumer.mode() == Mode.SHARED
                && !consumer.isClosed()
                && !consumer.isRecalled()
                && consumer.heldCount() > 1
                && consumer.heldCount() > 2 * heldByIdle
                && consumer.link().isWritable();
    }

    private static boolean hasIdleTaker(Consumer slow, List<Consumer> consumers, Subscription subscription) {
        List<LaneRange> held = slow.heldRanges();
        for (Consumer each : consumers) {
            if (each != slow
                    && isIdle(each)
                    && hoards(slow, each.heldCount())
                    && takesAllOf(each.selector(), slow.selector())
                    && comesBefore(held, each, subscription)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the idle consumer has received nothing later than the held messages, or than several of them. Any consumer may have received those
     * dispatched before a restart.
     */
    private static boolean comesBefore(List<LaneRange> held, Consumer idle, Subscription subscription) {
        boolean all = true;
        long inOrder = 0;
        for (LaneRange range : held) {
            LaneProgress progress = subscription.lane(range.lane());
            long before = progress == null ? 0 : progress.redeliveredBelow();
            if (range.firstSequence() < before || idle.order.isLate(range.lane(), range.firstSequence())) {
                all = false;
            } else {
                inOrder += range.count();
            }
        }
        return all || inOrder > 2;
    }

    private static boolean takesAllOf(@Nullable Selector idle, @Nullable Selector slow) {
        return idle == null || idle.equals(slow);
    }
}
