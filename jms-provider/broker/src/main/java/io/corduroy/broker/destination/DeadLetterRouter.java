package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes expired or undeliverable messages from a subscription. It discards them or moves them to the configured
 * queue, which is created on demand, through {@link OutboxMover} if that is on another partition.
 */
public record DeadLetterRouter(
        PartitionState state,
        Journal journal,
        DestinationPlacement placement,
        OutboxMover outboxes,
        DeadLetterCopies copies) {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterRouter.class);
    private static final int FIRST_TRANSIENT = LaneRange.FIRST_TRANSIENT;

    /** Whether the messages are already in the configured target queue; an empty name means none. */
    public boolean isThereAlready(String target, Subscription subscription) {
        DestinationName own = subscription.destination().name().withQueuePartition(0);
        return !target.isEmpty()
                && (own.isOutbox() || own.equals(queue(target)) || own.equals(placement.queueHere(target)));
    }

    private static DestinationName queue(String name) {
        return new DestinationName(DestinationName.Kind.QUEUE, name);
    }

    /** Without a forwarder a message cannot leave its partition, so NAME.n stands in for a queue elsewhere. */
    private DestinationName localQueue(Subscription from, String named) {
        Destination source = from.destination();
        if (outboxes.canForward()
                && !source.isQueue()
                && from.isDurable()
                && !from.feedsQueue()
                && Feature.SUBSCRIPTION_VERBS.isAt(journal.level())) {
            return outboxes.openFrom(SubscriptionAddress.of(source.name(), from.spec()), queue(named))
                    .orElseGet(() -> outboxes.localQueueFor(source, queue(named)));
        }
        if (outboxes.canForward() && needsOwnOrigin(from.destination())) {
            return outboxes.openFrom(from.destination().name(), queue(named));
        }
        return outboxes.canForward()
                ? outboxes.localQueueFor(from.destination(), queue(named))
                : placement.queueHere(named);
    }

    /**
     * Removes taken messages that no consumer holds.
     *
     * @param named the configured target queue; empty for none
     */
    public void remove(MoveReason reason, String named, Subscription subscription, List<LaneRange> ranges) {
        if (subscription.destination().settings().deadLetterNonPersistent()) {
            removeTo(reason, named, subscription, ranges);
            return;
        }
        ranges.stream()
                .collect(Collectors.partitioningBy(DeadLetterRouter::isNonPersistent))
                .forEach((discarded, part) -> {
                    if (!part.isEmpty()) {
                        removeTo(reason, discarded ? "" : named, subscription, part);
                    }
                });
    }

    private static boolean isNonPersistent(LaneRange range) {
        return range.lane() >= FIRST_TRANSIENT && range.lane() < LaneRange.FIRST_PERSISTENT_FOR_NOBODY;
    }

    private void removeTo(MoveReason reason, String named, Subscription subscription, List<LaneRange> ranges) {
        List<LaneRange> durable = new ArrayList<>();
        List<LaneRange> volatiles = new ArrayList<>();
        boolean moves = !named.isEmpty() && !isThereAlready(named, subscription) && !subscription.isEnding();
        if (reason == MoveReason.DELIVERIES_USED_UP) {
            LOG.warn(
                    "messages dead-lettered: destination={} subscription={} messages={} target={}",
                    subscription.destination().name(),
                    subscription.spec().name(),
                    ranges.stream().mapToLong(LaneRange::count).sum(),
                    moves ? named : "(discarded)");
        }
        for (LaneRange range : ranges) {
            if (subscription.isDurable(range.lane())) {
                durable.add(range);
            } else if (!moves) {
                state.transientChanges().remove(reason, subscription, range);
            } else if (range.lane() >= FIRST_TRANSIENT) {
                volatiles.add(range);
            } else {
                copies.add(reason, subscription, range, () -> persistingQueue(named));
            }
        }
        if (!moves && !durable.isEmpty()) {
            journal.append(durable, part -> journal.write.removed(reason, subscription.id(), part));
        } else if (!durable.isEmpty() || !volatiles.isEmpty()) {
            boolean persists =
                    volatiles.stream().anyMatch(range -> range.lane() >= LaneRange.FIRST_PERSISTENT_FOR_NOBODY);
            outboxes.move(
                    reason,
                    subscription,
                    durable,
                    volatiles,
                    persists ? persistingQueue(named) : localQueue(subscription, named));
        }
    }

    /** For PERSISTENT messages in the transient log: forwarding makes them durable, even if the target is on this partition. */
    private DestinationName persistingQueue(String named) {
        return outboxes.canForward() ? outboxes.open(queue(named)) : placement.queueHere(named);
    }

    /**
     * The records of a fork or bound queue name a destination that already has the message, so a retry must not return
     * them there. Those of a queue that is deleted when idle would soon name none.
     */
    private boolean needsOwnOrigin(Destination source) {
        return state.replays().isFork(source)
                || source.isBound()
                || (source.isQueue() && source.deleteAfterIdleMs() > 0);
    }
}
