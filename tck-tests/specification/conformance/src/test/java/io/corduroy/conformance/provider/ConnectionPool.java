package io.corduroy.conformance.provider;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import java.util.HashSet;
import java.util.Set;

/** A container's pool without transactions. Tests reuse each other's connections, as applications do. */
@SuppressWarnings("serial")
final class ConnectionPool implements ConnectionManager, ConnectionEventListener, AutoCloseable {

    private final Set<ManagedConnection> idle = new HashSet<>(); // guarded by itself

    @Override
    public Object allocateConnection(ManagedConnectionFactory factory, ConnectionRequestInfo request)
            throws ResourceException {
        ManagedConnection found;
        synchronized (idle) {
            found = factory.matchManagedConnections(idle, null, request);
            idle.remove(found);
        }
        if (found == null) {
            found = factory.createManagedConnection(null, request);
            found.addConnectionEventListener(this);
        }
        return found.getConnection(null, request);
    }

    @Override
    public void connectionClosed(ConnectionEvent event) {
        ManagedConnection returned = (ManagedConnection) event.getSource();
        try {
            returned.cleanup();
        } catch (ResourceException e) {
            throw new IllegalStateException(e);
        }
        synchronized (idle) {
            idle.add(returned);
        }
    }

    @Override
    public void localTransactionStarted(ConnectionEvent event) {}

    @Override
    public void localTransactionCommitted(ConnectionEvent event) {}

    @Override
    public void localTransactionRolledback(ConnectionEvent event) {}

    @Override
    public void connectionErrorOccurred(ConnectionEvent event) {}

    /** A copy of a connection factory has a pool of its own. */
    private Object writeReplace() {
        return new ConnectionPool();
    }

    @Override
    public void close() {
        synchronized (idle) {
            for (ManagedConnection each : idle) {
                try {
                    each.destroy();
                } catch (ResourceException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}
