package io.corduroy.cli.command;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import picocli.CommandLine.TypeConversionException;

/**
 * A destination as typed: {@code orders} or {@code queue:orders} for a queue, {@code topic:news} for a topic.
 *
 * @param name what it names
 */
public record DestinationArgument(DestinationName name) {

    public static final String HELP = "NAME or queue:NAME for a queue, topic:NAME for a topic.";

    public boolean isQueue() {
        return name.kind().isQueue();
    }

    public Destination in(Session session) throws JMSException {
        return isQueue() ? session.createQueue(name.name()) : session.createTopic(name.name());
    }

    public Queue queueIn(Session session) throws JMSException {
        return session.createQueue(name.name());
    }

    /** The converter that {@code Main} registers for options and parameters of this type. */
    public static DestinationArgument parse(String text) {
        Kind kind = text.startsWith("topic:") ? Kind.TOPIC : Kind.QUEUE;
        String name = text.startsWith("topic:") || text.startsWith("queue:") ? text.substring(6) : text;
        if (name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw new TypeConversionException("\"" + text + "\" is not a valid destination; a name has 1 to "
                    + DestinationName.MAX_NAME_LENGTH + " characters");
        }
        return new DestinationArgument(new DestinationName(kind, name));
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
