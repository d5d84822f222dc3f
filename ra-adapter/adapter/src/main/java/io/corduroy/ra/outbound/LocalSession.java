package io.corduroy.ra.outbound;

import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import org.jspecify.annotations.Nullable;

/**
 * A transacted or client-acknowledged session outside JTA. It is a plain session on the pooled connection, and is closed when its lease
 * leaves that connection, so no unfinished work reaches the connection's next user. Thread-safe.
 */
final class LocalSession implements AutoCloseable {

    private final SessionLease lease;
    private final int mode;

    // Guarded by this
    private @Nullable Session session;
    private @Nullable JMSContext context;
    private boolean hasWork;
    /** Whether a part of the application's uncommitted or unacknowledged work was undone with an earlier session. */
    private boolean lostWork;
    /** The lease's number of moves at the last close. Until it grows, the close is under way or final. */
    private int closedAtMove = -1;

    LocalSession(SessionLease lease, int mode) {
        this.lease = lease;
        this.mode = mode;
    }

    /** The client's session, opened if necessary. */
    synchronized Session sessionIn(ManagedSession pooled) throws JMSException {
        if (session == null) {
            if (lease.moves() == closedAtMove) {
                // Nothing would close a new session, and its commit would miss what the old one's producers still send.
                throw new IllegalStateException("the session is closed");
            }
            session = pooled.openLocal(mode);
            lease.objects.onMade(this);
            lease.objects.pin(this);
        }
        return session;
    }

    synchronized JMSContext contextIn(ManagedSession pooled) throws JMSException {
        if (context == null) {
            context = pooled.contextOver(sessionIn(pooled));
            context.setAutoStart(lease.isStarted());
        }
        return context;
    }

    /**
     * The application has sent or received a message.
     *
     * @param used the client's session or context, which another thread may have closed during the call
     */
    synchronized void onWork(Object used, boolean received) {
        if (received || mode == Session.SESSION_TRANSACTED) {
            hasWork = true;
            lostWork |= !used.equals(session) && !used.equals(context);
        }
    }

    /** Call before the application's commit or rollback. */
    synchronized void onEnding(boolean commit) throws JMSException {
        boolean incomplete = lostWork;
        hasWork = false;
        lostWork = false;
        if (commit && incomplete) {
            if (session != null) {
                session.rollback();
            }
            throw new TransactionRolledBackException(
                    "the session was closed, or the server took its pooled connection back, during the local transaction;"
                            + " commit in the request that does the work",
                    "TRANSACTION_ROLLED_BACK");
        }
    }

    /** Call before the application's acknowledgment or recovery. */
    synchronized void onSettling(boolean acknowledge) throws IllegalStateException {
        if (mode != Session.CLIENT_ACKNOWLEDGE) {
            return;
        }
        boolean incomplete = lostWork;
        hasWork = false;
        lostWork = false;
        if (acknowledge && incomplete) {
            throw new IllegalStateException("the server took the pooled connection back, so unacknowledged messages"
                    + " are delivered again; acknowledge in the request that receives them");
        }
    }

    /** Rolls back, and returns the unacknowledged messages. */
    @Override
    public void close() throws JMSException {
        Session former;
        synchronized (this) {
            former = session;
            session = null;
            context = null;
            lostWork |= hasWork;
            closedAtMove = lease.moves();
        }
        if (former != null) {
            former.close();
        }
    }
}
