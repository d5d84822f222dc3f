package io.corduroy.client.engine.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import java.util.regex.Pattern;

/** Resolves a name that an application gives as text: {@code orders}, {@code queue://orders} or a temporary name. */
public final class NameText {
    /** Follows the client's UUID in the name of a temporary destination, to tell it from an application's names. */
    public static final String TEMPORARY_MARK = "temporary-";

    private static final String QUEUE_PREFIX = "queue://";
    private static final String TOPIC_PREFIX = "topic://";
    private static final Pattern TEMPORARY = Pattern.compile("[0-9a-f-]{36}-" + TEMPORARY_MARK + "\\d+-\\d+");

    private NameText() {}

    /** The queue that a text names. */
    public static DestinationName queue(String text) {
        return resolve(text, QUEUE_PREFIX, Kind.QUEUE, Kind.TEMPORARY_QUEUE);
    }

    /** The topic that a text names. */
    public static DestinationName topic(String text) {
        return resolve(text, TOPIC_PREFIX, Kind.TOPIC, Kind.TEMPORARY_TOPIC);
    }

    /** Returns the text that resolves to the destination: a name that starts with the prefix needs it twice. */
    public static String text(DestinationName destination) {
        String prefix = destination.kind().isQueue() ? QUEUE_PREFIX : TOPIC_PREFIX;
        return destination.name().startsWith(prefix) ? prefix + destination.name() : destination.name();
    }

    private static DestinationName resolve(String text, String prefix, Kind permanent, Kind temporary) {
        String name = text.startsWith(prefix) && !text.equals(prefix) ? text.substring(prefix.length()) : text;
        return new DestinationName(TEMPORARY.matcher(name).matches() ? temporary : permanent, name);
    }
}
