package io.corduroy.ra.outbound;

import io.corduroy.ra.SessionResource;
import jakarta.jms.IllegalStateException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** A pooled session's XA resource that knows in which JTA transaction the server has enlisted it. */
final class WatchedResource extends SessionResource {

    private record Enlistment(Object transaction, Thread thread) {}

    private volatile @Nullable TransactionSynchronizationRegistry registry;
    private volatile @Nullable Enlistment enlistment;

    WatchedResource(XAResource session) {
        super(session);
    }

    void watch(TransactionSynchronizationRegistry transactions) {
        registry = transactions;
    }

    /** The key of the calling thread's running transaction; null if it has none, or the server does not tell. */
    @Nullable
    Object callerTransaction() {
        TransactionSynchronizationRegistry present = registry;
        if (present == null) {
            return null;
        }
        int status = present.getTransactionStatus();
        return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK
                ? present.getTransactionKey()
                : null;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        Object transaction = callerTransaction();
        super.start(xid, flags);
        enlistment = transaction == null ? null : new Enlistment(transaction, Thread.currentThread());
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        enlistment = null;
        super.end(xid, flags);
    }

    /** False if it is known to be in a transaction other than the caller's. */
    boolean servesCaller() {
        Enlistment present = enlistment;
        return present == null || present.transaction.equals(callerTransaction());
    }

    /** Refuses a caller whose work would depend on the outcome of an unrelated transaction. */
    void requireNoOtherThread() throws IllegalStateException {
        Enlistment present = enlistment;
        if (present != null
                && !present.thread.equals(Thread.currentThread())
                && callerTransaction() != null
                && !servesCaller()) {
            throw new IllegalStateException("the session is still in another thread's transaction;"
                    + " inject a JMSContext, or create and close a session in each transaction");
        }
    }
}
