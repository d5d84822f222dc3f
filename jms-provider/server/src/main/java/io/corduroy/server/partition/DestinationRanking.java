package io.corduroy.server.partition;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.Subscription;
import io.corduroy.broker.state.Traffic;
import io.corduroy.protocol.DestinationName;
import io.corduroy.server.metrics.DestinationSnapshot;
import io.corduroy.server.metrics.DispatchSnapshot;
import io.corduroy.server.metrics.Rates;
import io.corduroy.server.metrics.SubscriptionSnapshot;
import io.corduroy.server.metrics.TrafficCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A partition's destinations ranked by depth: monitoring cannot show ten thousand, but must show the growing ones. */
final class DestinationRanking {
    /** Ties are broken by this many characters of a name, because thousands of long names can start alike. */
    private static final int COMPARED_CHARACTERS = 128;

    private final PartitionEngine engine;
    private final long nowMs;
    private final List<Ranked> all = new ArrayList<>();
    private long messages;
    private Rates rates = Rates.NONE;

    /** One destination's queue or stream partitions in this log partition, which form one metric series. */
    private record Ranked(List<Destination> shares, DestinationSnapshot snapshot) {}

    DestinationRanking(PartitionEngine engine, TrafficRates traffic, long nowMs) {
        this.engine = engine;
        this.nowMs = nowMs;
        traffic.begin(nowMs);
        Map<DestinationName, Ranked> byName = new LinkedHashMap<>();
        engine.state().destinations().forEach(destination -> {
            DestinationSnapshot snapshot = snapshot(destination, traffic.of(destination));
            byName.merge(
                    destination.name().withShare(0),
                    new Ranked(List.of(destination), snapshot),
                    (one, other) -> new Ranked(
                            Stream.concat(one.shares.stream(), other.shares.stream())
                                    .toList(),
                            one.snapshot.plusShare(other.snapshot)));
            messages += snapshot.messages();
            rates = rates.plus(snapshot.rates());
        });
        all.addAll(byName.values());
    }

    private static DestinationSnapshot snapshot(Destination destination, Rates rates) {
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
        Traffic traffic = destination.traffic();
        return new DestinationSnapshot(
                destination.isQueue() ? "queue" : "topic",
                destination.name().name(),
                depth,
                destination.subscriptions().size(),
                0,
                destination.retainedCount(),
                destination.retainedBytes(),
                rates,
                traffic.sent(),
                traffic.acknowledged(),
                traffic.redelivered(),
                traffic.expired(),
                traffic.deadLettered(),
                traffic.dropped(),
                traffic.compacted(),
                destination.uncompactedCount(),
                dispatch);
    }

    private static DispatchSnapshot dispatchOf(Subscription subscription) {
        return subscription.watcher() instanceof SubscriptionDelivery delivery
                ? new DispatchSnapshot(
                        delivery.consumers().openCount(), delivery.consumers().heldCount(), 0, 0, 0)
                : DispatchSnapshot.NONE;
    }

    /** The deepest named subscriptions. */
    List<SubscriptionSnapshot> deepestSubscriptions(int count) {
        Stream<SubscriptionSnapshot> named = all.stream()
                .flatMap(ranked ->
                        ranked.shares.size() == 1 ? subscriptionsOf(ranked) : merged(subscriptionsOf(ranked)));
        return first(
                count,
                named,
                Comparator.comparingLong(SubscriptionSnapshot::messages)
                        .reversed()
                        .thenComparing(SubscriptionSnapshot::name, DestinationRanking::compareStarts)
                        .thenComparing(SubscriptionSnapshot::topic, DestinationRanking::compareStarts)
                        .thenComparing(SubscriptionSnapshot::clientId, DestinationRanking::compareStarts),
                other -> {});
    }

    private static Stream<SubscriptionSnapshot> subscriptionsOf(Ranked ranked) {
        return ranked.shares.stream()
                .filter(share -> !share.isQueue())
                .flatMap(share -> share.subscriptions().stream())
                .filter(each -> !each.spec().name().isEmpty())
                .map(each -> new SubscriptionSnapshot(
                        each.destination().name().name(),
                        each.spec().name(),
                        each.spec().clientId(),
                        each.isDurable(),
                        each.lag(),
                        dispatchOf(each)));
    }

    private static Stream<SubscriptionSnapshot> merged(Stream<SubscriptionSnapshot> ofShares) {
        return ofShares
                .collect(Collectors.toMap(
                        each -> List.of(each.name(), each.clientId(), each.durable()),
                        each -> each,
                        SubscriptionSnapshot::plusShare,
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

    /** The first items in an order, without sorting the others: this runs on the event loop. */
    private static <T> List<T> first(int count, Stream<T> items, Comparator<T> order, Consumer<T> others) {
        PriorityQueue<T> kept = new PriorityQueue<>(order.reversed());
        items.forEach(item -> {
            if (kept.size() < count) {
                kept.add(item);
            } else if (count > 0 && order.compare(item, kept.element()) < 0) {
                others.accept(kept.remove());
                kept.add(item);
            } else {
                others.accept(item);
            }
        });
        return kept.stream().sorted(order).toList();
    }

    long messages() {
        return messages;
    }

    Rates rates() {
        return rates;
    }

    /** The deepest destinations, ties by name, followed by the sum of any others. */
    List<DestinationSnapshot> deepest(int count, TrafficCounters counters) {
        Comparator<DestinationSnapshot> order = Comparator.comparingLong(DestinationSnapshot::messages)
                .reversed()
                .thenComparing(DestinationSnapshot::name, DestinationRanking::compareStarts)
                .thenComparing(DestinationSnapshot::kind);
        List<DestinationSnapshot> others = new ArrayList<>();
        List<Ranked> own = first(
                count,
                all.stream(),
                Comparator.comparing(Ranked::snapshot, order),
                other -> others.add(other.snapshot));
        counters.sample(
                engine.state(),
                engine.isLeading(),
                own.stream().flatMap(ranked -> ranked.shares.stream()).toList());
        List<DestinationSnapshot> shown = new ArrayList<>(own.size() + 1);
        own.forEach(ranked -> shown.add(withAge(ranked)
                .withCounts(ranked.shares.stream().map(counters::of).reduce(TrafficCounts.NONE, TrafficCounts::plus))));
        if (!others.isEmpty()) {
            shown.add(DestinationSnapshot.others(others).withCounts(counters.others()));
        }
        return shown;
    }

    private DestinationSnapshot withAge(Ranked ranked) {
        OptionalLong cameMs = ranked.shares.stream()
                .flatMapToLong(share -> engine.oldestMessageMs(share).stream())
                .min();
        long ageMs = cameMs.isPresent() ? Math.max(0, nowMs - cameMs.getAsLong()) : 0;
        return ranked.snapshot.withOldestMessageAgeMs(ageMs);
    }
}
