package io.corduroy.broker.timer;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.destination.DeadLetterRouter;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.LaneRange;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds expired messages by the leader's clock (Jakarta Messaging 3.1, 3.4.9), during dispatch and in a background
 * sweep. The sweep visits some destinations per turn and skips index chunks without expired messages. In-flight
 * messages are left to their consumers.
 */
public final class Expiry {
    private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);
    private static final int MAX_WARNINGS = 1_000;
    private static final int INTERVAL_MS = 1_000;
    private static final int DESTINATIONS_PER_STEP = 128;

    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final DeadLetterRouter removals;
    private final SelectorSweep selectors;
    /** Expired and taken, not yet removed; in order. */
    private Map<Subscription, RangeBuilder> found = new LinkedHashMap<>();

    private final Set<DestinationName> warned = new HashSet<>();

    private int foundCount;
    private long nextSweepMs;
    private long[] destinations = {};
    private int swept;

    public Expiry(
            PartitionState state,
            Journal journal,
            Dispatcher dispatcher,
            DeadLetterRouter removals,
            SelectorSweep selectors) {
        this.state = state;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.removals = removals;
        this.selectors = selectors;
    }

    /** Takes an expired message for removal. */
    public void onExpired(Subscription subscription, int lane, long sequence) {
        state.volatileChanges().take(subscription, new LaneRange(lane, sequence, sequence));
        found.computeIfAbsent(subscription, any -> new RangeBuilder()).add(lane, sequence);
        foundCount++;
    }

    /**
     * Starts or continues a sweep; returns whether more work is ready.
     *
     * @param visited called for each destination, about once a second
     */
    boolean sweep(int atMost, Consumer<Destination> visited) {
        if (swept == destinations.length) {
            if (journal.nowMs() < nextSweepMs) {
                return false;
            }
            nextSweepMs = journal.nowMs() + INTERVAL_MS;
            destinations = state.destinations().sortedKeys();
            swept = 0;
        }
        int end = Math.min(destinations.length, swept + DESTINATIONS_PER_STEP);
        while (swept < end && foundCount < atMost) {
            Destination destination = state.destination(destinations[swept]);
            if (destination == null || destination.name().isOutbox()) {
                swept++;
            } else if (sweep(destination, atMost)) {
                visited.accept(destination);
                swept++;
            }
        }
        return swept < destinations.length;
    }

    /** Sweeps one destination; returns false if it is not finished. */
    private boolean sweep(Destination destination, int atMost) {
        for (Subscription subscription : destination.subscriptions()) {
            for (int number = 0; number < LaneRange.LANES; number++) {
                LaneProgress progress = subscription.lane(number);
                if (progress != null && !sweep(subscription, number, progress, atMost)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean sweep(Subscription subscription, int number, LaneProgress progress, int atMost) {
        Lane lane = progress.lane();
        // Clients of the previous epoch may hold the withheld messages.
        boolean withheld = dispatcher.isWithholding(subscription) && subscription.isDurable(number);
        long from = withheld ? progress.redeliveredBelow() : 0;
        // What the selector rejects must not go to the expiry queue.
        long end = selectors.sweptBelow(subscription, number);
        for (long s = lane.nextExpired(from, journal.wallClockMs());
                s >= 0 && s < end;
                s = lane.nextExpired(s + 1, journal.wallClockMs())) {
            if (progress.isPending(s) && !progress.isTaken(s)) {
                if (foundCount >= atMost) {
                    return false;
                }
                onExpired(subscription, number, s);
            }
        }
        return true;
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
        DestinationName name = destination.name().withShare(0);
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
