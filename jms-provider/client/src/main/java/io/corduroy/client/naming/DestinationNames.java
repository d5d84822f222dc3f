package io.corduroy.client.naming;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import jakarta.jms.JMSException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves a name that an application gives as text: {@code orders}, {@code queue://orders} or a temporary name. */
public final class DestinationNames {
    /** Follows the client's UUID in the name of a temporary destination, to tell it from an application's names. */
    public static final String TEMPORARY_MARK = "temporary-";

    private static final String QUEUE_PREFIX = "queue://";
    private static final String TOPIC_PREFIX = "topic://";
    private static final Pattern TEMPORARY = Pattern.compile("[0-9a-f-]{36}-" + TEMPORARY_MARK + "\\d+-\\d+");

    private DestinationNames() {}

    public static DestinationName queue(String text) {
        return resolve(text, QUEUE_PREFIX, Kind.QUEUE, Kind.TEMPORARY_QUEUE);
    }

    public static DestinationName topic(String text) {
        return resolve(text, TOPIC_PREFIX, Kind.TOPIC, Kind.TEMPORARY_TOPIC);
    }

    /** Returns the text that resolves to the destination: a name that starts with the prefix needs it twice. */
    public static String text(DestinationName destination) {
        String prefix = destination.kind().isQueue() ? QUEUE_PREFIX : TOPIC_PREFIX;
        return destination.name().startsWith(prefix) ? prefix + destination.name() : destination.name();
    }

    /** Checks the length of the name of a queue, topic or subscription. */
    public static void requireName(@Nullable String name, String what) throws JMSException {
        if (name == null || name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw new JMSException("the name of a " + what + " is "
                    + (name == null ? "null" : name.length() + " characters long") + ", expected 1 to "
                    + DestinationName.MAX_NAME_LENGTH);
        }
    }

    private static DestinationName resolve(String text, String prefix, Kind permanent, Kind temporary) {
        String name = text.startsWith(prefix) && !text.equals(prefix) ? text.substring(prefix.length()) : text;
        return new DestinationName(TEMPORARY.matcher(name).matches() ? temporary : permanent, name);
    }
}
