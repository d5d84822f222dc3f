package io.corduroy.cli.command;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.message.BrowsedMessages;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.SubscriptionAddress;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.TypeConversionException;

/**
 * A destination as typed: {@code orders} or {@code queue:orders} for a queue, {@code topic:news} for a topic, or the address of
 * a durable subscription.
 *
 * @param name what it names; the topic of a subscription
 */
public record DestinationArgument(DestinationName name, Optional<SubscriptionAddress> subscription) {
    public static final String HELP_WITH_SUBSCRIPTION = "NAME or queue:NAME for a queue, topic:NAME for a topic, "
            + SubscriptionAddress.FORM + " for a durable subscription.";

    public static final String HELP = "NAME or queue:NAME for a queue, topic:NAME for a topic.";

    public DestinationArgument(DestinationName name) {
        this(name, Optional.empty());
    }

    public DestinationArgument(SubscriptionAddress subscription) {
        this(subscription.topicName(), Optional.of(subscription));
    }

    /** Whether it has a backlog of its own, as a queue and a subscription have. */
    public boolean hasBacklog() {
        return isQueue() || subscription.isPresent();
    }

    /** The name that verbs take for a queue or subscription. */
    public String inVerbs() {
        return subscription.map(String::valueOf).orElse(name.name());
    }

    /** Its counts. Fails if it does not exist. */
    public Map<String, String> stat(AdminConnection connection) throws JMSException {
        AdminRequest request = subscription.isPresent()
                ? AdminRequest.statOf(inVerbs())
                : new AdminRequest(
                        isQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.TOPIC_STAT,
                        Map.of(AdminArgument.NAME.key(), name.name()));
        return connection.administer(request.verb(), request.arguments()).get(0);
    }

    /** Browses the available or the delayed messages of a queue or subscription, until the session is closed. */
    public BrowsedMessages browse(AdminConnection connection, Session session, String selector, boolean delayed)
            throws JMSException {
        if (subscription.isPresent()) {
            return (BrowsedMessages) connection.browseSubscription(session, inVerbs(), selector, delayed);
        }
        Queue queue = session.createQueue(name.name());
        return (BrowsedMessages)
                (delayed
                        ? connection.browseDelayed(session, queue, selector)
                        : session.createBrowser(queue, selector).getEnumeration());
    }

    public boolean isQueue() {
        return name.kind().isQueue();
    }

    /** For the commands that take no subscription. */
    public Destination in(Session session) throws JMSException {
        if (subscription.isPresent()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "this command takes a queue or topic; for a subscription, use message peek, move, export or import");
        }
        return isQueue() ? session.createQueue(name.name()) : session.createTopic(name.name());
    }

    /** The converter that {@code Main} registers for options and parameters of this type. */
    public static DestinationArgument parse(String text) {
        Optional<SubscriptionAddress> subscription = SubscriptionAddress.parse(text);
        if (subscription.isPresent()) {
            return new DestinationArgument(subscription.get());
        }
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
        return subscription.map(String::valueOf).orElse(name.toString());
    }
}
