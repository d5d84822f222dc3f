package io.corduroy.ra.outbound;

import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.lang.reflect.Proxy;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One use of a pooled session by an application, from allocation to close. Objects left open are closed with it. The
 * server holds it as a {@link SessionHandle}, and the application as a Session or JMSContext behind a {@link ContainerProxy}.
 */
final class SessionLease {

    private static final Logger LOG = LoggerFactory.getLogger(SessionLease.class);

    final LeaseObjects objects = new LeaseObjects();

    /** Replaced when this takes over a new allocation. */
    private volatile Object handle;
    /** The server's proxy of that allocation. TomEE reclaims one that is unreachable. */
    private volatile @Nullable Object reallocated;
    /** Set if this follows the application's transactions by itself; see decisions/0003. */
    private volatile @Nullable TransactionFollower follower;
    /** The allocation's stack trace, logged for a leak. */
    private final Throwable place = new Throwable("allocated here");

    private final LeakDetector leaks;
    /** The interface that the application uses, which the server's pool does not know. */
    private volatile Domain domain = Domain.SESSION;
    /**
     * The source pool; null if no application has this use. WildFly's recovery allocates handles and never closes them.
     */
    private volatile @Nullable ServerPool pool;
    /** Whether delivery is started. It carries over to the next session. */
    private volatile boolean started;

    /** Whether it lost its session to a timeout. The fence follows the application to its next session. */
    private volatile boolean fenced;

    /** The session mode that the application asked for. */
    private volatile int mode = Session.AUTO_ACKNOWLEDGE;
    /** Set if that mode takes effect, in place of the session that the server enlists. */
    private volatile @Nullable LocalSession local;
    /** False after the warning, or once the pool has shown that it takes no part in transactions. */
    private volatile boolean warnsOfTransaction = true;

    // Guarded by this
    /** Null from dissociation until the application's next call. */
    private @Nullable ManagedSession managed;
    /** Number of dissociations. */
    private int moves;

    private boolean closed;
    /** Whether the application has closed its session, and this is kept because its pooled connection owns temporary destinations. */
    private boolean kept;
    /** How many sessions the application has closed while this was kept. */
    private int turn;

    SessionLease(ManagedSession managed, LeakDetector leaks) {
        this.leaks = leaks;
        this.managed = managed;
        handle = proxy(new ContainerProxy(this, 0, null, null), SessionHandle.class);
    }

    private static Object proxy(ContainerProxy guard, Class<?>... types) {
        return Proxy.newProxyInstance(SessionLease.class.getClassLoader(), types, guard);
    }

    /** The use behind a handle, or behind the server's proxy of one. */
    static SessionLease of(Object handle) {
        if (handle instanceof SessionHandle ours && ours.use() instanceof SessionLease use) {
            return use;
        }
        throw new IllegalArgumentException("not a session of this resource adapter: " + handle);
    }

    /**
     * Creates the application's proxy: a JMSContext, or a Session of both domains.
     *
     * @param given the server's handle, which must stay reachable because some servers reclaim unreferenced ones
     * @param start whether delivery starts at once
     * @param mode the session mode that the application asked for
     */
    static Object open(Object given, ServerPool pool, Domain domain, boolean start, int mode) throws JMSException {
        SessionLease use = of(given);
        use.mode = mode;
        use.local = null;
        use.domain = domain;
        use.started = start;
        boolean allocated = use.pool == null; // otherwise it was kept
        use.pool = pool;
        try {
            if (allocated) {
                use.follower = pool.followerFor(use).orElse(null);
                use.onAllocated();
            }
            use.prepare(use.managed());
            use.applyMode(pool);
        } catch (JMSException | RuntimeException e) {
            use.close();
            throw e;
        }
        return proxy(
                new ContainerProxy(use, use.beginTurn(), null, given),
                use.local == null ? domain.interfaces() : domain.interfacesWithoutXa());
    }

    /** Inside a transaction the mode is ignored, whatever it is (12.3). */
    private void applyMode(ServerPool source) throws JMSException {
        if (!isAutomatic() && source.configuration().localTransactions().orElse(false) && !isInTransaction()) {
            LocalSession opened = new LocalSession(this, mode);
            opened.sessionIn(managed());
            local = opened;
        } else if ((mode < Session.SESSION_TRANSACTED || mode > Session.DUPS_OK_ACKNOWLEDGE) && !isInTransaction()) {
            throw new JMSException("session mode " + mode + " is not available in a web or EJB container:"
                    + " use AUTO_ACKNOWLEDGE (1), DUPS_OK_ACKNOWLEDGE (3) or a JTA transaction");
        }
    }

    private boolean isAutomatic() {
        return mode == Session.AUTO_ACKNOWLEDGE || mode == Session.DUPS_OK_ACKNOWLEDGE;
    }

    @Nullable
    LocalSession local() {
        return local;
    }

    Domain domain() {
        return domain;
    }

    private boolean isContext() {
        return domain == Domain.CONTEXT;
    }

    Object handle() {
        return handle;
    }

    synchronized boolean isOpen() {
        return !closed && !kept;
    }

    /** Whether it can serve the connection's next session, which may then consume from the temporary destinations (6.2.2). */
    synchronized boolean isKept() {
        return kept && !closed && managed != null;
    }

    private synchronized int beginTurn() {
        kept = false;
        return turn;
    }

    synchronized void requireTurn(int wanted) throws IllegalStateException {
        if (wanted != turn) {
            throw new IllegalStateException("the session is closed");
        }
    }

    synchronized @Nullable ManagedSession present() throws IllegalStateException {
        if (closed) {
            throw new IllegalStateException(isContext() ? "the context is closed" : "the session is closed");
        }
        return managed;
    }

    private ManagedSession managed() throws JMSException {
        ManagedSession present = present();
        ServerPool requested = pool;
        if (present == null && requested != null) {
            TransactionFollower following = follower;
            if (following == null) {
                requested.associate(handle); // by moveTo
            } else {
                takeOver(following.allocate(requested));
            }
            present = present();
        }
        if (present == null) {
            throw new IllegalStateException(
                    "the server dissociated the session from its pooled connection and provided no replacement");
        }
        return present;
    }

    /** The client session or context that receives the calls. */
    Object target() throws JMSException {
        ManagedSession present = managed();
        LocalSession own = local;
        if (own != null) {
            return isContext() ? own.contextIn(present) : own.sessionIn(present);
        }
        return isContext() ? present.context() : present.session();
    }

    /** Call before each send or receive, because some servers enlist a session lazily. */
    void enlist() throws JMSException {
        followTransaction();
        if (local != null) {
            return;
        }
        ServerPool requested = pool;
        if (requested != null) {
            requested.enlist(managed());
        }
        if (fenced) {
            if (!managed().isInTransaction()) {
                throw new TransactionRolledBackException(
                        "the server ended the transaction, probably because it timed out; the session cannot send or receive until its next transaction starts",
                        "TRANSACTION_ROLLED_BACK");
            }
            fenced = false;
        }
    }

    /** Whether the caller has a transaction. A server that enlists lazily reveals that only by enlisting the session. */
    boolean isInTransaction() throws JMSException {
        enlist();
        return managed().isInTransaction();
    }

    /** For an application that enlists the session itself. If the server has done that already, a second branch must have no work. */
    XAResource resource() throws JMSException {
        if (isInTransaction()) {
            return new DetachedResource();
        }
        XAResource resource = managed().getXAResource();
        objects.pin(resource);
        return resource;
    }

    /** By default, containers have neither local transactions nor client acknowledgment (12.3). */
    int modeOutsideTransaction() {
        return isAutomatic() ? mode : Session.AUTO_ACKNOWLEDGE;
    }

    void setStarted(boolean start) throws JMSException {
        started = start;
        followTransaction();
        managed().updateStarted(start);
    }

    boolean isStarted() {
        return started;
    }

    /** Applies this use's started state, since a pooled session keeps that of its last use. */
    private void prepare(ManagedSession next) throws JMSException {
        if (isContext()) {
            next.context().setAutoStart(started);
        }
        next.updateStarted(started);
    }

    // Following transactions

    void followTransaction() throws JMSException {
        TransactionFollower present = follower;
        if (present != null) {
            present.follow();
        }
    }

    void liftFence() {
        fenced = false;
    }

    /** Where neither the server nor the adapter can move the session into the caller's transaction, that must not go unnoticed. */
    void checkTransaction(boolean receives) throws JMSException {
        ManagedSession session = managed();
        ServerPool source = pool;
        boolean apart;
        if (local == null) {
            session.resource.requireNoOtherThread();
            apart = !session.resource.servesCaller() || isLeftOut(session);
            if (receives && source != null && !isAutomatic() && !session.isInTransaction() && !session.isFenced()) {
                source.configuration().requireModeIgnorable();
            }
        } else {
            apart = session.resource.callerTransaction() != null;
        }
        if (warnsOfTransaction && apart) {
            warnsOfTransaction = false;
            LOG.warn(
                    "a session that was created in another transaction, or outside of any, does not commit or roll back with its"
                            + " caller; inject a JMSContext, or create and close a session in each transaction",
                    place);
        }
    }

    /** A lazy session has just been offered to the server, so it stays out only if its pool has no transactions. */
    private static boolean isLeftOut(ManagedSession session) {
        return !(session instanceof LazySession)
                && !session.isInTransaction()
                && !session.isFenced()
                && session.resource.callerTransaction() != null;
    }

    private void onAllocated() throws JMSException {
        if (isLeftOut(managed())) {
            warnsOfTransaction = false;
        }
        TransactionFollower present = follower;
        if (present != null && !present.onAllocated(managed())) {
            follower = null;
        }
    }

    /** Separates this use from its allocation, if it has one. Closing the result returns that to the pool. */
    @Nullable
    SessionLease split() {
        ManagedSession former = detach();
        if (former == null) {
            return null;
        }
        SessionLease allocation = new SessionLease(former, leaks);
        allocation.handle = handle;
        allocation.reallocated = reallocated;
        former.replace(this, allocation);
        return allocation;
    }

    static SessionLease allocated(Object given) {
        SessionLease allocation = of(given);
        allocation.reallocated = given;
        return allocation;
    }

    private void takeOver(SessionLease fresh) throws JMSException {
        ManagedSession next = fresh.managed();
        handle = fresh.handle;
        reallocated = fresh.reallocated;
        synchronized (this) {
            managed = next;
        }
        next.replace(fresh, this);
        onAllocated();
        prepare(next);
    }

    // Lifecycle

    /** Associates this use with another session. */
    void moveTo(ManagedSession next) throws JMSException {
        leave();
        prepare(next);
        synchronized (this) {
            managed = next;
        }
    }

    /** Dissociates this use from its session. Each {@link RecreatableResource} object is recreated in the next one. */
    void leave() {
        ManagedSession former = detach();
        if (former != null) {
            former.onLeft(this);
        }
    }

    private @Nullable ManagedSession detach() {
        objects.closeOpened();
        ManagedSession former;
        synchronized (this) {
            former = managed;
            if (former != null && former.isFenced()) {
                fenced = true;
            }
            managed = null;
            moves++;
        }
        return former;
    }

    synchronized int moves() {
        return moves;
    }

    /** Handles the application's close of its session or context. */
    void close(int ofTurn) {
        boolean keeps;
        synchronized (this) {
            if (ofTurn != turn) {
                return;
            }
            keeps = !isContext() && !closed && objects.hasTemporary();
            if (keeps) {
                kept = true;
                turn++;
            }
        }
        if (keeps) {
            objects.closeOpened();
        } else {
            close();
        }
    }

    void close() {
        objects.closeOpened();
        if (isContext()) {
            objects.deleteTemporary();
        }
        TransactionFollower following = follower;
        if (following != null) {
            following.onClosing();
        }
        ManagedSession last;
        boolean before;
        synchronized (this) {
            last = managed;
            managed = null;
            before = closed;
            closed = true;
        }
        leaks.onClosed(place);
        ServerPool reported = pool;
        if (last != null) {
            last.onClosed(this);
        } else if (!before && reported != null && follower == null) {
            reported.onClosedWithoutSession(handle);
        }
    }

    /** Handles the server reclaiming the session before the application has closed it. */
    void onTakenBack() {
        if (follower != null && !objects.isPinned()) {
            detach();
            return;
        }
        boolean ownedByConnection;
        synchronized (this) {
            ownedByConnection = kept;
        }
        if (!ownedByConnection) {
            objects.deleteTemporary();
        }
        synchronized (this) {
            if (!closed && !kept && pool != null) {
                leaks.onTakenBack(place, isContext() ? "JMSContext" : "Session or its Connection");
            }
            managed = null;
            closed = true;
        }
    }
}
