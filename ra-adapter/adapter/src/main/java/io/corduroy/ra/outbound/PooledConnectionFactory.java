package io.corduroy.ra.outbound;

import io.corduroy.ra.BrokerAccess;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.resource.Referenceable;
import jakarta.resource.spi.ConnectionManager;
import java.io.Serializable;
import javax.naming.NamingException;
import javax.naming.Reference;
import org.jspecify.annotations.Nullable;

/** What an application looks up: its connections take their sessions from the server's pool. */
public final class PooledConnectionFactory
        implements ConnectionFactory, QueueConnectionFactory, TopicConnectionFactory, Referenceable, Serializable {
    private static final long serialVersionUID = 1L;

    private final CorduroyManagedConnectionFactory configuration;

    @SuppressWarnings("serial") // the server's, which makes them so
    private final ConnectionManager pool;

    private @Nullable Reference reference;

    PooledConnectionFactory(CorduroyManagedConnectionFactory configuration, ConnectionManager pool) {
        this.configuration = configuration;
        this.pool = pool;
    }

    /** Where and as whom it connects. */
    public BrokerAccess access() {
        return configuration.access();
    }

    private ServerPool poolFor(@Nullable String user, @Nullable String password) {
        return new ServerPool(pool, configuration, new SessionRequest(user, password));
    }

    // Connections

    private PooledConnection open(@Nullable String user, @Nullable String password) {
        return new PooledConnection(poolFor(user, password));
    }

    @Override
    public Connection createConnection() {
        return open(null, null);
    }

    @Override
    public Connection createConnection(@Nullable String user, @Nullable String password) {
        return open(user, password);
    }

    @Override
    public QueueConnection createQueueConnection() {
        return open(null, null);
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String user, @Nullable String password) {
        return open(user, password);
    }

    @Override
    public TopicConnection createTopicConnection() {
        return open(null, null);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String user, @Nullable String password) {
        return open(user, password);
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

    /** The mode is the server's affair: the session is in the transaction of the caller, else it acknowledges by itself (12.3). */
    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password, int sessionMode) {
        ServerPool sessions = poolFor(user, password);
        try {
            return (JMSContext) SessionUse.open(sessions.allocate(), sessions, true, true, sessionMode);
        } catch (JMSException e) {
            throw new JMSRuntimeException(e.getMessage(), e.getErrorCode(), e);
        }
    }

    // In the server's directory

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
