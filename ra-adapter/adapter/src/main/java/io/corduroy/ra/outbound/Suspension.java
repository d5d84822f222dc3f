package io.corduroy.ra.outbound;

import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import org.jspecify.annotations.Nullable;

/**
 * Hides the caller's transaction from TomEE's pool. That loses a connection for good if it is closed in another transaction than its
 * own, or allocated in one that has completed.
 */
record Suspension(TransactionManager manager, @Nullable Transaction transaction) implements AutoCloseable {

    static Suspension by(TransactionManager manager) {
        try {
            return new Suspension(manager, manager.suspend());
        } catch (SystemException e) {
            throw new IllegalStateException("cannot suspend the caller's transaction", e);
        }
    }

    @Override
    public void close() {
        try {
            if (transaction != null) {
                manager.resume(transaction);
            }
        } catch (SystemException | InvalidTransactionException e) {
            throw new IllegalStateException("cannot resume the caller's transaction", e);
        }
    }
}
