package io.corduroy.broker.state.destination;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Where a topic's messages go besides its own subscriptions. Derived from the destinations' names, so not checkpointed. */
public final class TopicRoutes {

    private final Tuning tuning;
    private final Map<Destination, TopicPattern> wildcards = new LinkedHashMap<>();
    private final Map<Destination, List<Destination>> matches = new HashMap<>(); // for look-ups only
    private final Set<Subscription> virtualArrivals = new LinkedHashSet<>();
    public final Set<Subscription> relays = new LinkedHashSet<>();
    private int cachedReferences;
    private boolean enabled;

    /** Whether the cluster level lets a topic skip the subscriptions that its index rules out. */
    public boolean looksUp;

    public TopicRoutes(Tuning tuning) {
        this.tuning = tuning;
    }

    /** Cluster level 2 is reached: every replica routes from here on. */
    public void enable() {
        enabled = true;
    }

    public void onCreated(Destination destination) {
        TopicPattern.of(destination.name()).ifPresent(pattern -> {
            wildcards.put(destination, pattern);
            clearCache();
        });
    }

    public void onDeleted(Destination destination) {
        matches.remove(destination);
        destination.subscriptions().forEach(virtualArrivals::remove);
        if (wildcards.remove(destination) != null) {
            clearCache();
        }
    }

    private void clearCache() {
        matches.clear();
        cachedReferences = 0;
    }

    public void onDeleted(Subscription subscription) {
        relays.remove(subscription);
        virtualArrivals.remove(subscription);
    }

    /** A subscription may have new messages. */
    public void onAvailable(Subscription subscription) {
        if (subscription.feedsQueue()) {
            virtualArrivals.add(subscription);
        }
    }

    /** Whether the broker moves a destination's messages on, to consumer queues, a relay's outbox or an inbox's subscription. */
    public static boolean feedsQueues(Destination destination) {
        return destination.relay() != null || destination.hasBindings() || destination.recipient() != null;
    }

    /** Each topic's {@link Destination#relay}. */
    public Set<Subscription> relays() {
        return Collections.unmodifiableSet(relays);
    }

    /** Moves the subscriptions that {@linkplain Subscription#feedsQueue feed a queue} and have received messages since the last call into a set. */
    public void drainVirtualArrivals(Set<Subscription> into) {
        if (!virtualArrivals.isEmpty()) {
            into.addAll(virtualArrivals);
            virtualArrivals.clear();
        }
    }

    /** All wildcard topics, oldest first. */
    public Set<Destination> wildcards() {
        return Collections.unmodifiableSet(wildcards.keySet());
    }

    /** The wildcard topics that match a destination, oldest first. */
    public List<Destination> wildcardsOf(Destination destination) {
        DestinationName name = destination.name();
        if (wildcards.isEmpty()
                || !enabled
                || destination.hasMoved()
                || destination.isRelayHome()
                || name.kind() != DestinationName.Kind.TOPIC
                || TopicPattern.isWildcardTopic(name)) {
            return List.of();
        }
        List<Destination> found = matches.get(destination);
        if (found == null) {
            found = wildcards.entrySet().stream()
                    .filter(each -> each.getValue().matches(name.name()))
                    .map(Map.Entry::getKey)
                    .toList();
            if (cachedReferences > tuning.get(Threshold.CACHED_ROUTES)) {
                clearCache();
            }
            cachedReferences += 1 + found.size();
            matches.put(destination, found);
        }
        return found;
    }

    /** How many subscriptions a message visits at most, in a destination and the wildcard topics that match it. */
    public long fanOut(Destination destination) {
        return looksUp ? sum(destination, each -> each.table.fanOut()) : subscriptionCount(destination);
    }

    /** How many it visits if it cannot be read. */
    public long subscriptionCount(Destination destination) {
        return sum(destination, each -> each.subscriptions().size());
    }

    /** Whether those are many, in topics that have selectors. */
    public boolean isSelective(Destination destination) {
        return sum(
                        destination,
                        each -> each.table.bySelector() == null
                                ? 0
                                : each.subscriptions().size())
                >= tuning.get(Threshold.MANY_SUBSCRIPTIONS);
    }

    private long sum(Destination destination, ToIntFunction<Destination> count) {
        long sum = count.applyAsInt(destination);
        List<Destination> matching = wildcardsOf(destination);
        for (int i = 0; i < matching.size(); i++) {
            sum += count.applyAsInt(matching.get(i));
        }
        return sum;
    }

    /** Whether a wildcard topic matches the name of a topic, which need not exist. */
    public boolean hasPatternFor(DestinationName topic) {
        return wildcards.values().stream().anyMatch(pattern -> pattern.matches(topic.name()));
    }

    /** Whether a destination, or a wildcard topic that matches it, passes a test. */
    public boolean any(Destination destination, Predicate<Destination> test) {
        if (test.test(destination)) {
            return true;
        }
        List<Destination> matching = wildcardsOf(destination);
        for (int i = 0; i < matching.size(); i++) {
            if (test.test(matching.get(i))) {
                return true;
            }
        }
        return false;
    }
}
