package io.corduroy.client;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;

/** Administrative operations. Every connection from a {@link CorduroyConnectionFactory} can be cast to this type. */
public interface AdminConnection extends Connection {

    /**
     * Runs an administrative operation. The connection need not be started. If the connection is lost during the
     * call, the outcome can be unknown: check the state before you retry.
     *
     * @param verb the operation
     * @param arguments values by argument name, as the verb defines them
     * @return the result rows of all partitions, each a map from column name to value
     * @throws JMSException if the broker rejects the operation or the outcome is unknown
     */
    List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException;

    /**
     * Browses all messages of a queue or topic without consuming them: waiting, in flight, and consumed but retained
     * ({@code retention-time}, {@code retention-size}). Higher priorities come first. After a reconnect, messages
     * can repeat.
     *
     * @param session an open session of this connection; closing it ends the enumeration
     * @param destination a Corduroy queue or topic
     * @param selector a message selector, or empty for all messages
     * @return the messages present at the time of the call
     * @throws JMSException if the selector is invalid, or the destination does not exist and cannot be auto-created
     */
    Enumeration<Message> browseRetained(Session session, Destination destination, String selector) throws JMSException;

    /**
     * Browses a queue's delayed messages without consuming them. Each queue partition returns those in a redelivery delay first, and
     * then the others by due time. {@link Message#getJMSDeliveryTime} is the due time.
     *
     * @param session an open session of this connection; closing it ends the enumeration
     * @param queue a Corduroy queue
     * @param selector a message selector, or empty for all messages
     * @return the messages that were sent before the call and are still delayed when the enumeration reaches them
     * @throws JMSException if the selector is invalid, or the server is older than 0.6.0
     */
    default Enumeration<Message> browseDelayed(Session session, Queue queue, String selector) throws JMSException {
        throw new JMSException(getClass().getName() + " cannot browse delayed messages");
    }

    /**
     * Browses the messages that wait in a durable subscription, as a {@code QueueBrowser} does for a queue. It needs the right
     * to browse the topic.
     *
     * @param session an open session of this connection; closing it ends the enumeration
     * @param subscription its address, {@code subscription:TOPIC/CLIENT_ID/NAME}
     * @param selector a message selector, or empty for all messages
     * @param delayed whether to browse its delayed messages instead, as {@link #browseDelayed} does
     * @return the messages present at the time of the call
     * @throws JMSException if the selector is invalid, the subscription does not exist, or the server is older than 0.9.0
     */
    default Enumeration<Message> browseSubscription(
            Session session, String subscription, String selector, boolean delayed) throws JMSException {
        throw new JMSException(getClass().getName() + " cannot browse subscriptions");
    }
}
