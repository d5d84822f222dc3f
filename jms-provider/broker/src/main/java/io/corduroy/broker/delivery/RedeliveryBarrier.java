package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.value.LaneRange;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps later messages behind those that an application has released (Jakarta Messaging 3.1, 6.2.10).
 *
 * <p>When returned messages are back in their lane, the prefetch of the returning session is recalled, and that of an
 * only consumer. The recall precedes the response to the rollback, so the application continues with an empty buffer,
 * which is then filled in lane order. With {@code redelivery-blocking}, a consumer also gets nothing during the
 * redelivery delay.
 */
final class RedeliveryBarrier {
    private final SubscriptionDelivery delivery;
    private final Subscription subscription;
    private final ConsumerList consumers;
    private final InFlightTracker holdings;
    private final DelayWaits waits;

    /** By lane, the last message that came back while its session was away. It may have no record of its count. */
    private Map<Integer, Long> lastReturned = Map.of();

    RedeliveryBarrier(SubscriptionDelivery delivery, InFlightTracker holdings, Tuning tuning) {
        this.delivery = delivery;
        this.subscription = delivery.subscription();
        this.consumers = delivery.consumers();
        this.holdings = holdings;
        this.waits = new DelayWaits(consumers, tuning.get(Threshold.MAX_CLOSED_WAITS));
    }

    /** Each of the messages is now available, delayed, dispatched again or a dead letter. */
    void onBack(List<LaneRange> ranges, long session, @Nullable Consumer releaser, Predicate<Consumer> returnedThem) {
        RangeBuilder pending = new RangeBuilder();
        RangeBuilder delayed = new RangeBuilder();
        for (LaneRange range : ranges) {
            LaneProgress progress = subscription.lane(range.lane());
            for (long s = range.firstSequence(); progress != null && s <= range.lastSequence(); s++) {
                if (holdings.holder(range.lane(), s) == MessageHolder.Nobody.DELAYED) {
                    delayed.add(range.lane(), s);
                } else if (progress.isPending(s)) {
                    pending.add(range.lane(), s);
                }
            }
        }
        List<Consumer> current =
                consumers.all().stream().filter(Consumer::isCurrent).toList();
        List<Consumer> returners = current.stream().filter(returnedThem).toList();
        returners.forEach(each -> waits.add(each.sessionFingerprint(), each, delayed.build()));
        if (returners.isEmpty()) {
            waits.add(session, releaser, delayed.build());
            lastReturned = new HashMap<>(lastReturned); // most subscriptions never need a map
            pending.build().forEach(range -> lastReturned.merge(range.lane(), range.lastSequence(), Math::max));
        }
        for (Consumer each : current.size() == 1 ? current : returners) {
            if (isBlocked(each) || pending.build().stream().anyMatch(each.order::holdsLaterThan)) {
                recallPrefetch(each);
            }
        }
        if (holdings.delayedCount() > 0) {
            delivery.schedule(); // delays attributed to these consumers no longer block others
        }
    }

    /** See {@link SubscriptionDelivery#recallGroups}. */
    void recallGroups(Consumer releasing, List<LaneRange> ranges) {
        if (!delivery.mayHaveGroups()) {
            return;
        }
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                holdings.onSeen(releasing, range.lane(), s);
            }
        }
        boolean releasesAll = ranges.stream().mapToLong(LaneRange::count).sum() == releasing.heldCount();
        aheadOf(releasing.sessionName()::isFollowedBy, ranges).stream()
                .filter(each -> each != releasing || !releasesAll)
                .forEach(delivery::recall);
    }

    /** Recalls the consumers that hold messages of the same groups. */
    void recallBehind(Predicate<Consumer> ifUnknown, List<LaneRange> ranges) {
        aheadOf(ifUnknown, ranges).forEach(delivery::recall);
    }

    /** @param ifUnknown selects the consumers that may have more of a group which has not been read yet */
    private Set<Consumer> aheadOf(Predicate<Consumer> ifUnknown, List<LaneRange> ranges) {
        if (!delivery.mayHaveGroups()) {
            return Set.of();
        }
        Set<Consumer> ahead = new LinkedHashSet<>();
        boolean searched = false;
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                if (!subscription.destination().hasHadGroups() || !holdings.isOfUnknownGroup(range.lane(), s)) {
                    ahead.addAll(holdings.inGroupOf(range.lane(), s));
                } else if (!searched) {
                    searched = true;
                    consumers.all().stream()
                            .filter(each -> each.heldCount() > 0 && ifUnknown.test(each))
                            .forEach(ahead::add);
                }
            }
        }
        return ahead;
    }

    /** A recall may have been lost with the previous link or leader. */
    void onResumed(Consumer consumer) {
        boolean groupMayWait = holdings.delayedCount() > 0 && delivery.mayHaveGroups();
        if (consumer.heldCount() > 0 && (groupMayWait || isBlocked(consumer) || hasAvailableRedelivery())) {
            recallPrefetch(consumer);
        }
    }

    private boolean hasAvailableRedelivery() {
        return subscription.hasAvailableRedelivery()
                || lastReturned.entrySet().stream().anyMatch(last -> {
                    LaneProgress progress = subscription.lane(last.getKey());
                    long first = progress == null ? -1 : progress.nextAvailable(0);
                    return first >= 0 && first <= last.getValue();
                });
    }

    private void recallPrefetch(Consumer consumer) {
        if (consumer.heldCount() > 0) {
            delivery.recall(consumer);
        }
    }

    void onOpened(Consumer consumer) {
        if (isBlocking(consumer)) {
            waits.onOpened(consumer);
        }
    }

    /** A message was delayed in an earlier epoch. Unless the log names its session, every blocking consumer waits for it. */
    void onDelayInherited(int lane, long sequence) {
        long session = subscription.releaser(lane, sequence);
        if (session != 0) {
            waits.add(session, null, List.of(new LaneRange(lane, sequence, sequence)));
        }
    }

    void onDelayEnded(int lane, long sequence) {
        waits.onDelayEnded(lane, sequence);
        consumers.all().forEach(each -> each.order.onDelayEnded(lane, sequence));
        delivery.schedule();
    }

    /** Whether a consumer waits for a redelivery delay. */
    boolean isBlocked(Consumer consumer) {
        return isBlocking(consumer) && waits.holdsBack(consumer, holdings.delayedCount());
    }

    private boolean isBlocking(Consumer consumer) {
        return holdings.delayedCount() > 0
                && consumer.redelivery().blocks(subscription.destination().settings());
    }
}
