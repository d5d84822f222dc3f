package io.corduroy.artemis.message;

import io.corduroy.client.engine.routing.TemporaryNames;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between addresses and destinations. Core does not say that an address is temporary; see {@link TemporaryNames}. */
public final class CoreNames {
    private CoreNames() {}

    /** Whether a temporary destination of any protocol can have this address. */
    public static boolean mayBeTemporary(String address) {
        return TemporaryNames.mayBeTemporary(address);
    }

    /** Whether a Core client may create a temporary destination with this address. */
    public static boolean isOwnTemporary(String address) {
        return mayBeTemporary(address) && !TemporaryNames.isStoredForm(address);
    }

    /** The destination of a kind. */
    public static DestinationName of(Kind kind, String address) {
        return kind.isTemporary() ? TemporaryNames.stored(kind, address) : new DestinationName(kind, address);
    }

    /** The reverse of {@link #of}; the pattern for a wildcard topic. */
    public static String addressOf(DestinationName destination) {
        String name = destination.name();
        return destination.kind().isTemporary()
                ? TemporaryNames.shown(name)
                : TopicPattern.of(destination).map(TopicPattern::toString).orElse(name);
    }

    /** Reads a JMSReplyTo. Without a scheme, it has the prefixes of Artemis 1 or is a queue. */
    public static DestinationName ofReply(String text) {
        for (Kind kind : Kind.values()) {
            if (text.startsWith(schemeOf(kind))) {
                return of(kind, text.substring(schemeOf(kind).length()));
            }
        }
        Kind kind = text.startsWith("jms.tempqueue.")
                ? Kind.TEMPORARY_QUEUE
                : text.startsWith("jms.temptopic.")
                        ? Kind.TEMPORARY_TOPIC
                        : text.startsWith("jms.topic.") ? Kind.TOPIC : Kind.QUEUE;
        return of(kind, text);
    }

    /** The address of a Core client's temporary queue that a JMSReplyTo names; otherwise empty. */
    public static String ownTemporaryQueueIn(@Nullable Object replyTo) {
        DestinationName name = replyTo instanceof String text ? ofReply(text) : null;
        return name != null && name.kind() == Kind.TEMPORARY_QUEUE && isOwnTemporary(addressOf(name))
                ? addressOf(name)
                : "";
    }

    static String replyOf(DestinationName destination) {
        return schemeOf(destination.kind()) + addressOf(destination);
    }

    private static String schemeOf(Kind kind) {
        return switch (kind) {
            case QUEUE -> "queue://";
            case TOPIC -> "topic://";
            case TEMPORARY_QUEUE -> "temp-queue://";
            case TEMPORARY_TOPIC -> "temp-topic://";
        };
    }

    /** The queue of {@code address::queue}; any other name is returned as it is. */
    public static String queueOf(String name) {
        int at = name.indexOf("::");
        return at < 0 ? name : name.substring(at + 2);
    }

    /** The reverse of {@link #subscriptionOf}. */
    public static String queueOf(String clientId, String subscription) {
        return (clientId.isEmpty() ? "" : escaped(clientId) + ".") + escaped(subscription);
    }

    private static String escaped(String part) {
        return part.replace("\\", "\\\\").replace(".", "\\.");
    }

    /** The subscription of a queue that JMS names {@code clientID.name} or {@code name}, with a backslash before other dots. */
    public static SubscriptionSpec subscriptionOf(SubscriptionSpec.Kind kind, String queue) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        boolean escaped = false;
        for (int i = 0; i < queue.length(); i++) {
            char c = queue.charAt(i);
            if (c == '.' && !escaped) {
                parts.add(part.toString());
                part.setLength(0);
            } else if (c != '\\' || escaped) {
                part.append(c);
            }
            escaped = c == '\\' && !escaped;
        }
        return parts.size() > 1
                ? new SubscriptionSpec(kind, "", queue, false)
                : new SubscriptionSpec(kind, parts.isEmpty() ? "" : parts.get(0), storedName(part.toString()), false);
    }

    /** The empty name is stored as Corduroy's own client stores it. */
    private static String storedName(String name) {
        return name.isEmpty() ? "(empty)" : name;
    }
}
