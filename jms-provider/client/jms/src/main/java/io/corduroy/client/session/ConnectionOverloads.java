package io.corduroy.client.session;

import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import org.jspecify.annotations.Nullable;

/** The JMS overloads that create a connection's sessions and connection consumers, reduced to one method for each. */
public abstract class ConnectionOverloads implements QueueConnection, TopicConnection {

    public abstract MessagingDomain domain();

    abstract CorduroySession createSession(MessagingDomain sessionDomain, int mode) throws JMSException;

    abstract CorduroyConnectionConsumer serveNamed(
            Kind kind,
            @Nullable Topic topic,
            @Nullable String name,
            @Nullable String selector,
            @Nullable ServerSessionPool pool,
            int maxMessages)
            throws JMSException;

    /** Never transacted against the caller's word, which would lose its sends; like Artemis for {@code false, 0}. */
    private static int modeOf(boolean transacted, int acknowledgeMode) {
        if (transacted) {
            return Session.SESSION_TRANSACTED;
        }
        return acknowledgeMode == Session.SESSION_TRANSACTED ? Session.AUTO_ACKNOWLEDGE : acknowledgeMode;
    }

    @Override
    public Session createSession(boolean transacted, int acknowledgeMode) throws JMSException {
        if (!transacted && acknowledgeMode == Session.SESSION_TRANSACTED) {
            throw new JMSException("acknowledge mode SESSION_TRANSACTED contradicts transacted = false");
        }
        return createSession(domain(), modeOf(transacted, acknowledgeMode));
    }

    @Override
    public Session createSession(int sessionMode) throws JMSException {
        return createSession(domain(), sessionMode);
    }

    @Override
    public Session createSession() throws JMSException {
        return createSession(domain(), Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return createSession(MessagingDomain.QUEUES, modeOf(transacted, acknowledgeMode));
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return createSession(MessagingDomain.TOPICS, modeOf(transacted, acknowledgeMode));
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            @Nullable Queue queue, @Nullable String selector, @Nullable ServerSessionPool pool, int maxMessages)
            throws JMSException {
        return createConnectionConsumer((Destination) queue, selector, pool, maxMessages);
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            @Nullable Topic topic, @Nullable String selector, @Nullable ServerSessionPool pool, int maxMessages)
            throws JMSException {
        return createConnectionConsumer((Destination) topic, selector, pool, maxMessages);
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(
            @Nullable Topic topic,
            @Nullable String name,
            @Nullable String selector,
            @Nullable ServerSessionPool pool,
            int maxMessages)
            throws JMSException {
        return serveNamed(Kind.SHARED, topic, name, selector, pool, maxMessages);
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(
            @Nullable Topic topic,
            @Nullable String name,
            @Nullable String selector,
            @Nullable ServerSessionPool pool,
            int maxMessages)
            throws JMSException {
        return serveNamed(Kind.UNSHARED_DURABLE, topic, name, selector, pool, maxMessages);
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(
            @Nullable Topic topic,
            @Nullable String name,
            @Nullable String selector,
            @Nullable ServerSessionPool pool,
            int maxMessages)
            throws JMSException {
        return serveNamed(Kind.SHARED_DURABLE, topic, name, selector, pool, maxMessages);
    }
}
