package io.corduroy.ra.outbound;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells one {@link SessionLease} when its application begins and ends a JTA transaction. */
final class CallerTransaction {

    private static final Logger LOG = LoggerFactory.getLogger(CallerTransaction.class);

    private final TransactionSynchronizationRegistry registry;
    private volatile @Nullable Object known;

    CallerTransaction(TransactionSynchronizationRegistry registry) {
        this.registry = registry;
    }

    /** Whether the calling thread has a running transaction that has not been {@link #enter}ed. */
    boolean isNew() {
        int status = registry.getTransactionStatus();
        return (status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK)
                && !registry.getTransactionKey().equals(known);
    }

    /**
     * Remembers the calling thread's transaction.
     *
     * @param onEnded runs when this thread completes it. It does not run on a timeout thread, because the application may be in a call.
     */
    void enter(Runnable onEnded) {
        known = registry.getTransactionKey();
        Thread application = Thread.currentThread();
        try {
            registry.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {}

                @Override
                public void afterCompletion(int status) {
                    if (Thread.currentThread().equals(application)) {
                        onEnded.run();
                    }
                }
            });
        } catch (IllegalStateException e) {
            LOG.debug("the transaction can only roll back; the session keeps its pooled connection afterwards", e);
        }
    }
}
