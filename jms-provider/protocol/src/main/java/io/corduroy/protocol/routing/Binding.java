package io.corduroy.protocol.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Passes a topic's messages to any queue. Like that of a {@link VirtualQueue}, it is stored as a durable subscription. */
public record Binding(String topic, String queue) {

    /** The client ID of those subscriptions. */
    public static final String CLIENT_ID = "corduroy.binding";

    private static final String ARROW = " -> ";

    /** The binding that a subscription stands for, if any. */
    public static Optional<Binding> of(String topic, String clientId, String subscription) {
        return clientId.equals(CLIENT_ID) && subscription.startsWith(topic + ARROW)
                ? Optional.of(subscription.substring(topic.length() + ARROW.length()))
                        .filter(queue -> !queue.isEmpty()
                                && queue.length() <= DestinationName.MAX_NAME_LENGTH
                                && !queue.startsWith(DestinationName.OUTBOX_PREFIX))
                        .map(queue -> new Binding(topic, queue))
                : Optional.empty();
    }

    /** The same for the subscription that a request names. */
    public static Optional<Binding> of(AdminRequest request) {
        return of(
                request.required(AdminArgument.TOPIC),
                request.text(AdminArgument.CLIENT_ID).orElse(""),
                request.required(AdminArgument.SUBSCRIPTION));
    }

    /** The queue that it fills. */
    public DestinationName target() {
        return new DestinationName(DestinationName.Kind.QUEUE, queue);
    }

    /** The name of its subscription. Such names are unique across topics, so it includes the topic. */
    public String name() {
        return topic + ARROW + queue;
    }

    /** The arguments by which a verb names its subscription, in a new map. */
    public Map<String, String> arguments() {
        return new TreeMap<>(Map.of(
                AdminArgument.TOPIC.key(),
                topic,
                AdminArgument.SUBSCRIPTION.key(),
                name(),
                AdminArgument.CLIENT_ID.key(),
                CLIENT_ID,
                AdminArgument.SHARED.key(),
                "true"));
    }
}
