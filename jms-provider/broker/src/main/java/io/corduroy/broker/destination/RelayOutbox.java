package io.corduroy.broker.destination;

import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.Load;
import io.corduroy.broker.state.Origins;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.RelayDirection;
import io.corduroy.broker.state.Subscription;
import io.corduroy.protocol.DestinationName;
import org.jspecify.annotations.Nullable;

/** The name, backlog and limit of the outbox that a topic's {@linkplain Destination#relay relay} fills. */
final class RelayOutbox {
    private static final int MAX_MESSAGES = 100_000;

    private RelayOutbox() {}

    static DestinationName nameOf(Destination topic, Placement placement) {
        for (int number = 1; ; number++) {
            DestinationName name = RelayDirection.outboxOf(topic, number);
            if (placement.isHere(name)) {
                return name;
            }
        }
    }

    /** Whether a destination is such an outbox, and its topic has been deleted. */
    static boolean isOrphan(Destination outbox, Placement placement, PartitionState state) {
        if (!RelayDirection.isOutbox(outbox.name())) {
            return false;
        }
        Destination topic = state.destination(Origins.targetOfOutbox(outbox));
        return topic == null || !nameOf(topic, placement).equals(outbox.name());
    }

    /** The messages that have yet to reach the other partition. */
    static Load backlog(Destination topic, Placement placement, PartitionState state) {
        Subscription relay = topic.relay();
        if (relay == null) {
            return Load.NONE;
        }
        Destination outbox = state.destination(nameOf(topic, placement));
        return outbox == null ? relay.pending() : relay.pending().plus(outbox.backlog());
    }

    /** A backlog counts against the topic's limits and a fixed one; null if there is room. */
    static @Nullable Overflow overflow(Arrival arrival, Destination topic, Load backlog, long bytes) {
        return backlog.count() < MAX_MESSAGES
                ? new Backlog(topic.name(), topic.settings(), backlog).overflow(arrival, bytes)
                : new Overflow(
                        topic.name() + " is full: " + backlog.count()
                                + " messages wait to be relayed from or to clients of release 1;"
                                + " send more slowly, let its subscribers catch up, or upgrade those clients",
                        true);
    }
}
