package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import java.util.Map;

/**
 * A consumer to open.
 *
 * @param consumerId number within the connection, from 1, never reused
 * @param sessionId an open session
 * @param destination what to consume from
 * @param subscription which subscription of it
 * @param selector empty: all messages
 * @param mode how it consumes
 * @param prefetch maximum number of buffered messages; 0: each is requested by {@link ClientEngine#pull}
 * @param prefetchBytes approximate maximum of buffered bytes
 * @param redelivery overrides of the destination's redelivery settings, see
 *     {@link io.corduroy.protocol.frame.ClientFrame.OpenConsumer}
 * @param firstBytes the smaller limit that applies until the application has taken some bytes, on a single partition
 */
public record ConsumerSpec(
        int consumerId,
        int sessionId,
        DestinationName destination,
        SubscriptionSpec subscription,
        String selector,
        Mode mode,
        int prefetch,
        int prefetchBytes,
        Map<String, String> redelivery,
        int firstBytes) {

    /** Checks the ranges. */
    public ConsumerSpec {
        if (consumerId < 1 || sessionId < 1 || prefetch < 0 || prefetchBytes < 1 || firstBytes < 1) {
            throw new IllegalArgumentException("consumer " + consumerId + " of session " + sessionId + ", prefetch "
                    + prefetch + " and " + prefetchBytes + " bytes");
        }
    }

    /** A consumer that may buffer all its bytes from the start. */
    public ConsumerSpec(
            int consumerId,
            int sessionId,
            DestinationName destination,
            SubscriptionSpec subscription,
            String selector,
            Mode mode,
            int prefetch,
            int prefetchBytes,
            Map<String, String> redelivery) {
        this(
                consumerId,
                sessionId,
                destination,
                subscription,
                selector,
                mode,
                prefetch,
                prefetchBytes,
                redelivery,
                prefetchBytes);
    }

    /** A consumer that uses the destination's redelivery settings. */
    public ConsumerSpec(
            int consumerId,
            int sessionId,
            DestinationName destination,
            SubscriptionSpec subscription,
            String selector,
            Mode mode,
            int prefetch,
            int prefetchBytes) {
        this(consumerId, sessionId, destination, subscription, selector, mode, prefetch, prefetchBytes, Map.of());
    }

    /** The same with another first limit. */
    public ConsumerSpec withFirstBytes(int bytes) {
        return new ConsumerSpec(
                consumerId,
                sessionId,
                destination,
                subscription,
                selector,
                mode,
                prefetch,
                prefetchBytes,
                redelivery,
                bytes);
    }

    ConsumerOptions options() {
        return new ConsumerOptions(redelivery);
    }
}
