package io.corduroy.ra.outbound;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.ra.BrokerAccess;
import jakarta.jms.JMSException;
import jakarta.resource.NotSupportedException;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionMetaData;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.Subject;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * What the pool of an application client container holds. An application client gets the plain client's connections (Jakarta Messaging
 * 3.1, 12.2), so this has no link: it only learns which credentials the container supplies for the application.
 */
final class ClientSignOn implements ManagedConnection {

    private final BrokerAccess access;
    private final XAResource resource = new DetachedResource();
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private @Nullable PrintWriter logWriter;

    ClientSignOn(BrokerAccess access) {
        this.access = access;
    }

    /** One allocation from the container's pool. */
    private final class Handle implements SessionHandle {
        @Override
        public Object use() {
            return this;
        }

        BrokerAccess close() {
            ConnectionEvent event = new ConnectionEvent(ClientSignOn.this, ConnectionEvent.CONNECTION_CLOSED);
            event.setConnectionHandle(this);
            listeners.forEach(listener -> listener.connectionClosed(event));
            return access;
        }
    }

    /** The plain factory for the login that the container chooses. */
    static CorduroyXAConnectionFactory factoryFrom(ServerPool pool) throws JMSException {
        Handle handle = (Handle) ((SessionHandle) pool.allocate()).use();
        try {
            return pool.configuration().factoryFor(handle.close());
        } catch (IllegalArgumentException e) {
            throw new JMSException("invalid connection factory configuration: " + e.getMessage(), "CONFIGURATION", e);
        }
    }

    BrokerAccess access() {
        return access;
    }

    @Override
    public Object getConnection(@Nullable Subject subject, @Nullable ConnectionRequestInfo request) {
        return new Handle();
    }

    @Override
    public void associateConnection(Object handle) throws NotSupportedException {
        throw new NotSupportedException("an application client's connections are not pooled");
    }

    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
        listeners.add(listener);
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
        listeners.remove(listener);
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public LocalTransaction getLocalTransaction() {
        return new LocalTransaction() {
            @Override
            public void begin() {}

            @Override
            public void commit() {}

            @Override
            public void rollback() {}
        };
    }

    @Override
    public void cleanup() {}

    @Override
    public void destroy() {}

    @Override
    public ManagedConnectionMetaData getMetaData() {
        return new SessionMetaData(access);
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter writer) {
        logWriter = writer;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }
}
