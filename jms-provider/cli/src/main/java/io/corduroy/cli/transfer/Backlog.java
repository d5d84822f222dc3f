package io.corduroy.cli.transfer;

import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.NamePattern;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A queue, a topic or a durable subscription, as a broker lists it.
 *
 * @param own the broker's own name for it; empty if the broker cannot have it
 * @param destination as Corduroy names it; the topic of a subscription
 * @param obstacle why its messages cannot move; empty if they can
 */
record Backlog(
        String own,
        DestinationName destination,
        Optional<SubscriptionSpec> subscription,
        String selector,
        Counts counts,
        String obstacle) {
    /** @param messages includes the scheduled ones */
    record Counts(long messages, long scheduled, long consumers) {
        static final Counts NONE = new Counts(0, 0, 0);
    }

    static Backlog ofQueue(String own, String name, Counts counts) {
        return new Backlog(
                own, new DestinationName(DestinationName.Kind.QUEUE, name), Optional.empty(), "", counts, "");
    }

    static Backlog ofTopic(String name, Counts counts) {
        return new Backlog(
                name, new DestinationName(DestinationName.Kind.TOPIC, name), Optional.empty(), "", counts, "");
    }

    /** The topic may be a pattern. */
    static Backlog ofSubscription(String own, String topic, SubscriptionSpec spec, String selector, Counts counts) {
        DestinationName name = new DestinationName(DestinationName.Kind.TOPIC, topic);
        String obstacle = "";
        if (!TopicPattern.isWildcardTopic(name) && isPattern(topic)) {
            try {
                name = TopicPattern.parse(topic).topic();
            } catch (InvalidArgumentException e) {
                obstacle = String.valueOf(e.getMessage());
            }
        }
        return new Backlog(own, name, Optional.of(spec), selector, counts, obstacle);
    }

    static boolean isPattern(String name) {
        return name.contains(",") || TopicPattern.hasWildcard(name);
    }

    /** Whether what is sent to a name reaches a destination, which may be a pattern. */
    static boolean covers(String destination, String name) {
        try {
            return destination.equals(name)
                    || (isPattern(destination)
                            && TopicPattern.parse(destination).matches(name));
        } catch (InvalidArgumentException e) {
            return true; // the other broker may read it
        }
    }

    /** Keeps an earlier obstacle. */
    Backlog blockedIf(boolean condition, String why) {
        return condition && obstacle.isEmpty()
                ? new Backlog(own, destination, subscription, selector, counts, why)
                : this;
    }

    Backlog with(Counts other) {
        return new Backlog(own, destination, subscription, selector, other, obstacle);
    }

    /** The same as another broker would have it, without messages. */
    Backlog as(String otherName) {
        return new Backlog(otherName, destination, subscription, selector, Counts.NONE, "");
    }

    boolean isQueue() {
        return destination.kind().isQueue();
    }

    boolean isWildcard() {
        return TopicPattern.isWildcardTopic(destination);
    }

    /** The name of the queue or topic, or the pattern. */
    String name() {
        return TopicPattern.of(destination).map(String::valueOf).orElse(destination.name());
    }

    DestinationArgument argument() {
        return subscription
                .map(spec -> new DestinationArgument(SubscriptionAddress.of(destination, spec)))
                .orElseGet(() -> new DestinationArgument(destination));
    }

    /** As commands name it. */
    String label() {
        return subscription.isPresent()
                ? argument().toString()
                : (isQueue() ? "queue:" : "topic:") + destination.name();
    }

    /** Equal for the same backlog on two brokers. Artemis joins the client ID and the name, not always in a reversible way. */
    String key() {
        return subscription
                .map(spec -> destination.name() + "\n" + (spec.clientId().isEmpty() ? "" : spec.clientId() + ".")
                        + spec.name())
                .orElseGet(this::label);
    }

    /** Whether a pattern of {@code --include} or a similar option matches it. That of a topic covers its subscriptions. */
    boolean matchesAny(List<String> patterns) {
        return patterns.stream()
                .map(NamePattern::of)
                .anyMatch(pattern -> Stream.of(label(), own, name(), (isQueue() ? "queue:" : "topic:") + name())
                        .anyMatch(pattern::matches));
    }
}
