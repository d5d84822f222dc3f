package io.corduroy.client.routing;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.routing.TopicPattern;
import jakarta.jms.InvalidDestinationException;
import java.util.LinkedHashMap;
import java.util.Map;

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

    ConsumerTarget(
            DestinationName name, SubscriptionSpec subscription, String selector, boolean exclusive, int prefetch) {
        this(name, subscription, selector, exclusive, prefetch, Map.of());
    }

    /** Refuses a consumer that reads by offset, where its position would have to take part in the broker's transactions. */
    public void requireSubscription(String where) throws InvalidDestinationException {
        if (!streamOptions.isEmpty() && !subscription.kind().isDurable()) {
            throw NameProblems.unsupported(name, "a start position requires a durable subscription in " + where);
        }
    }
    /** The destination that the application sees: its own object if the name is literal. */
    public CorduroyDestination destinationOr(CorduroyDestination given) {
        if (given.destinationName().equals(name)) {
            return given;
        }
        return CorduroyDestination.of(TopicPattern.of(name)
                .map(pattern -> new DestinationName(name.kind(), pattern.toString()))
                .orElse(name));
    }

    /** The request to the engine. */
    public ConsumerSpec spec(int consumerId, int sessionId, ClientOptions options) {
        Map<String, String> settings = new LinkedHashMap<>(options.redelivery());
        settings.putAll(streamOptions);
        return new ConsumerSpec(
                consumerId,
                sessionId,
                name,
                subscription,
                selector,
                exclusive && name.kind().isQueue() ? Mode.EXCLUSIVE : Mode.SHARED,
                prefetch,
                options.prefetchBytes(),
                settings);
    }

    ConsumerTarget on(DestinationName other) {
        return new ConsumerTarget(other, subscription, selector, exclusive, prefetch);
    }
}
