package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.naming.DestinationNames;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import org.jspecify.annotations.Nullable;

/** Builds and validates the subscription for a new consumer (Jakarta Messaging 3.1, 8.3). */
final class SubscriptionSpecs {

    private SubscriptionSpecs() {}

    static SubscriptionSpec unnamed(CorduroyConnection connection, @Nullable Destination destination, boolean noLocal)
            throws JMSException {
        boolean isTopic = CorduroyDestination.find(destination)
                .map(ours -> !ours.destinationName().kind().isQueue())
                .orElse(destination instanceof Topic);
        if (!isTopic) {
            return SubscriptionSpec.OF_QUEUE; // an unusable destination is refused when the consumer opens
        }
        requireLocalKnown(connection, noLocal);
        return new SubscriptionSpec(Kind.UNSHARED, connection.clientIdOrEmpty(), "", noLocal);
    }

    /** The broker recognizes a connection's messages by its client or client identifier, so noLocal needs either. */
    private static void requireLocalKnown(CorduroyConnection connection, boolean noLocal) throws JMSException {
        if (noLocal && connection.sharesLink() && connection.clientIdOrEmpty().isEmpty()) {
            throw new JMSException(
                    "noLocal is not supported on connections that share their link, which are one client to the broker;"
                            + " set sharedLink=false in the URL");
        }
    }

    static SubscriptionSpec named(
            CorduroyConnection connection, Kind kind, @Nullable Topic topic, @Nullable String name, boolean noLocal)
            throws JMSException {
        CorduroyDestination ours = CorduroyDestination.ofOurs(topic);
        String stored = name == null ? null : storedName(name);
        DestinationNames.requireName(stored, "subscription");
        if (kind.isDurable() && ours.destinationName().kind().isTemporary()) {
            throw new InvalidDestinationException("a durable subscription on a temporary topic is not allowed (4.2)");
        }
        requireLocalKnown(connection, noLocal);
        String clientId = connection.clientIdOrEmpty();
        if (kind == Kind.UNSHARED_DURABLE && clientId.isEmpty()) {
            throw new IllegalStateException("an unshared durable subscription needs a client identifier;"
                    + " set it on the connection or the connection factory");
        }
        return new SubscriptionSpec(kind, clientId, stored == null ? "" : stored, noLocal);
    }

    /** Classic and Artemis accept the empty name. To the broker it means that a subscription has none. */
    static String storedName(String name) {
        return name.isEmpty() ? "(empty)" : name;
    }
}
