package io.corduroy.protocol.destination;

import io.corduroy.protocol.DestinationName;
import java.util.Optional;

/**
 * Names a durable subscription where a queue can stand: {@code subscription:TOPIC/CLIENT_ID/NAME}. The client ID may be empty.
 * The last two slashes separate the parts, so only the client ID and the name write a slash as {@code %2F}, and a percent sign
 * as {@code %25}.
 */
public record SubscriptionAddress(String topic, String clientId, String name) {
    public static final String PREFIX = "subscription:";

    /** The syntax, for help texts and errors. */
    public static final String FORM = PREFIX + "TOPIC/CLIENT_ID/NAME";

    /** The property of a dead letter that holds the address of the subscription that it has left. */
    public static final String PROPERTY = "JMS_OriginalSubscription";

    /** Empty unless the text has the prefix, a topic and a name. */
    public static Optional<SubscriptionAddress> parse(String text) {
        int last = text.startsWith(PREFIX) ? text.lastIndexOf('/') : -1;
        int first = text.lastIndexOf('/', last - 1);
        if (first <= PREFIX.length() || last == text.length() - 1) {
            return Optional.empty();
        }
        return Optional.of(new SubscriptionAddress(
                text.substring(PREFIX.length(), first),
                unescape(text.substring(first + 1, last)),
                unescape(text.substring(last + 1))));
    }

    /** The address of a subscription on a topic, or on one of its stream partitions. */
    public static SubscriptionAddress of(DestinationName topic, SubscriptionSpec spec) {
        return new SubscriptionAddress(topic.name(), spec.clientId(), spec.name());
    }

    private static String escape(String part) {
        return part.replace("%", "%25").replace("/", "%2F");
    }

    private static String unescape(String part) {
        return part.replace("%2F", "/").replace("%25", "%");
    }

    public DestinationName topicName() {
        return new DestinationName(DestinationName.Kind.TOPIC, topic);
    }

    /** For look-ups, which ignore whether a durable subscription is shared. */
    public SubscriptionSpec spec() {
        return new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED_DURABLE, clientId, name, false);
    }

    @Override
    public String toString() {
        return PREFIX + topic + "/" + escape(clientId) + "/" + escape(name);
    }
}
