package io.corduroy.broker.destination;

import io.corduroy.broker.state.OriginResolver;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.RelayDirection;
import io.corduroy.protocol.DestinationName;

/** The outbox that a topic's {@linkplain Destination#relay relay} fills. */
final class RelayOutbox {
    private RelayOutbox() {}

    static DestinationName nameOf(Destination topic, DestinationPlacement placement) {
        for (int number = 1; ; number++) {
            DestinationName name = RelayDirection.outboxOf(topic, number);
            if (placement.isHere(name)) {
                return name;
            }
        }
    }

    /** Whether a destination is such an outbox, and its topic has been deleted or has nothing more to relay. */
    static boolean isOrphan(Destination outbox, DestinationPlacement placement, PartitionState state) {
        if (!RelayDirection.isOutbox(outbox.name())) {
            return false;
        }
        Destination topic = state.destination(OriginResolver.targetOfOutbox(outbox));
        return topic == null
                || !nameOf(topic, placement).equals(outbox.name())
                || (topic.relay() == null && isEmpty(topic, placement, state));
    }

    static boolean isEmpty(Destination topic, DestinationPlacement placement, PartitionState state) {
        Destination outbox = state.destination(nameOf(topic, placement));
        return outbox == null || outbox.subscriptions().get(0).depth() == 0;
    }
}
