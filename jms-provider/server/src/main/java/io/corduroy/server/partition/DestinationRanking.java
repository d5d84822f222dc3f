package io.corduroy.server.partition;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.server.metrics.DestinationSnapshot;
import io.corduroy.server.metrics.DispatchSnapshot;
import io.corduroy.server.metrics.MessageRates;
import io.corduroy.server.metrics.SubscriptionSnapshot;
import io.corduroy.server.metrics.TrafficCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A partition's destinations ranked by depth: monitoring cannot show ten thousand, but must show the growing ones. It is built in
 * steps, between which the partition goes on.
 */
final class DestinationRanking {
    private static final int DESTINATIONS_PER_STEP = 512;

    /** Ties are broken by this many characters of a name, because thousands of long names can start alike. */
    private static final int COMPARED_CHARACTERS = 128;

    private static final Comparator<DestinationSnapshot> DESTINATION_ORDER = Comparator.comparingLong(
                    DestinationSnapshot::messages)
            .reversed()
            .thenComparing(DestinationSnapshot::name, DestinationRanking::compareStarts)
            .thenComparing(DestinationSnapshot::kind);
    private static final Comparator<SubscriptionSnapshot> SUBSCRIPTION_ORDER = Comparator.comparingLong(
                    SubscriptionSnapshot::messages)
            .reversed()
            .thenComparing(SubscriptionSnapshot::name, DestinationRanking::compareStarts)
            .thenComparing(SubscriptionSnapshot::topic, DestinationRanking::compareStarts)
            .thenComparing(SubscriptionSnapshot::clientId, DestinationRanking::compareStarts);

    private final PartitionEngine engine;
    private final TrafficCounters counters;
    private final Iterator<Destination> unread;
    private final Map<DestinationName, Ranked> byName = new LinkedHashMap<>();
    private final First<Ranked> destinations;
    private final First<SubscriptionSnapshot> subscriptions;
    private @Nullable Iterator<Ranked> unranked;
    private @Nullable DestinationSnapshot others;
    private long messages;
    private MessageRates rates = MessageRates.NONE;

    /** One destination's queue or stream partitions in this log partition, which form one metric series. */
    private record Ranked(List<Destination> queuePartitions, DestinationSnapshot snapshot) {
        Ranked plus(Ranked other) {
            return new Ranked(
                    Stream.concat(queuePartitions.stream(), other.queuePartitions.stream())
                            .toList(),
                    snapshot.plusQueuePartition(other.snapshot));
        }
    }

    /** Keeps the first items in an order, without sorting the others. */
    private record First<T>(int count, Comparator<T> order, PriorityQueue<T> kept) {
        First(int count, Comparator<T> order) {
            this(count, order, new PriorityQueue<>(order.reversed()));
        }

        /** Returns the item that this leaves out, if any. */
        @Nullable
        T add(T item) {
            if (kept.size() >= count && (count == 0 || order.compare(item, kept.element()) >= 0)) {
                return item;
            }
            kept.add(item);
            return kept.size() > count ? kept.remove() : null;
        }

        List<T> sorted() {
            return kept.stream().sorted(order).toList();
        }
    }

    /** @param count how many destinations and subscriptions are reported individually */
    DestinationRanking(PartitionEngine engine, TrafficCounters counters, int count, long nowMs) {
        this.engine = engine;
        this.counters = counters;
        this.unread = engine.state().destinations().select(any -> true).iterator();
        this.destinations = new First<>(count, Comparator.comparing(Ranked::snapshot, DESTINATION_ORDER));
        this.subscriptions = new First<>(count, SUBSCRIPTION_ORDER);
        counters.sample(engine.state(), engine.isLeading(), nowMs);
    }

    /** Reads or ranks some destinations, and returns whether more remain. */
    boolean step() {
        for (int i = 0; i < DESTINATIONS_PER_STEP; i++) {
            if (unread.hasNext()) {
                read(unread.next());
                continue;
            }
            if (unranked == null) {
                unranked = byName.values().iterator();
            }
            if (!unranked.hasNext()) {
                return false;
            }
            rank(unranked.next());
        }
        return true;
    }

    private void read(Destination destination) {
        if (exists(destination)) {
            DestinationSnapshot snapshot = snapshot(destination, counters.ratesOf(destination));
            byName.merge(
                    destination.name().withQueuePartition(0), new Ranked(List.of(destination), snapshot), Ranked::plus);
            messages += snapshot.messages();
            rates = rates.plus(snapshot.rates());
        }
    }

    private void rank(Ranked ranked) {
        Ranked other = destinations.add(ranked);
        if (other != null) {
            others = DestinationSnapshot.others(
                    others == null ? List.of(other.snapshot) : List.of(others, other.snapshot));
        }
        (ranked.queuePartitions.size() == 1 ? subscriptionsOf(ranked) : merged(subscriptionsOf(ranked)))
                .forEach(subscriptions::add);
    }

    /** False for one that was deleted since the first step. */
    private boolean exists(Destination destination) {
        return engine.state().destinations().get(destination.id()) == destination;
    }

    private static DestinationSnapshot snapshot(Destination destination, MessageRates rates) {
        long depth = 0;
        DispatchSnapshot dispatch = new DispatchSnapshot(
                0,
                0,
                destination.scheduledCount(),
                destination.settings().paused() ? 1 : 0,
                destination.blockedProducerCount());
        for (Subscription subscription : destination.subscriptions()) {
            depth += subscription.depth();
            dispatch = dispatch.plus(dispatchOf(subscription));
        }
        return new DestinationSnapshot(
                destination.isQueue() ? "queue" : "topic",
                destination.name().name(),
                depth,
                destination.subscriptionCount(),
                0,
                destination.retainedCount(),
                destination.retainedBytes(),
                rates,
                TrafficCounters.countsOf(destination.traffic()),
                destination.uncompactedCount(),
                dispatch,
                destination.settings().maxBytes() > 0 ? destination.waitingBytes() : 0);
    }

    private static DispatchSnapshot dispatchOf(Subscription subscription) {
        return subscription.watcher() instanceof SubscriptionDelivery delivery
                ? new DispatchSnapshot(
                        delivery.consumers().openCount(), delivery.consumers().heldCount(), 0, 0, 0)
                : DispatchSnapshot.NONE;
    }

    /** The deepest named subscriptions. */
    List<SubscriptionSnapshot> deepestSubscriptions() {
        return subscriptions.sorted();
    }

    private Stream<SubscriptionSnapshot> subscriptionsOf(Ranked ranked) {
        return ranked.queuePartitions.stream()
                .filter(queuePartition -> !queuePartition.isQueue() && exists(queuePartition))
                .flatMap(queuePartition -> queuePartition.subscriptions().stream())
                .filter(each -> !each.spec().name().isEmpty())
                .map(each -> new SubscriptionSnapshot(
                        each.destination().name().name(),
                        each.spec().name(),
                        each.spec().clientId(),
                        each.isDurable(),
                        each.lag(),
                        dispatchOf(each)));
    }

    private static Stream<SubscriptionSnapshot> merged(Stream<SubscriptionSnapshot> ofQueuePartitions) {
        return ofQueuePartitions
                .collect(Collectors.toMap(
                        each -> List.of(each.name(), each.clientId(), each.durable()),
                        each -> each,
                        SubscriptionSnapshot::plusQueuePartition,
                        LinkedHashMap::new))
                .values()
                .stream();
    }

    private static int compareStarts(String one, String other) {
        return startOf(one).compareTo(startOf(other));
    }

    private static String startOf(String name) {
        return name.substring(0, Math.min(name.length(), COMPARED_CHARACTERS));
    }

    long messages() {
        return messages;
    }

    MessageRates rates() {
        return rates;
    }

    /** The deepest destinations, ties by name, followed by the sum of any others. */
    List<DestinationSnapshot> deepest(long nowMs) {
        List<Ranked> own = destinations.sorted();
        counters.countOthers(
                own.stream().flatMap(ranked -> ranked.queuePartitions.stream()).toList());
        List<DestinationSnapshot> shown = new ArrayList<>(own.size() + 1);
        own.forEach(ranked -> shown.add(withAge(ranked, nowMs)
                .withCounts(ranked.queuePartitions.stream()
                        .map(counters::of)
                        .reduce(TrafficCounts.NONE, TrafficCounts::plus))));
        if (others != null) {
            shown.add(others.withCounts(counters.others()));
        }
        return shown;
    }

    private DestinationSnapshot withAge(Ranked ranked, long nowMs) {
        OptionalLong cameMs = ranked.queuePartitions.stream()
                .filter(this::exists)
                .flatMapToLong(queuePartition -> engine.oldestMessageMs(queuePartition).stream())
                .min();
        long ageMs = cameMs.isPresent() ? Math.max(0, nowMs - cameMs.getAsLong()) : 0;
        return ranked.snapshot.withOldestMessageAgeMs(ageMs);
    }
}
