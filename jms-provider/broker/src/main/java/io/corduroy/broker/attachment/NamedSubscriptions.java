package io.corduroy.broker.attachment;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.ErrorCode;

/** Finds the durable subscription that a command or a browser names by its address. */
public final class NamedSubscriptions {
    private NamedSubscriptions() {}

    /** The subscription on one stream partition of its topic. */
    public static Subscription find(PartitionState state, Destination topic, SubscriptionAddress address)
            throws RequestRefused {
        Subscription found = state.subscription(address.spec(), topic.name().queuePartition());
        if (found == null || found.destination() != topic) {
            throw new RequestRefused(
                    ErrorCode.SUBSCRIPTION_UNKNOWN, address + " does not exist; see \"corduroy subscription list\"");
        }
        if (found.feedsQueue()) {
            throw RequestRefused.invalid(address + " only passes its messages on to a queue; name that queue instead");
        }
        return found;
    }
}
