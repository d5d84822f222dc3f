package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.Load;
import io.corduroy.broker.state.NumberMap;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Subscription;
import io.corduroy.log.Durability;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.OverflowPolicy;
import io.corduroy.protocol.SubscriptionLimits.Limit;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The admission step. It finds the backlogs that a message will enter: its destination, that one's subscriptions, the matching
 * wildcard topics, and the queues that are bound to any of those. The message needs room in all of them, and gets the strongest
 * durability among them. {@link Arrival} says what happens at a limit.
 *
 * <p>Unapplied sends count, so that concurrent producers cannot exceed a limit, and so do delayed messages. The sends of a
 * transaction count from its commit. A message is refused only on what is known to wait: where that is still being counted, a
 * send waits for the result.
 */
public final class Quotas {
    /** After this long, sends go on while a large backlog's bytes are still being counted. */
    private static final int MAX_COUNTING_WAIT_MS = 5_000;

    private final Placement placement;
    private final PartitionState state;
    private final Journal journal;
    private final BoundQueueDepths depths;
    private final NumberMap<Use> uses = new NumberMap<>();

    private static final class Use {
        /** Appended and not yet applied. */
        Load underWay = Load.NONE;

        long countingSinceMs = Long.MAX_VALUE;
    }

    /**
     * A message that asks for room.
     *
     * @param ahead the messages of other producers that come first
     * @param gets tests the full subscriptions that take only some messages
     * @param reportsBefore {@link #reportsAsked} when it first arrived; only a later report can refuse a send
     */
    public record Request(Arrival arrival, long bytes, Load ahead, Predicate<Subscription> gets, long reportsBefore) {
        /** For a message that cannot wait for a report. */
        public Request(Arrival arrival, long bytes, Load ahead, Predicate<Subscription> gets) {
            this(arrival, bytes, ahead, gets, 0);
        }

        /** For a message that any subscription may get. */
        public Request(Arrival arrival, long bytes) {
            this(arrival, bytes, Load.NONE, any -> true);
        }
    }

    public Quotas(Placement placement, PartitionState state, Journal journal, BoundQueueDepths depths) {
        this.placement = placement;
        this.depths = depths;
        this.state = state;
        this.journal = journal;
    }

    /** A topic is also subject to the limits of its bound queues. */
    private static boolean isCounted(Destination destination) {
        DestinationSettings settings = destination.settings();
        return settings.maxMessages() > 0
                || settings.maxBytes() > 0
                || !destination.subscriptionLimits().isEmpty()
                || destination.hasBindings();
    }

    // Durability

    /** The strongest durability among the backlogs that a destination's messages can enter. */
    public Durability durabilityOf(Destination destination) {
        return state.routes().any(destination, each -> requiresFsync(each, each == destination))
                ? Durability.FORCED
                : journal.durabilityOf(destination.settings());
    }

    private boolean requiresFsync(Destination destination, boolean isTarget) {
        if (journal.durabilityOf(destination.settings()) == Durability.FORCED
                && (isTarget || destination.hasDurableSubscription())) {
            return true;
        }
        for (int i = 0;
                destination.hasBindings() && i < destination.subscriptions().size();
                i++) {
            DestinationName queue = destination.subscriptions().get(i).boundQueue();
            if (queue != null && durabilityOf(queue) == Durability.FORCED) {
                return true;
            }
        }
        return false;
    }

    private Durability durabilityOf(DestinationName queue) {
        Destination here = depths.wholeHere(queue);
        return here == null ? depths.durabilityOf(queue) : journal.durabilityOf(here.settings());
    }

    // Limits

    /** How often this partition has asked another how full a bound queue is. */
    public long reportsAsked() {
        return depths.asked();
    }

    /** The limit that keeps a message out; null if there is room. */
    public @Nullable Overflow overflow(Destination destination, Request request) {
        Overflow full = null;
        List<Destination> wildcards = state.routes().wildcardsOf(destination);
        for (int i = 0; i < wildcards.size() && !isSure(full); i++) {
            full = surer(full, overflow(wildcards.get(i), request));
        }
        if (isSure(full) || (!isCounted(destination) && destination.relay() == null)) {
            return full;
        }
        Load arriving = request.ahead.plus(underWayTo(destination));
        full = surer(full, overflowOf(destination, arriving.plus(delayedFor(destination)), request));
        if (!destination.subscriptionLimits().isEmpty() || destination.hasBindings()) {
            for (int i = 0; i < destination.subscriptions().size() && !isSure(full); i++) {
                full = surer(full, overflowOf(destination.subscriptions().get(i), arriving, request));
            }
        }
        // The two directions of a relay must not wait for each other.
        if (destination.relay() != null && request.arrival != Arrival.RELAY) {
            Load relaying = RelayOutbox.backlog(destination, placement, state).plus(arriving);
            full = surer(full, RelayOutbox.overflow(request.arrival, destination, relaying, request.bytes));
        }
        return full;
    }

    private static boolean isSure(@Nullable Overflow overflow) {
        return overflow != null && !overflow.provisional();
    }

    private static @Nullable Overflow surer(@Nullable Overflow first, @Nullable Overflow second) {
        return first == null || (!isSure(first) && isSure(second)) ? second : first;
    }

    private Load underWayTo(Destination destination) {
        Use use = uses.get(destination.id());
        return use == null ? Load.NONE : use.underWay;
    }

    /** The delayed messages that will enter a wildcard topic wait in the matching topics. */
    private static Load delayedFor(Destination destination) {
        Load most = Load.NONE;
        for (int i = 0;
                TopicPattern.isWildcardTopic(destination.name())
                        && i < destination.subscriptions().size();
                i++) {
            Load delayed = destination.subscriptions().get(i).delayed();
            most = delayed.count() > most.count() ? delayed : most;
        }
        return most;
    }

    private @Nullable Overflow overflowOf(Destination destination, Load arriving, Request request) {
        Backlog backlog = Backlog.of(destination);
        if (!backlog.limits(request.arrival)) {
            return null;
        }
        Overflow full = backlog.plus(arriving).overflow(request.arrival, request.bytes);
        if (full != null) {
            return full.withDetail(destination.describeSlowestSubscription(Subscription::depth));
        }
        return isBeingCounted(destination) && request.arrival == Arrival.SEND
                ? Overflow.untilKnown(destination.name())
                : null;
    }

    private boolean isBeingCounted(Destination destination) {
        Use use = useOf(destination);
        if (!destination.hasUncountedBytes()) {
            use.countingSinceMs = Long.MAX_VALUE;
            return false;
        }
        state.unmeasured().add(destination);
        use.countingSinceMs = Math.min(use.countingSinceMs, journal.nowMs());
        return journal.nowMs() < use.countingSinceMs + MAX_COUNTING_WAIT_MS;
    }

    private @Nullable Overflow overflowOf(Subscription subscription, Load arriving, Request request) {
        DestinationName queue = subscription.boundQueue();
        Overflow full = queue == null
                ? overflowOfOwnLimit(subscription, arriving, request.arrival)
                : overflowOfQueue(subscription, queue, arriving, request);
        if (full == null || !subscription.isSelective()) {
            return full;
        }
        return request.gets.test(subscription) ? full.onlyFor(subscription) : null;
    }

    /** A selector may have yet to see the messages on their way, so they can only make a send wait. */
    private @Nullable Overflow overflowOfQueue(
            Subscription binding, DestinationName queue, Load arriving, Request request) {
        Destination here = depths.wholeHere(queue);
        if (here != null && !isCounted(here)) {
            return null;
        }
        Load coming = arriving.plus(binding.pending()).plus(binding.delayed());
        Load sure = binding.isSelective() ? request.ahead : coming;
        if (here == null) {
            return depths.overflow(request, queue, sure, coming.minus(sure));
        }
        Load direct = underWayTo(here);
        Overflow full = overflowOf(here, sure.plus(direct), request);
        boolean mayBeFull = full == null
                && request.arrival == Arrival.SEND
                && Backlog.of(here).plus(coming).plus(direct).overflow(request.arrival, request.bytes) != null;
        return mayBeFull ? Overflow.untilKnown(queue) : full;
    }

    /** Whether one of the next {@code count} messages of this length would be rejected if none is consumed meanwhile. */
    public boolean rejectsWithin(Destination destination, int bytes, int count) {
        Load ahead = new Load(count, (long) count * bytes);
        Overflow full = overflow(destination, new Request(Arrival.IMMEDIATE_SEND, bytes, ahead, any -> true));
        return full != null && !full.blocks();
    }

    private static @Nullable Overflow overflowOfOwnLimit(Subscription subscription, Load arriving, Arrival arrival) {
        Limit limit = limitOf(subscription).orElse(null);
        if (limit == null
                || !arrival.isStoppedBy(limit.policy())
                || subscription.depth() + subscription.delayed().count() + arriving.count() < limit.maxMessages()) {
            return null;
        }
        return new Overflow(
                subscription.describe() + " on " + subscription.destination().name() + " is full: its limit is "
                        + limit.maxMessages() + " messages; consume some, or change the topic's subscription-limits",
                arrival.atLimit(limit.policy()) == Arrival.AtLimit.WAITS);
    }

    /** A binding only passes messages on to its queue, which has separate limits. */
    private static Optional<Limit> limitOf(Subscription subscription) {
        return subscription
                .destination()
                .subscriptionLimits()
                .of(subscription.spec())
                .filter(any ->
                        !subscription.isEnding() && !subscription.isRelay() && subscription.boundQueue() == null);
    }

    /** What may wait for dispatch in a subscription before the oldest is dropped; {@link Long#MAX_VALUE} means no limit. */
    public static Load keptAtMost(Subscription subscription) {
        long most = limitOf(subscription)
                .filter(limit -> limit.policy() == OverflowPolicy.DROP_OLDEST)
                .map(Limit::maxMessages)
                .orElse(Long.MAX_VALUE);
        DestinationSettings settings = subscription.destination().settings();
        if (settings.overflow() != OverflowPolicy.DROP_OLDEST
                || subscription.isRelay()
                || subscription.boundQueue() != null) {
            return new Load(most, Long.MAX_VALUE);
        }
        return new Load(
                settings.maxMessages() > 0 ? Math.min(most, settings.maxMessages()) : most,
                settings.maxBytes() > 0 ? settings.maxBytes() : Long.MAX_VALUE);
    }

    /** A destination on this partition, with its unapplied arrivals. */
    public Backlog backlogOf(Destination destination) {
        return Backlog.of(destination).plus(underWayTo(destination));
    }

    /** Messages were appended outside a transaction. They count as arriving until they are applied. */
    public void onAppended(Destination destination, long count, long bytes, LogKind log) {
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            if (!wildcard.subscriptions().isEmpty()) {
                onAppended(wildcard, count, bytes, log);
            }
        }
        if (!isCounted(destination)) {
            return;
        }
        Use use = useOf(destination);
        use.underWay = use.underWay.plus(count, bytes);
        Runnable applied = () -> use.underWay = use.underWay.plus(-count, -bytes);
        if (log == LogKind.DURABLE) {
            journal.onceApplied(applied);
        } else {
            journal.onceTransientApplied(applied);
        }
    }

    private Use useOf(Destination destination) {
        Use use = uses.get(destination.id());
        if (use == null) {
            DeletedDestinations.dropFrom(uses, state);
            use = new Use();
            uses.put(destination.id(), use);
        }
        return use;
    }
}
