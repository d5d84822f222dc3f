package io.corduroy.broker.timer;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.destination.DeadLetterRouter;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.LaneRange;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds expired messages by the leader's clock (Jakarta Messaging 3.1, 3.4.9), as dispatch reports them and in a background
 * sweep. The sweep takes a bounded step per turn, keeps its place, and skips index chunks without expired messages. In-flight
 * messages are left to their consumers.
 */
public final class ExpiryScanner {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryScanner.class);
    private static final int MAX_WARNINGS = 1_000;
    private static final int INTERVAL_MS = 1_000;

    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final DeadLetterRouter removals;
    private final SelectorSweep selectors;

    /** False while the node starts, and may still give a destination an expiry queue. */
    private final BooleanSupplier isServing;

    /** Expired and taken, not yet removed; in order. */
    private Map<Subscription, RangeBuilder> found = new LinkedHashMap<>();

    private final Set<DestinationName> warned = new HashSet<>();

    private int foundCount;
    private long nextSweepMs;
    private long[] destinations = {};
    private int swept;

    /** The destinations that need further steps, in the order of their turns. */
    private final Map<Destination, Place> unfinished = new LinkedHashMap<>();

    /** How many more subscriptions and entries this step may visit. */
    private int visitsLeft;

    /** Where the sweep of a destination continues. If subscriptions change meanwhile, the next sweep finds what this one skips. */
    private static final class Place {
        int subscription;
        int lane;
        long sequence;
    }

    public ExpiryScanner(
            PartitionContext context, Dispatcher dispatcher, DeadLetterRouter removals, SelectorSweep selectors) {
        this.isServing = () -> context.shell().servingSinceMs() != Long.MAX_VALUE;
        this.state = context.state();
        this.journal = context.journal();
        this.dispatcher = dispatcher;
        this.removals = removals;
        this.selectors = selectors;
    }

    /** Takes an expired message for removal. */
    public void onExpired(Subscription subscription, int lane, long sequence) {
        state.transientChanges().take(subscription, new LaneRange(lane, sequence, sequence));
        found.computeIfAbsent(subscription, any -> new RangeBuilder()).add(lane, sequence);
        foundCount++;
    }

    /**
     * Starts or continues a sweep; returns whether more work is ready.
     *
     * @param visited called for each destination, about once a second
     */
    boolean sweep(int atMost, Consumer<Destination> visited) {
        if (swept == destinations.length && journal.nowMs() >= nextSweepMs && isServing.getAsBoolean()) {
            nextSweepMs = journal.nowMs() + INTERVAL_MS;
            destinations = state.destinations().sortedKeys();
            swept = 0;
        }
        visitsLeft = state.tuning().get(Threshold.ENTRIES_PER_STEP);
        int end = Math.min(destinations.length, swept + state.tuning().get(Threshold.EXPIRY_DESTINATIONS_PER_STEP));
        while (swept < end && mayContinue(atMost)) {
            Destination destination = state.destination(destinations[swept++]);
            if (destination != null && !destination.name().isOutbox() && !unfinished.containsKey(destination)) {
                step(destination, new Place(), atMost, visited);
            }
        }
        while (!unfinished.isEmpty() && mayContinue(atMost)) {
            Destination destination = unfinished.keySet().iterator().next();
            step(destination, Objects.requireNonNull(unfinished.remove(destination)), atMost, visited);
        }
        return swept < destinations.length || !unfinished.isEmpty();
    }

    private boolean mayContinue(int atMost) {
        return foundCount < atMost && visitsLeft > 0;
    }

    private void step(Destination destination, Place place, int atMost, Consumer<Destination> visited) {
        if (destination.isDeleted()) {
            return;
        }
        List<Subscription> subscriptions = destination.subscriptions();
        for (; place.lane < LaneRange.LANES; place.lane++, place.subscription = 0) {
            Lane lane = destination.laneIfPresent(place.lane);
            if (lane == null
                    || (place.subscription == 0
                            && place.sequence == 0
                            && lane.nextExpired(0, journal.wallClockMs()) < 0)) {
                continue;
            }
            for (; place.subscription < subscriptions.size(); place.subscription++, place.sequence = 0) {
                if (!step(subscriptions.get(place.subscription), place, atMost)) {
                    unfinished.put(destination, place);
                    return;
                }
            }
        }
        visited.accept(destination);
    }

    /** Intersects a subscription's available entries in one lane with the expired ones; returns false if it is not finished. */
    private boolean step(Subscription subscription, Place place, int atMost) {
        LaneProgress progress = Objects.requireNonNull(subscription.lane(place.lane));
        // Clients of the previous epoch may hold the withheld messages.
        if (dispatcher.isWithholding(subscription) && subscription.isDurable(place.lane)) {
            place.sequence = Math.max(place.sequence, progress.redeliveredBelow());
        }
        // What the selector rejects must not go to the expiry queue.
        long end = selectors.sweptBelow(subscription, place.lane);
        while (mayContinue(atMost)) {
            visitsLeft--;
            dispatcher.countVisit();
            long available = progress.nextUntaken(place.sequence);
            long expired = available < 0 ? -1 : progress.lane().nextExpired(available, journal.wallClockMs());
            if (expired < 0 || expired >= end) {
                return true;
            }
            if (expired == available) {
                onExpired(subscription, place.lane, expired);
            }
            place.sequence = expired == available ? expired + 1 : expired;
        }
        return false;
    }

    /** Whether expired messages await removal. */
    boolean hasFound() {
        return !found.isEmpty();
    }

    /** Removes the expired messages found so far. */
    void removeFound() {
        while (!found.isEmpty()) {
            Subscription subscription = found.keySet().iterator().next();
            RangeBuilder ranges = found.get(subscription);
            if (ranges != null && !subscription.isDeleted()) {
                warnOfFirstDiscard(subscription.destination());
                removals.remove(
                        MoveReason.EXPIRED,
                        subscription.destination().settings().expiryQueue(),
                        subscription,
                        ranges.build());
            }
            found.remove(subscription);
        }
        foundCount = 0;
    }

    /** ActiveMQ Classic and Artemis keep expired messages by default, so an operator may not expect this. */
    private void warnOfFirstDiscard(Destination destination) {
        DestinationName name = destination.name().withQueuePartition(0);
        if (destination.settings().expiryQueue().isEmpty()
                && !name.kind().isTemporary()
                && warned.size() < MAX_WARNINGS
                && warned.add(name)) {
            LOG.warn(
                    "an expired message was discarded, and further ones are not logged; set expiry-queue to keep them: destination={}",
                    name);
        }
    }
}
