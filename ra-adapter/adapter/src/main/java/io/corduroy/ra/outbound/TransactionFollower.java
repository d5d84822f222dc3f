package io.corduroy.ra.outbound;

import jakarta.jms.JMSException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link SessionLease} in its caller's transaction, on servers that enlist a session only when they allocate it. Each
 * allocation serves one transaction, or the time outside of any. Thread-safe, because a server gives a pooled bean to its next caller
 * while the previous caller's transaction is still completing.
 */
final class TransactionFollower {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionFollower.class);

    private final TransactionSynchronizationRegistry registry;
    private final SessionLease lease;

    // Guarded by this
    private Owner owner = new Owner(null);
    /**
     * The allocation for calls outside transactions, while the application is in one. If another component closed it, WildFly would
     * still enlist it at its first component's next {@code UserTransaction.begin}, even while another request uses it.
     */
    private @Nullable SessionLease parked;

    /** The transaction that an allocation serves. */
    private final class Owner implements Synchronization {
        final @Nullable Object key;
        final Thread thread = Thread.currentThread();
        boolean ended;
        boolean registered;
        /** The allocation, if the application has moved on before the transaction's end. */
        @Nullable
        SessionLease left;

        Owner(@Nullable Object key) {
            this.key = key;
            this.ended = key == null;
        }

        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            SessionLease allocation;
            synchronized (TransactionFollower.this) {
                ended = true;
                // A timeout thread takes nothing away, because the application may be in a call.
                boolean releases = equals(owner) && Thread.currentThread().equals(thread) && !lease.objects.isPinned();
                allocation = releases ? lease.split() : left;
            }
            if (allocation != null) {
                allocation.close();
            }
        }
    }

    TransactionFollower(TransactionSynchronizationRegistry registry, SessionLease lease) {
        this.registry = registry;
        this.lease = lease;
    }

    /** Returns the allocation for the caller's transaction. */
    SessionLease allocate(ServerPool pool) throws JMSException {
        synchronized (this) {
            enter(callerKey()); // first, or TomEE's own callback reports a leak before ours has run
            SessionLease former = parked;
            if (former != null && owner.key == null) {
                ManagedSession session = former.isOpen() ? former.present() : null;
                if (session == null || session.isFenced()) {
                    closeParked();
                } else if (!session.isInTransaction()) {
                    parked = null;
                    return former;
                }
            }
        }
        // Without the lock: the pool may wait for a connection that another thread's callback returns.
        return SessionLease.allocated(pool.allocate());
    }

    /** Takes note of a new allocation. Returns false if that shows that the pool takes no part in transactions. */
    synchronized boolean onAllocated(ManagedSession session) {
        if (registry.getTransactionStatus() == Status.STATUS_ACTIVE && !session.isInTransaction()) {
            owner = new Owner(null);
            closeParked();
            return false;
        }
        if (!Objects.equals(callerKey(), owner.key)) {
            enter(callerKey());
        }
        return true;
    }

    /** Before each call of the application: gives up an allocation that does not belong to the caller's transaction. */
    synchronized void follow() throws JMSException {
        Object key = callerKey();
        boolean same = Objects.equals(key, owner.key);
        if (same && key != null) {
            return;
        }
        ManagedSession session = lease.present();
        if (session != null && owner.ended && session.isInTransaction() && session.resource.servesCaller()) {
            enter(key); // WildFly's UserTransaction.begin has enlisted it
        } else if (session == null
                || (!lease.objects.isPinned() && (!same || session.isInTransaction() || session.isFenced()))) {
            giveUp();
            lease.liftFence(); // the server refuses an allocation in a transaction that has timed out
        }
    }

    /** Before the application's close, which the server would attribute to the caller's transaction. */
    synchronized void onClosing() {
        if (!Objects.equals(callerKey(), owner.key)) {
            giveUp();
        }
        closeParked();
    }

    private void closeParked() {
        if (parked != null) {
            parked.close();
            parked = null;
        }
    }

    /** A callback of a committed transaction counts as outside of it, unless the allocation is that transaction's. */
    private @Nullable Object callerKey() {
        Object key = registry.getTransactionKey();
        boolean over =
                key != null && !key.equals(owner.key) && registry.getTransactionStatus() == Status.STATUS_COMMITTED;
        return over ? null : key;
    }

    private void enter(@Nullable Object key) {
        owner = new Owner(key);
        try {
            if (key != null) {
                registry.registerInterposedSynchronization(owner);
                owner.registered = true;
            }
        } catch (IllegalStateException e) {
            LOG.debug(
                    "the transaction can only roll back; the session keeps its pooled connection until its next use",
                    e);
        }
    }

    private void giveUp() {
        Owner former = owner;
        owner = new Owner(null);
        SessionLease allocation = lease.split();
        if (former.registered && !former.ended) {
            former.left = allocation; // the pools do not expect a close from outside a running transaction
        } else if (former.key == null && parked == null && !(registry instanceof TransactionManager)) {
            parked = allocation;
        } else if (allocation != null) {
            close(allocation);
        }
    }

    private void close(SessionLease allocation) {
        Suspension suspension = registry instanceof TransactionManager manager ? Suspension.by(manager) : null;
        try (suspension) {
            allocation.close();
        }
    }
}
