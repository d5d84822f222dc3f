package io.corduroy.simulation.application;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.value.ClientInstanceId;

/**
 * The settings of a consumer that a session repeatedly opens.
 *
 * @param colour the value that its selector matches, or
 *     {@link io.corduroy.simulation.history.SubscriptionRecord#ALL_COLOURS}
 * @param prefetch 0: each message is pulled
 */
public record ConsumerPlan(
        DestinationName destination,
        SubscriptionSpec.Kind kind,
        String name,
        OpenConsumer.Mode mode,
        int colour,
        int prefetch) {

    /** Gives a temporary queue a different name in each application instance. */
    ConsumerPlan of(ClientInstanceId instance) {
        if (!destination.kind().isTemporary()) {
            return this;
        }
        DestinationName own =
                new DestinationName(destination.kind(), ClientEngine.temporaryPrefix(instance) + destination.name());
        return new ConsumerPlan(own, kind, name, mode, colour, prefetch);
    }
}
