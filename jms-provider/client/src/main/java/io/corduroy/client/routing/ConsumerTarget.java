package io.corduroy.client.routing;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.routing.TopicPattern;

/**
 * What a consumer reads, and how.
 *
 * @param name as the broker stores it
 * @param selector empty for none
 */
public record ConsumerTarget(
        DestinationName name, SubscriptionSpec subscription, String selector, boolean exclusive, int prefetch) {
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
        return new ConsumerSpec(
                consumerId,
                sessionId,
                name,
                subscription,
                selector,
                exclusive && name.kind().isQueue() ? Mode.EXCLUSIVE : Mode.SHARED,
                prefetch,
                options.prefetchBytes(),
                options.redelivery());
    }

    ConsumerTarget on(DestinationName other) {
        return new ConsumerTarget(other, subscription, selector, exclusive, prefetch);
    }
}
