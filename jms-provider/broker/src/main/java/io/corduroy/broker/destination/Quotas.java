package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.NumberMap;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.OverflowPolicy;
import io.corduroy.protocol.SubscriptionLimits.Limit;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enforces {@code max-messages}, {@code max-bytes} and {@code subscription-limits}. Unapplied sends count, so that
 * concurrent producers cannot exceed a limit; sends in a transaction count from its commit. Moved messages, such as
 * dead letters, are never rejected.
 *
 * <p>Bytes are estimated as the message count times the recent average size, because exact sizes would need an index.
 */
public final class Quotas {
    /** The window of the moving average, in messages. */
    private static final double AVERAGE_WINDOW = 1_000;

    private final Placement placement;
    private final PartitionState state;
    private final Journal journal;
    private final BoundQueueDepths depths;
    private final NumberMap<Use> uses = new NumberMap<>();

    private static final class Use {
        long underWay;
        double averageBytes;
        double weight;

        void learn(int bytes) {
            weight = Math.min(AVERAGE_WINDOW, weight + 1);
            averageBytes += (bytes - averageBytes) / weight;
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

    /**
     * The limit that keeps a destination from taking one more message; null if there is room.
     *
     * @param reserved messages of other producers that come first
     */
    public @Nullable Overflow overflow(Destination destination, int bytes, int reserved) {
        return overflow(destination, bytes, reserved, any -> true);
    }

    /** The same for a known message. The test is applied to the full subscriptions that take only some messages. */
    public @Nullable Overflow overflow(Destination destination, int bytes, int reserved, Predicate<Subscription> gets) {
        Overflow full = overflowHere(destination, bytes, reserved, gets);
        if (full != null || destination.relay() == null) {
            return full;
        }
        Use use = uses.get(destination.id());
        long backlog = RelayOutbox.backlog(destination, placement, state) + reserved + (use == null ? 0 : use.underWay);
        return RelayOutbox.overflow(destination, backlog, use == null ? bytes : use.averageBytes, bytes);
    }

    /** The same without the relay's backlog. For relayed messages: the two directions must not wait for each other. */
    public @Nullable Overflow overflowHere(Destination destination, int bytes, int reserved) {
        return overflowHere(destination, bytes, reserved, any -> true);
    }

    /** The same for a known message. */
    public @Nullable Overflow overflowHere(
            Destination destination, int bytes, int reserved, Predicate<Subscription> gets) {
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            Overflow full = overflow(wildcard, bytes, reserved, gets);
            if (full != null) {
                return full;
            }
        }
        if (!isCounted(destination)) {
            return null;
        }
        Use use = uses.get(destination.id());
        long arriving = reserved + (use == null ? 0 : use.underWay);
        double average = use == null ? bytes : use.averageBytes;
        Overflow full = Backlog.of(destination).overflow(arriving, average, bytes);
        if (full != null) {
            return new Overflow(
                    full.text() + destination.describeSlowestSubscription(Subscription::depth), full.blocks());
        }
        if (!destination.subscriptionLimits().isEmpty() || destination.hasBindings()) {
            for (int i = 0; full == null && i < destination.subscriptions().size(); i++) {
                Subscription each = destination.subscriptions().get(i);
                Backlog queue = depths.ofQueueBoundBy(each);
                full = queue == null
                        ? overflow(each, arriving)
                        : queue.overflow(arriving + each.depth(), average, bytes);
                if (full != null && (each.selector() != null || each.spec().noLocal())) {
                    full = gets.test(each) ? new Overflow(full.text(), full.blocks(), each) : null;
                }
            }
        }
        return full;
    }

    /** Whether one of the next {@code count} messages would be rejected if none is consumed meanwhile. */
    public boolean rejectsWithin(Destination destination, int bytes, int count) {
        Overflow full = overflow(destination, bytes, count);
        return full != null && !full.blocks();
    }

    private static @Nullable Overflow overflow(Subscription subscription, long arriving) {
        Limit limit = limitOf(subscription).orElse(null);
        if (limit == null
                || limit.policy() == OverflowPolicy.DROP_OLDEST
                || subscription.depth() + arriving < limit.maxMessages()) {
            return null;
        }
        return new Overflow(
                subscription.describe() + " on " + subscription.destination().name() + " is full: its limit is "
                        + limit.maxMessages() + " messages; consume some, or change the topic's subscription-limits",
                limit.policy() == OverflowPolicy.BLOCK);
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

    /** How many messages may wait for dispatch in a subscription before the oldest is dropped; unlimited if none ever is. */
    public long keptAtMost(Subscription subscription) {
        long most = limitOf(subscription)
                .filter(limit -> limit.policy() == OverflowPolicy.DROP_OLDEST)
                .map(Limit::maxMessages)
                .orElse(Long.MAX_VALUE);
        DestinationSettings settings = subscription.destination().settings();
        if (settings.overflow() != OverflowPolicy.DROP_OLDEST
                || subscription.isRelay()
                || subscription.boundQueue() != null) {
            return most;
        }
        Use use = uses.get(subscription.destination().id());
        if (settings.maxBytes() > 0 && use != null) {
            most = Math.min(most, Math.max(1, (long) (settings.maxBytes() / use.averageBytes)));
        }
        return settings.maxMessages() > 0 ? Math.min(most, settings.maxMessages()) : most;
    }

    /** A message was appended. Unless it is in a transaction, it counts as arriving until it is applied. */
    public void onAppended(Destination destination, int bytes, LogKind log, boolean inTransaction) {
        onAppended(destination, 1, bytes, log, inTransaction);
    }

    /** The same for several messages of one length. */
    public void onAppended(Destination destination, int count, int bytes, LogKind log, boolean inTransaction) {
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            if (!wildcard.subscriptions().isEmpty()) {
                onAppended(wildcard, count, bytes, log, inTransaction);
            }
        }
        if (!isCounted(destination)) {
            return;
        }
        Use use = learn(destination, count, bytes);
        if (inTransaction) {
            return;
        }
        use.underWay += count;
        if (log == LogKind.DURABLE) {
            journal.onceApplied(() -> use.underWay -= count);
        } else {
            journal.onceTransientApplied(() -> use.underWay -= count);
        }
    }

    /** A bound queue on its topic's partition gets no sends, so it takes the size of its messages from the topic. */
    void onFed(Destination topic, DestinationName name, int count) {
        Use source = uses.get(topic.id());
        Destination queue = state.destination(name);
        if (source != null && queue != null && queue.settings().maxBytes() > 0) {
            learn(queue, count, (int) source.averageBytes);
        }
    }

    private Use learn(Destination destination, int count, int bytes) {
        Use use = uses.get(destination.id());
        if (use == null) {
            DeletedDestinations.dropFrom(uses, state);
            use = new Use();
            uses.put(destination.id(), use);
        }
        for (int i = 0; i < count; i++) {
            use.learn(bytes);
        }
        return use;
    }
}
