package io.corduroy.ra.outbound;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.spi.ContainerSession;
import io.corduroy.ra.BrokerAccess;
import io.corduroy.ra.JtsResource;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.IllegalStateException;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionMetaData;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.Subject;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pooled connection with one session, which joins the server's transactions. Applications use it in turn, or together
 * within one transaction. Each allocation is a {@link SessionLease}.
 */
class ManagedSession implements ManagedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(ManagedSession.class);

    private final BrokerAccess access;
    private final PoolMetrics metrics;
    private final XAConnection connection;
    private final ContainerSession session;
    private final JMSContext context;
    final WatchedResource resource;
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private final Set<SessionLease> uses = ConcurrentHashMap.newKeySet();
    private volatile @Nullable XAResource detached;
    private volatile boolean lost;
    private boolean started; // guarded by this
    private @Nullable PrintWriter logWriter;

    ManagedSession(BrokerAccess access, XAConnectionFactory factory, PoolMetrics metrics) throws JMSException {
        this.access = access;
        this.metrics = metrics;
        connection = factory.createXAConnection();
        try {
            connection.setExceptionListener(this::onLost);
            session = (ContainerSession) connection.createXASession();
            context = CorduroyXAConnectionFactory.contextOver(connection, session);
            resource = new WatchedResource(new JtsResource(session.getXAResource(), access::factoryWithoutClientId));
        } catch (JMSException | RuntimeException e) {
            connection.close();
            throw e;
        }
        metrics.onOpened(this);
    }

    BrokerAccess access() {
        return access;
    }

    /** False once the client has given up on the connection. */
    boolean isUsable() {
        try {
            connection.getExceptionListener(); // throws as soon as calls fail, which is before onLost
            return !lost;
        } catch (JMSException e) {
            return false;
        }
    }

    boolean isInUse() {
        return !uses.isEmpty();
    }

    // Uses

    Session session() {
        return session;
    }

    JMSContext context() {
        return context;
    }

    /** Opens a further session, which the server does not know. The caller closes it. */
    Session openLocal(int mode) throws JMSException {
        return connection.createSession(mode);
    }

    JMSContext contextOver(Session local) {
        return CorduroyXAConnectionFactory.contextOver(connection, local);
    }

    @Override
    public Object getConnection(@Nullable Subject subject, @Nullable ConnectionRequestInfo request)
            throws ResourceException {
        if (!isUsable()) {
            throw new IllegalStateException("this pooled connection has lost the broker; the pool must replace it");
        }
        SessionLease use = new SessionLease(this, metrics.leaks());
        uses.add(use);
        return use.handle();
    }

    /** Moves an application's handle from its previous session to this one. */
    @Override
    public void associateConnection(Object handle) throws ResourceException {
        SessionLease use = SessionLease.of(handle);
        try {
            use.moveTo(this);
        } catch (JMSException e) {
            throw ExceptionMapper.of(e);
        }
        uses.add(use);
    }

    /** Detaches all handles. They get another session on their next use. */
    public void dissociateConnections() {
        List.copyOf(uses).forEach(SessionLease::leave);
    }

    /** Passes an allocation to another use. */
    void replace(SessionLease allocated, SessionLease use) {
        uses.add(use);
        uses.remove(allocated);
    }

    /** Removes a use that was moved or dissociated. */
    void onLeft(SessionLease use) {
        uses.remove(use);
    }

    /** Notifies the server that the application closed its handle. */
    void onClosed(SessionLease use) {
        if (uses.remove(use)) {
            ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_CLOSED);
            event.setConnectionHandle(use.handle());
            listeners.forEach(listener -> listener.connectionClosed(event));
        }
    }

    /** Starts delivery, or stops it unless another use in the same transaction needs it. The state outlasts the use. */
    synchronized void updateStarted(boolean wanted) throws JMSException {
        boolean start = wanted || uses.stream().anyMatch(SessionLease::isStarted);
        if (start == started) {
            return;
        }
        if (start) {
            connection.start();
        } else {
            connection.stop();
        }
        started = start;
    }

    // Events

    private void onLost(JMSException why) {
        if (JmsExceptions.isGap(why)) {
            return; // the connection works, and the client has logged the gap
        }
        lost = true;
        metrics.onFailed(why);
        LOG.debug("pooled connection lost: {}", access, why);
        ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_ERROR_OCCURRED, why);
        listeners.forEach(listener -> listener.connectionErrorOccurred(event));
    }

    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
        listeners.add(listener);
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
        listeners.remove(listener);
    }

    // Transactions

    boolean isInTransaction() {
        return resource.isInTransaction() || session.isInLocalTransaction();
    }

    /** Whether the server ended the last transaction on another thread, as it does on a timeout. */
    boolean isFenced() {
        return session.isFenced();
    }

    @Override
    public XAResource getXAResource() {
        XAResource substitute = detached;
        return substitute == null ? resource : substitute;
    }

    /** Keeps this session out of XA transactions, even if the server enlists it. */
    void detach() {
        detached = new DetachedResource();
    }

    @Override
    public LocalTransaction getLocalTransaction() {
        return new ManagedLocalTransaction(session);
    }

    // Lifecycle

    /** Invalidates the handles that are still open when the connection returns to the pool. */
    @Override
    public void cleanup() {
        for (SessionLease left : new ArrayList<>(uses)) {
            left.onTakenBack();
            uses.remove(left);
        }
        session.liftFence(); // a timed-out transaction must not affect the next user
    }

    @Override
    public void destroy() throws ResourceException {
        cleanup();
        metrics.onClosed(this);
        try {
            connection.close();
        } catch (JMSException e) {
            throw ExceptionMapper.of(e);
        }
    }

    // Metadata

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
