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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All destinations of a partition at a moment, the deepest first: a monitor cannot show ten thousand, but must show the one that grows. */
final class DestinationRanking {

    private final PartitionEngine engine;
    private final long nowMs;
    private final List<Ranked> all = new ArrayList<>();
    private long messages;
    private Rates rates = Rates.NONE;

    /** The shares of one destination on this partition, which have one series. */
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
                dispatch);
    }

    private static DispatchSnapshot dispatchOf(Subscription subscription) {
        return subscription.watcher() instanceof SubscriptionDelivery delivery
                ? new DispatchSnapshot(
                        delivery.consumers().openCount(), delivery.consumers().heldCount(), 0, 0, 0)
                : DispatchSnapshot.NONE;
    }

    /** So many named subscriptions, by their depth. */
    List<SubscriptionSnapshot> deepestSubscriptions(int count) {
        return all.stream()
                .flatMap(ranked -> ranked.shares.stream())
                .flatMap(share -> share.subscriptions().stream())
                .filter(each -> !each.spec().name().isEmpty())
                .map(each -> new SubscriptionSnapshot(
                        each.destination().name().name(),
                        each.spec().name(),
                        each.spec().clientId(),
                        each.isDurable(),
                        each.lag(),
                        dispatchOf(each)))
                .collect(Collectors.toMap(
                        each -> List.of(each.topic(), each.name(), each.clientId(), each.durable()),
                        each -> each,
                        SubscriptionSnapshot::plusShare,
                        LinkedHashMap::new))
                .values()
                .stream()
                .sorted(Comparator.comparingLong(SubscriptionSnapshot::messages)
                        .reversed()
                        .thenComparing(SubscriptionSnapshot::name))
                .limit(count)
                .toList();
    }

    long messages() {
        return messages;
    }

    Rates rates() {
        return rates;
    }

    /** So many, by their depth and then by name, and the sum of the others if there are any. */
    List<DestinationSnapshot> deepest(int count, TrafficCounters counters) {
        Comparator<DestinationSnapshot> order = Comparator.comparingLong(DestinationSnapshot::messages)
                .reversed()
                .thenComparing(DestinationSnapshot::name)
                .thenComparing(DestinationSnapshot::kind);
        all.sort(Comparator.comparing(Ranked::snapshot, order));
        int own = Math.min(count, all.size());
        List<DestinationSnapshot> shown = new ArrayList<>(own + 1);
        counters.sample(
                engine.state(),
                engine.isLeading(),
                all.stream()
                        .limit(own)
                        .flatMap(ranked -> ranked.shares.stream())
                        .toList());
        all.subList(0, own)
                .forEach(ranked -> shown.add(withAge(ranked)
                        .withCounts(ranked.shares.stream()
                                .map(counters::of)
                                .reduce(TrafficCounts.NONE, TrafficCounts::plus))));
        if (all.size() > own) {
            shown.add(DestinationSnapshot.others(all.subList(own, all.size()).stream()
                            .map(Ranked::snapshot)
                            .toList())
                    .withCounts(counters.others()));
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
