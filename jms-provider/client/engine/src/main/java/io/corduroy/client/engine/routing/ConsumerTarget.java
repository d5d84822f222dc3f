package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a consumer reads, and how.
 *
 * @param name as the broker stores it
 * @param selector empty for none
 * @param streamOptions the start position in a stream; empty for none
 */
public record ConsumerTarget(
        DestinationName name,
        SubscriptionSpec subscription,
        String selector,
        boolean exclusive,
        int prefetch,
        Map<String, String> streamOptions) {

    /** A target without a start position. */
    public ConsumerTarget(
            DestinationName name, SubscriptionSpec subscription, String selector, boolean exclusive, int prefetch) {
        this(name, subscription, selector, exclusive, prefetch, Map.of());
    }

    /** The refusal of a consumer that reads by offset, where its position would have to take part in the broker's transactions. */
    public Optional<Failure> refusalIn(String where) {
        return streamOptions.isEmpty() || subscription.kind().isDurable()
                ? Optional.empty()
                : Optional.of(
                        NameProblems.unsupported(name, "a start position requires a durable subscription in " + where)
                                .failure());
    }

    /** The name that applications see: the pattern of a wildcard topic. */
    public DestinationName visibleName() {
        return TopicPattern.of(name)
                .map(pattern -> new DestinationName(name.kind(), pattern.toString()))
                .orElse(name);
    }

    /** The request to the engine. */
    public ConsumerSpec spec(int consumerId, int sessionId, int prefetchBytes, Map<String, String> redelivery) {
        Map<String, String> settings = new LinkedHashMap<>(redelivery);
        settings.putAll(streamOptions);
        return new ConsumerSpec(
                consumerId,
                sessionId,
                name,
                subscription,
                selector,
                exclusive && name.kind().isQueue() ? Mode.EXCLUSIVE : Mode.SHARED,
                prefetch,
                prefetchBytes,
                settings);
    }

    ConsumerTarget withSelector(String other) {
        return new ConsumerTarget(name, subscription, other, exclusive, prefetch, streamOptions);
    }

    ConsumerTarget on(DestinationName other) {
        return new ConsumerTarget(other, subscription, selector, exclusive, prefetch);
    }
}
