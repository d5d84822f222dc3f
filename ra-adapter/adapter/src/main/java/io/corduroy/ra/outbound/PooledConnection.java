package io.corduroy.ra.outbound;

import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicSession;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The connection that an application in a web or EJB container sees. It holds no resources until it creates a session,
 * which the server then enlists in the caller's transaction. It allows one session at a time (Jakarta Messaging 3.1,
 * 12.2), unless the factory allows local transactions.
 */
final class PooledConnection
        implements Connection, QueueConnection, TopicConnection, XAQueueConnection, XATopicConnection {

    private final ServerPool pool;

    // Guarded by this
    private @Nullable SessionLease session;
    /** The server's handle of that session. */
    private @Nullable Object handle;

    /** Earlier sessions that are still open or own temporary destinations. */
    private final List<SessionLease> before = new ArrayList<>();

    private boolean started;
    private boolean closed;

    PooledConnection(ServerPool pool) {
        this.pool = pool;
    }

    private synchronized void requireOpen() throws IllegalStateException {
        if (closed) {
            throw new IllegalStateException("the connection is closed");
        }
    }

    private static IllegalStateException forbidden(String what) {
        return new IllegalStateException(
                what + " is not allowed in a web or EJB container (Jakarta Messaging 3.1, 12.2)");
    }

    // Sessions

    private synchronized Object open(Domain domain, int mode) throws JMSException {
        requireOpen();
        SessionLease present = session;
        if (present != null
                && present.isOpen()
                && !pool.configuration().localTransactions().orElse(false)) {
            throw new IllegalStateException("an application in a web or EJB container can have one session per"
                    + " connection at a time (Jakarta Messaging 3.1, 12.2): close the open session, create another"
                    + " connection, or set allowLocalTransactions on the connection factory");
        }
        Object given = next();
        Object made = SessionLease.open(given, pool, domain, started, mode);
        SessionLease use = SessionLease.of(given);
        if (present != null && !present.equals(use)) {
            before.add(present);
        }
        before.stream().filter(SessionLease::isKept).forEach(SessionLease::close);
        before.removeIf(each -> !each.isOpen() && !each.objects.hasTemporary());
        session = use;
        handle = given;
        return made;
    }

    /**
     * The pooled connection that owns this one's temporary destinations, unless the caller has a transaction that it is not in. Only a
     * new allocation reveals such a transaction on every server.
     */
    private Object next() throws JMSException {
        Object former = handle;
        if (former == null || !SessionLease.of(former).isKept()) {
            return pool.allocate();
        }
        if (SessionLease.of(former).isInTransaction()) {
            return former;
        }
        Object fresh = pool.allocate();
        if (SessionLease.of(fresh).isInTransaction()) {
            return fresh;
        }
        SessionLease.of(fresh).close();
        return former;
    }

    private static int modeOf(boolean transacted, int acknowledgeMode) {
        return transacted ? Session.SESSION_TRANSACTED : acknowledgeMode;
    }

    /** The session is in the caller's transaction if there is one, and otherwise acknowledges automatically (12.3) unless the factory allows local transactions. */
    @Override
    public Session createSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return (Session) open(Domain.SESSION, modeOf(transacted, acknowledgeMode));
    }

    @Override
    public Session createSession(int sessionMode) throws JMSException {
        return (Session) open(Domain.SESSION, sessionMode);
    }

    @Override
    public Session createSession() throws JMSException {
        return (Session) open(Domain.SESSION, Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return (QueueSession) open(Domain.QUEUES, modeOf(transacted, acknowledgeMode));
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return (TopicSession) open(Domain.TOPICS, modeOf(transacted, acknowledgeMode));
    }

    @Override
    public XASession createXASession() throws JMSException {
        return (XASession) open(Domain.SESSION, Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public XAQueueSession createXAQueueSession() throws JMSException {
        return (XAQueueSession) open(Domain.QUEUES, Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public XATopicSession createXATopicSession() throws JMSException {
        return (XATopicSession) open(Domain.TOPICS, Session.AUTO_ACKNOWLEDGE);
    }

    // Lifecycle

    @Override
    public synchronized void start() throws JMSException {
        requireOpen();
        started = true;
        if (session != null && session.isOpen()) {
            session.setStarted(true);
        }
        for (SessionLease each : before) {
            if (each.isOpen()) {
                each.setStarted(true);
            }
        }
    }

    @Override
    public void close() throws JMSException {
        List<SessionLease> all;
        synchronized (this) {
            closed = true;
            if (session != null) {
                before.add(session);
                session = null;
                handle = null;
            }
            all = List.copyOf(before);
            before.clear();
        }
        all.forEach(use -> use.objects.deleteTemporary());
        all.forEach(SessionLease::close);
    }

    // Metadata

    @Override
    public @Nullable String getClientID() throws JMSException {
        requireOpen();
        return pool.configuration().access().clientId();
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        requireOpen();
        return CorduroyXAConnectionFactory.metaData();
    }

    @Override
    public @Nullable ExceptionListener getExceptionListener() throws JMSException {
        requireOpen();
        return null;
    }

    // Forbidden in containers

    @Override
    public void setClientID(String clientId) throws JMSException {
        throw forbidden("setClientID");
    }

    @Override
    public void setExceptionListener(@Nullable ExceptionListener listener) throws JMSException {
        throw forbidden("setExceptionListener");
    }

    @Override
    public void stop() throws JMSException {
        throw forbidden("stop");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Destination destination, @Nullable String selector, ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw forbidden("createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Queue queue, @Nullable String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw forbidden("createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Topic topic, @Nullable String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw forbidden("createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(
            Topic topic, String name, @Nullable String selector, ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw forbidden("createSharedConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(
            Topic topic, String name, @Nullable String selector, ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw forbidden("createDurableConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(
            Topic topic, String name, @Nullable String selector, ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw forbidden("createSharedDurableConnectionConsumer");
    }
}
