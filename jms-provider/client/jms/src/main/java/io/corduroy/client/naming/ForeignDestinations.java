package io.corduroy.client.naming;

import io.corduroy.client.engine.routing.NameText;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the name of another provider's queue or topic, such as {@code new ActiveMQQueue("orders")}. */
public final class ForeignDestinations {
    private ForeignDestinations() {}

    /** Returns what {@code createQueue} or {@code createTopic} makes of the destination's name. */
    public static DestinationName nameOf(Destination foreign) throws JMSException {
        if (foreign instanceof TemporaryQueue || foreign instanceof TemporaryTopic) {
            throw unusable(foreign, "is temporary");
        }
        if ((foreign instanceof Queue) == (foreign instanceof Topic)) {
            throw unusable(foreign, "is not either a Queue or a Topic");
        }
        String name = foreign instanceof Queue queue ? queue.getQueueName() : ((Topic) foreign).getTopicName();
        DestinationNames.requireName(name, "destination");
        String text = name + classicOptions(foreign);
        return foreign instanceof Queue ? NameText.queue(text) : NameText.topic(text);
    }

    /** Classic removes options such as {@code ?consumer.exclusive=true} from the name, and the JMS API cannot read them. */
    private static String classicOptions(Destination foreign) throws InvalidDestinationException {
        if (!foreign.getClass().getName().startsWith("org.apache.activemq.command.")) {
            return "";
        }
        try {
            return foreign.getClass().getMethod("getOptions").invoke(foreign) instanceof Map<?, ?> options
                            && !options.isEmpty()
                    ? options.entrySet().stream()
                            .map(option -> option.getKey() + "=" + option.getValue())
                            .sorted()
                            .collect(Collectors.joining("&", "?", ""))
                    : "";
        } catch (ReflectiveOperationException e) {
            throw unusable(foreign, "its options cannot be read (" + e + ")");
        }
    }

    private static InvalidDestinationException unusable(Destination foreign, String reason) {
        return new InvalidDestinationException(
                "destination " + foreign + " of " + foreign.getClass().getName() + " belongs to another provider and "
                        + reason + "; create it with this provider's session");
    }
}
