package io.corduroy.broker.destination;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.destination.Recipients;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.Durability;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.OverflowPolicy;
import io.corduroy.protocol.destination.SubscriptionLimits.Limit;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks a message against the limits of every backlog that it will enter: its destination, that destination's
 * subscriptions, the matching wildcard topics, and the queues that are bound to any of those. The message needs room in
 * all of them, and gets the strongest durability among them. {@link ArrivalKind} says what happens at a limit.
 *
 * <p>Delayed messages count, and so do unapplied sends, so that concurrent producers cannot exceed a limit. The sends
 * of a transaction count from its commit. A subscription counts only the messages that its selector accepts. While a
 * backlog is still being counted, a send waits for the result and is not refused on an estimate.
 */
public final class AdmissionControl {
    /** After this long, sends go on while a large backlog's bytes are still being counted. */
    private static final int MAX_COUNTING_WAIT_MS = 5_000;

    private final PartitionState state;
    private final Journal journal;
    private final BoundQueueDepths depths;
    private final ToLongFunction<Subscription> unswept;
    private final NumberMap<Use> uses = new NumberMap<>();

    /** The part of their topics' {@link Use#underWay} that selective subscriptions will get. For look-ups only. */
    private final Map<Subscription, MessageLoad> shares = new HashMap<>();

    private static final class Use {
        /** Appended and not yet applied. */
        MessageLoad underWay = MessageLoad.NONE;

        long countingSinceMs = Long.MAX_VALUE;

        /** The last result of {@link #rejectsWithin}, and for how many more messages it holds. */
        boolean isNearLimit;

        long forecastLeft;
    }

    /**
     * A message that asks for room.
     *
     * @param ahead the messages of other producers that come first
     * @param reportsBefore {@link #reportsAsked} when it first arrived; only a later report can refuse a send
     */
    public record Request(
            ArrivalKind arrival, long bytes, MessageLoad ahead, Recipients recipients, long reportsBefore) {
        /** For a message that cannot wait for a report. */
        public Request(ArrivalKind arrival, long bytes, MessageLoad ahead, Recipients recipients) {
            this(arrival, bytes, ahead, recipients, 0);
        }
    }

    /** {@code unswept} gives at most how many messages of a subscription its selector has yet to see. */
    public AdmissionControl(
            PartitionState state, Journal journal, BoundQueueDepths depths, ToLongFunction<Subscription> unswept) {
        this.depths = depths;
        this.state = state;
        this.journal = journal;
        this.unswept = unswept;
    }

    /** A topic is also subject to the limits of its bound queues. */
    private static boolean isCounted(Destination destination) {
        DestinationSettings settings = destination.settings();
        return settings.maxMessages() > 0
                || settings.maxBytes() > 0
                || !destination.subscriptionLimits().isEmpty()
                || destination.hasBindings();
    }

    /** Whether any backlog that a destination's messages can enter has a limit. */
    public boolean isLimited(Destination destination) {
        return state.routes().any(destination, AdmissionControl::isCounted);
    }

    // Durability

    /** The strongest durability among the backlogs that a destination's messages can enter. */
    public Durability durabilityOf(Destination destination) {
        return state.routes().any(destination, each -> requiresFsync(each, each == destination))
                ? Durability.FSYNCED
                : journal.durabilityOf(destination.settings());
    }

    private boolean requiresFsync(Destination destination, boolean isTarget) {
        if (journal.durabilityOf(destination.settings()) == Durability.FSYNCED
                && (isTarget || destination.hasDurableSubscription())) {
            return true;
        }
        for (int i = 0;
                destination.hasBindings() && i < destination.subscriptions().size();
                i++) {
            DestinationName queue = destination.subscriptions().get(i).boundQueue();
            if (queue != null && durabilityOf(queue) == Durability.FSYNCED) {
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
    public @Nullable ExceededLimit overflow(Destination destination, Request request) {
        ExceededLimit full = null;
        List<Destination> wildcards = state.routes().wildcardsOf(destination);
        for (int i = 0; i < wildcards.size() && !isSure(full); i++) {
            full = surer(full, overflow(wildcards.get(i), request));
        }
        if (isSure(full) || !isCounted(destination)) {
            return full;
        }
        MessageLoad arriving = request.ahead.plus(underWayTo(destination));
        full = surer(full, overflowOf(destination, arriving.plus(delayedFor(destination)), request));
        if (destination.subscriptionsMayStopSends()) {
            List<Subscription> candidates = request.recipients.candidatesIn(destination);
            for (int i = 0; i < candidates.size() && !isSure(full); i++) {
                Subscription each = candidates.get(i);
                MessageLoad own =
                        each.isSelective() ? request.ahead.plus(shares.getOrDefault(each, MessageLoad.NONE)) : arriving;
                full = surer(full, overflowOf(each, own, request));
            }
        }
        return full;
    }

    private static boolean isSure(@Nullable ExceededLimit overflow) {
        return overflow != null && !overflow.provisional();
    }

    private static @Nullable ExceededLimit surer(@Nullable ExceededLimit first, @Nullable ExceededLimit second) {
        return first == null || (!isSure(first) && isSure(second)) ? second : first;
    }

    private MessageLoad underWayTo(Destination destination) {
        Use use = uses.get(destination.id());
        return use == null ? MessageLoad.NONE : use.underWay;
    }

    /** The delayed messages that will enter a wildcard topic wait in the matching topics. */
    private static MessageLoad delayedFor(Destination destination) {
        MessageLoad most = MessageLoad.NONE;
        for (Subscription each :
                TopicPattern.isWildcardTopic(destination.name()) ? destination.unindexed() : List.<Subscription>of()) {
            MessageLoad delayed = each.delayed();
            most = delayed.count() > most.count() ? delayed : most;
        }
        return most;
    }

    private @Nullable ExceededLimit overflowOf(Destination destination, MessageLoad arriving, Request request) {
        Backlog backlog = Backlog.of(destination);
        if (!backlog.limits(request.arrival)) {
            return null;
        }
        ExceededLimit full = backlog.plus(arriving).overflow(request.arrival, request.bytes);
        if (full != null) {
            return full.withDetail(() -> destination.describeSlowestSubscription(Subscription::depth));
        }
        return isBeingCounted(destination) && request.arrival == ArrivalKind.SEND
                ? ExceededLimit.untilKnown(destination.name())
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

    private @Nullable ExceededLimit overflowOf(Subscription subscription, MessageLoad arriving, Request request) {
        state.countVisits(1);
        DestinationName queue = subscription.boundQueue();
        ExceededLimit full = queue == null
                ? overflowOfOwnLimit(subscription, arriving, request.arrival)
                : overflowOfQueue(subscription, queue, arriving, request);
        if (full == null || !subscription.isSelective()) {
            return full;
        }
        return request.recipients.countFor(subscription) > 0 ? full.onlyFor(subscription) : null;
    }

    /** A selector may have yet to see the messages on their way, so they can only make a send wait. */
    private @Nullable ExceededLimit overflowOfQueue(
            Subscription binding, DestinationName queue, MessageLoad arriving, Request request) {
        Destination here = depths.wholeHere(queue);
        if (here != null && !isCounted(here)) {
            return null;
        }
        MessageLoad coming = arriving.plus(binding.pending()).plus(binding.delayed());
        MessageLoad sure = binding.isSelective() ? request.ahead : coming;
        if (here == null) {
            return depths.overflow(request, queue, sure, coming.minus(sure));
        }
        MessageLoad direct = underWayTo(here);
        ExceededLimit full = overflowOf(here, sure.plus(direct), request);
        boolean mayBeFull = full == null
                && request.arrival == ArrivalKind.SEND
                && Backlog.of(here).plus(coming).plus(direct).overflow(request.arrival, request.bytes) != null;
        return mayBeFull ? ExceededLimit.untilKnown(queue) : full;
    }

    /**
     * Whether one of the next {@code count} messages of this length could be rejected if none is consumed meanwhile. They may go to
     * any subscription. Where a message reaches only one in so many, one look at all of them serves that many messages.
     */
    public boolean rejectsWithin(Destination destination, int bytes, int count) {
        long subscriptions = state.routes().subscriptionCount(destination);
        long further = subscriptions / Math.max(1, state.routes().fanOut(destination)) - 1;
        if (further <= 0) {
            return rejectsAfter(destination, bytes, count);
        }
        Use use = useOf(destination);
        if (use.forecastLeft-- == 0) {
            use.forecastLeft = further;
            use.isNearLimit = rejectsAfter(destination, bytes, count + further);
        }
        return use.isNearLimit;
    }

    private boolean rejectsAfter(Destination destination, int bytes, long count) {
        MessageLoad ahead = new MessageLoad(count, count * bytes);
        ExceededLimit full =
                overflow(destination, new Request(ArrivalKind.IMMEDIATE_SEND, bytes, ahead, Recipients.ANY));
        return full != null && !full.blocks();
    }

    private @Nullable ExceededLimit overflowOfOwnLimit(
            Subscription subscription, MessageLoad arriving, ArrivalKind arrival) {
        Limit limit = limitOf(subscription).orElse(null);
        if (limit == null || !arrival.isStoppedBy(limit.policy())) {
            return null;
        }
        long atMost = subscription.depth()
                - subscription.discardingCount()
                + subscription.delayed().count()
                + arriving.count();
        if (atMost < limit.maxMessages()) {
            return null;
        }
        if (subscription.hasUnfiltered() && atMost - unswept.applyAsLong(subscription) < limit.maxMessages()) {
            return arrival == ArrivalKind.SEND
                    ? ExceededLimit.untilKnown(subscription.destination().name())
                    : null;
        }
        return new ExceededLimit(
                subscription.describe() + " on " + subscription.destination().name() + " is full: its limit is "
                        + limit.maxMessages() + " messages; consume some, or change the topic's subscription-limits",
                arrival.atLimit(limit.policy()) == ArrivalKind.AtLimit.WAITS);
    }

    /** A binding only passes messages on to its queue, which has separate limits. */
    private static Optional<Limit> limitOf(Subscription subscription) {
        return subscription
                .destination()
                .subscriptionLimits()
                .of(subscription.spec())
                .filter(any -> !subscription.isEnding() && !subscription.feedsQueue());
    }

    /** What may wait for dispatch in a subscription before the oldest is dropped; {@link Long#MAX_VALUE} means no limit. */
    public static MessageLoad keptAtMost(Subscription subscription) {
        long most = limitOf(subscription)
                .filter(limit -> limit.policy() == OverflowPolicy.DROP_OLDEST)
                .map(Limit::maxMessages)
                .orElse(Long.MAX_VALUE);
        DestinationSettings settings = subscription.destination().settings();
        if (settings.overflow() != OverflowPolicy.DROP_OLDEST || subscription.feedsQueue()) {
            return new MessageLoad(most, Long.MAX_VALUE);
        }
        return new MessageLoad(
                settings.maxMessages() > 0 ? Math.min(most, settings.maxMessages()) : most,
                settings.maxBytes() > 0 ? settings.maxBytes() : Long.MAX_VALUE);
    }

    /** A destination on this partition, with its unapplied arrivals. */
    public Backlog backlogOf(Destination destination) {
        return Backlog.of(destination).plus(underWayTo(destination));
    }

    /**
     * Messages were appended outside a transaction. They count as arriving until they are applied.
     *
     * @param recipients null if no selector decides about the messages yet, as for delayed ones
     */
    public void onAppended(Destination destination, MessageLoad load, LogKind log, @Nullable Recipients recipients) {
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            if (!wildcard.subscriptions().isEmpty()) {
                onAppended(wildcard, load, log, recipients);
            }
        }
        if (!isCounted(destination)) {
            return;
        }
        MessageLoad wanted =
                recipients == null || destination.isQueue() ? load : shareOut(destination, load, log, recipients);
        Use use = useOf(destination);
        use.underWay = use.underWay.plus(wanted);
        onceApplied(log, () -> use.underWay = use.underWay.minus(wanted));
    }

    /** Counts messages for the selective subscriptions that have a limit. Returns at most what will wait in the topic. */
    private MessageLoad shareOut(Destination topic, MessageLoad load, LogKind log, Recipients recipients) {
        long wanted = Backlog.limits(topic.settings(), ArrivalKind.SEND) ? 0 : load.count();
        boolean mayStop = topic.subscriptionsMayStopSends();
        List<Subscription> candidates = mayStop || wanted == 0 ? recipients.candidatesIn(topic) : List.of();
        for (int i = 0; i < candidates.size() && (mayStop || wanted < load.count()); i++) {
            Subscription each = candidates.get(i);
            if (!each.isSelective()) {
                wanted = load.count();
            } else if (mayStop && mayStopSends(each)) {
                wanted += addShare(each, load.part(recipients.countFor(each)), log);
            } else if (wanted < load.count()) {
                wanted += recipients.countFor(each);
            }
        }
        return load.part(wanted);
    }

    private boolean mayStopSends(Subscription subscription) {
        DestinationName queue = subscription.boundQueue();
        if (queue == null) {
            return limitOf(subscription)
                    .map(Limit::policy)
                    .filter(ArrivalKind.SEND::isStoppedBy)
                    .isPresent();
        }
        Destination here = depths.wholeHere(queue);
        return here == null
                ? depths.mayLimit(queue, ArrivalKind.SEND)
                : Backlog.limits(here.settings(), ArrivalKind.SEND);
    }

    /** Returns the number of the messages. */
    private long addShare(Subscription subscription, MessageLoad share, LogKind log) {
        if (share.count() > 0) {
            shares.merge(subscription, share, MessageLoad::plus);
            onceApplied(
                    log,
                    () -> shares.computeIfPresent(
                            subscription, (any, all) -> all.count() == share.count() ? null : all.minus(share)));
        }
        return share.count();
    }

    private void onceApplied(LogKind log, Runnable action) {
        if (log == LogKind.DURABLE) {
            journal.onceApplied(action);
        } else {
            journal.onceTransientApplied(action);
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
