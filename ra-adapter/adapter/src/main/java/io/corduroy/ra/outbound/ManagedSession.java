package io.corduroy.ra.outbound;

import io.corduroy.client.ContainerSession;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.ra.BrokerAccess;
import io.corduroy.ra.SessionResource;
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
 * What the server keeps in its pool: a connection with one session, which takes part in the server's transactions. Applications use it
 * one after the other, or together within a transaction; each use is a {@link SessionUse}.
 */
class ManagedSession implements ManagedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(ManagedSession.class);

    private final BrokerAccess access;
    private final PoolFigures figures;
    private final XAConnection connection;
    private final ContainerSession session;
    private final JMSContext context;
    private final SessionResource resource;
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private final Set<SessionUse> uses = ConcurrentHashMap.newKeySet();
    private volatile @Nullable XAResource detached;
    private volatile boolean lost;
    private boolean started; // guarded by this
    private @Nullable PrintWriter logWriter;

    ManagedSession(BrokerAccess access, XAConnectionFactory factory, PoolFigures figures) throws JMSException {
        this.access = access;
        this.figures = figures;
        connection = factory.createXAConnection();
        try {
            connection.setExceptionListener(this::onLost);
            session = (ContainerSession) connection.createXASession();
            context = CorduroyXAConnectionFactory.contextOver(connection, session);
            resource = new SessionResource(session.getXAResource());
        } catch (JMSException | RuntimeException e) {
            connection.close();
            throw e;
        }
        figures.onOpened(this);
    }

    BrokerAccess access() {
        return access;
    }

    /** Whether its link was not lost for good. */
    boolean isUsable() {
        return !lost;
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

    @Override
    public Object getConnection(@Nullable Subject subject, @Nullable ConnectionRequestInfo request)
            throws ResourceException {
        if (lost) {
            throw new IllegalStateException("this pooled connection has lost the broker; the pool must replace it");
        }
        SessionUse use = new SessionUse(this, figures.leaks());
        uses.add(use);
        return use.handle();
    }

    /** The server lets an application go on with this session instead of the one that it has had. */
    @Override
    public void associateConnection(Object handle) throws ResourceException {
        SessionUse use = SessionUse.of(handle);
        try {
            use.moveTo(this);
        } catch (JMSException e) {
            throw Failures.of(e);
        }
        uses.add(use);
    }

    /** Who uses it has to go on with other sessions. */
    public void dissociateConnections() {
        List.copyOf(uses).forEach(SessionUse::leave);
    }

    /** The use is another session's now, or nobody's. */
    void onLeft(SessionUse use) {
        uses.remove(use);
    }

    /** The application has closed what it got. */
    void onClosed(SessionUse use) {
        if (uses.remove(use)) {
            ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_CLOSED);
            event.setConnectionHandle(use.handle());
            listeners.forEach(listener -> listener.connectionClosed(event));
        }
    }

    /** Consumers get messages only while it is started; a pooled session is as the last use has left it. */
    synchronized void setStarted(boolean start) throws JMSException {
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
        lost = true;
        figures.onFailed(why);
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
        return new LocalWork(session);
    }

    // Life

    /** It goes back to the pool: whoever has not closed what he got has it no more. */
    @Override
    public void cleanup() {
        for (SessionUse left : new ArrayList<>(uses)) {
            left.onTakenBack();
            uses.remove(left);
        }
        session.liftFence(); // the next user has nothing to do with a transaction that timed out
    }

    @Override
    public void destroy() throws ResourceException {
        cleanup();
        figures.onClosed(this);
        try {
            connection.close();
        } catch (JMSException e) {
            throw Failures.of(e);
        }
    }

    // What it says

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
