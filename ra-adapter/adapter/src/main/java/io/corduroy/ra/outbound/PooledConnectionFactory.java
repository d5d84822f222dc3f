package io.corduroy.ra.outbound;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.client.error.RuntimeExceptions;
import io.corduroy.ra.BrokerAccess;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueConnectionFactory;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicConnectionFactory;
import jakarta.resource.Referenceable;
import jakarta.resource.spi.ConnectionManager;
import java.io.Serializable;
import javax.naming.NamingException;
import javax.naming.Reference;
import org.jspecify.annotations.Nullable;

/**
 * What an application looks up. In a web or EJB container its connections take their sessions from the server's pool; in an application
 * client they are the plain client's.
 */
public final class PooledConnectionFactory
        implements ConnectionFactory,
                QueueConnectionFactory,
                TopicConnectionFactory,
                XAQueueConnectionFactory,
                XATopicConnectionFactory,
                Referenceable,
                Serializable {
    private static final long serialVersionUID = 1L;

    private final CorduroyManagedConnectionFactory configuration;

    @SuppressWarnings("serial") // the server's managers are serializable
    private final ConnectionManager pool;

    private @Nullable Reference reference;

    PooledConnectionFactory(CorduroyManagedConnectionFactory configuration, ConnectionManager pool) {
        this.configuration = configuration;
        this.pool = pool;
    }

    /** The broker URL and credentials. */
    public BrokerAccess access() {
        return configuration.access();
    }

    private ServerPool poolFor(@Nullable String user, @Nullable String password) {
        return new ServerPool(pool, configuration, new SessionRequest(user, password));
    }

    // Connections

    /** Opens a connection of the plain client. */
    private interface PlainConnection {
        Connection from(CorduroyXAConnectionFactory factory) throws JMSException;
    }

    /** Throws the JMSException that the factory interfaces declare. This class's released signatures do not. */
    private Connection open(@Nullable String user, @Nullable String password, PlainConnection plain) {
        ServerPool sessions = poolFor(user, password);
        try {
            if (configuration.isInApplicationClient()) {
                return plain.from(ClientSignOn.factoryFrom(sessions));
            }
            sessions.logIn();
            return new PooledConnection(sessions);
        } catch (JMSException e) {
            throw PooledConnectionFactory.<RuntimeException>undeclared(e);
        }
    }

    @SuppressWarnings("unchecked") // the cast is erased, which is its purpose
    private static <E extends Exception> RuntimeException undeclared(JMSException e) throws E {
        throw (E) e;
    }

    @Override
    public Connection createConnection() {
        return createConnection(null, null);
    }

    @Override
    public Connection createConnection(@Nullable String user, @Nullable String password) {
        return open(user, password, CorduroyXAConnectionFactory::createConnection);
    }

    @Override
    public QueueConnection createQueueConnection() {
        return createQueueConnection(null, null);
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String user, @Nullable String password) {
        return (QueueConnection) open(user, password, CorduroyXAConnectionFactory::createQueueConnection);
    }

    @Override
    public TopicConnection createTopicConnection() {
        return createTopicConnection(null, null);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String user, @Nullable String password) {
        return (TopicConnection) open(user, password, CorduroyXAConnectionFactory::createTopicConnection);
    }

    // Contexts

    @Override
    public JMSContext createContext() {
        return createContext(null, null);
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        return createContext(null, null, sessionMode);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password) {
        return createContext(user, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    /** In a server the session is in the caller's transaction if there is one, as for {@link Connection#createSession(int)}. */
    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password, int sessionMode) {
        ServerPool sessions = poolFor(user, password);
        return RuntimeExceptions.get(() -> configuration.isInApplicationClient()
                ? ClientSignOn.factoryFrom(sessions).createContext(sessionMode)
                : (JMSContext) SessionLease.open(sessions.allocate(), sessions, Domain.CONTEXT, true, sessionMode));
    }

    // The XA interfaces. In a server they give the same pooled sessions, which the server enlists.

    @Override
    public XAConnection createXAConnection() throws JMSException {
        return createXAConnection(null, null);
    }

    @Override
    public XAConnection createXAConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return (XAConnection) open(user, password, CorduroyXAConnectionFactory::createXAConnection);
    }

    @Override
    public XAQueueConnection createXAQueueConnection() throws JMSException {
        return createXAQueueConnection(null, null);
    }

    @Override
    public XAQueueConnection createXAQueueConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return (XAQueueConnection) open(user, password, CorduroyXAConnectionFactory::createXAQueueConnection);
    }

    @Override
    public XATopicConnection createXATopicConnection() throws JMSException {
        return createXATopicConnection(null, null);
    }

    @Override
    public XATopicConnection createXATopicConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return (XATopicConnection) open(user, password, CorduroyXAConnectionFactory::createXATopicConnection);
    }

    @Override
    public XAJMSContext createXAContext() {
        return createXAContext(null, null);
    }

    @Override
    public XAJMSContext createXAContext(@Nullable String user, @Nullable String password) {
        return configuration.isInApplicationClient()
                ? RuntimeExceptions.get(
                        () -> ClientSignOn.factoryFrom(poolFor(user, password)).createXAContext())
                : (XAJMSContext) createContext(user, password);
    }

    // JNDI

    @Override
    public void setReference(Reference newReference) {
        reference = newReference;
    }

    @Override
    public Reference getReference() throws NamingException {
        Reference present = reference;
        if (present == null) {
            throw new NamingException("this connection factory is not bound in JNDI");
        }
        return present;
    }
}
