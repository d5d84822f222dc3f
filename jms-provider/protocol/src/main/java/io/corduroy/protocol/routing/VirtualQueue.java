package io.corduroy.protocol.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.util.Optional;

/**
 * A queue {@code Consumer.NAME.VirtualTopic.TOPIC}. It receives the topic's messages while its <em>binding</em> exists:
 * a durable subscription whose messages the broker moves to the queue.
 *
 * @param queue the consumer queue
 * @param topic the virtual topic, or a wildcard topic if the name has wildcards
 */
public record VirtualQueue(DestinationName queue, DestinationName topic) {
    /** The client ID of all bindings. */
    public static final String CLIENT_ID = "corduroy.virtual-topic";

    /** Prefix of the names of virtual topics. */
    public static final String TOPIC_PREFIX = "VirtualTopic.";

    /** Prefix of the names of consumer queues. */
    public static final String QUEUE_PREFIX = "Consumer.";

    /** Reads a queue's name; empty if it is not that of a consumer queue. */
    public static Optional<VirtualQueue> of(String name) {
        int dot = name.startsWith(QUEUE_PREFIX) ? name.indexOf('.', QUEUE_PREFIX.length()) : -1;
        if (dot < 0
                || !name.startsWith(TOPIC_PREFIX, dot + 1)
                || name.contains(",")
                || name.length() > DestinationName.MAX_NAME_LENGTH
                || TopicPattern.hasWildcard(name.substring(0, dot))) {
            return Optional.empty();
        }
        String topic = name.substring(dot + 1);
        return Optional.of(new VirtualQueue(
                new DestinationName(DestinationName.Kind.QUEUE, name),
                new DestinationName(
                        DestinationName.Kind.TOPIC,
                        TopicPattern.hasWildcard(topic) ? TopicPattern.PREFIX + topic : topic)));
    }

    /** The queue whose binding has a subscription's client ID and name, if any. */
    public static Optional<VirtualQueue> boundBy(SubscriptionSpec subscription) {
        return subscription.clientId().equals(CLIENT_ID) ? of(subscription.name()) : Optional.empty();
    }

    /** Whether its name ends with this virtual topic or pattern, as in {@code TOPIC::Consumer.NAME.TOPIC}. */
    public boolean isOf(String address) {
        return topic.name().equals(address) || topic.name().equals(TopicPattern.PREFIX + address);
    }

    /** The subscription that feeds the queue. */
    public SubscriptionSpec binding() {
        return new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, CLIENT_ID, queue.name(), false);
    }
}
