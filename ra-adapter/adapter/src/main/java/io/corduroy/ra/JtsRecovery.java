package io.corduroy.ra;

import jakarta.jms.XAConnectionFactory;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats what GlassFish and Payara try only once. Their transaction service, JTS, marks a transaction complete even if it could not reach
 * the broker, and rolls the branch back at its next start. A commit decision therefore waits for the broker on the server's thread,
 * and rollbacks are repeated in the background. See decisions/0008.
 */
public final class JtsRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(JtsRecovery.class);

    private static final long RETRY_MS = 1_000;
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int WHOLE_SCAN = XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN;

    private static final Set<Thread> BACKGROUND = ConcurrentHashMap.newKeySet();

    /** The server's log, if it could read that at its start. */
    private static volatile @Nullable JtsLog scanned;

    /** Opens a connection of a pool. */
    public interface Opener {
        /** Makes one attempt. */
        ManagedConnection open() throws ResourceException;
    }

    private interface Step {
        void on(XAResource broker) throws XAException;
    }

    private JtsRecovery() {}

    /**
     * Opens a connection. For the recovery scan of JTS, it waits without limit if the server's log has commit decisions. It must be
     * here that the scan waits: two minutes after Payara has collected its resources, it closes those of the databases.
     */
    public static ManagedConnection open(BrokerAccess access, Opener pool) throws ResourceException {
        JtsLog log = JtsLog.ofScanningCaller().orElse(null);
        if (log == null) {
            return pool.open();
        }
        if (log.content() != JtsLog.Content.MISSING) {
            scanned = log;
        }
        try (Retries retries = new Retries()) {
            while (true) {
                try {
                    return requireScannable(pool.open());
                } catch (ResourceException e) {
                    JtsLog.Content content = log.content();
                    if (content == JtsLog.Content.NO_DECISION) {
                        inBackground(access::factoryWithoutClientId, broker -> rollBackEarlierRuns(broker, log));
                    }
                    if (content != JtsLog.Content.DECISIONS) {
                        throw e;
                    }
                    retries.pause(
                            "XA recovery waits for the broker, because the server's log may have commit decisions; new XA transactions"
                                    + " wait too. Start the broker, or correct the pool's URL or login and restart the server",
                            e);
                }
            }
        }
    }

    /** A cluster accepts connections before all its partitions have leaders. */
    private static ManagedConnection requireScannable(ManagedConnection connection) throws ResourceException {
        try {
            connection.getXAResource().recover(WHOLE_SCAN);
            return connection;
        } catch (XAException e) {
            connection.destroy();
            throw new ResourceException("cannot list the prepared branches: " + e.getMessage(), e);
        }
    }

    private static void rollBackEarlierRuns(XAResource broker, JtsLog log) throws XAException {
        for (Xid xid : broker.recover(WHOLE_SCAN)) {
            if (log.isOfEarlierRun(xid)) {
                unlessGone(broker, each -> each.rollback(xid));
                LOG.info("rolled back a branch without a commit decision: {}", xid);
            }
        }
    }

    /** Handles the failed commit of a prepared branch. For JTS it returns when the branch is committed, and otherwise throws the failure. */
    static void onCommitFailed(Supplier<XAConnectionFactory> factory, Xid xid, XAException failure) throws XAException {
        if (!isFinalAttempt(failure)) {
            throw failure;
        }
        RecoveryResource broker = new RecoveryResource(factory);
        try (Retries retries = new Retries()) {
            while (true) {
                try {
                    unlessGone(broker, each -> each.commit(xid, false));
                    return;
                } catch (XAException e) {
                    requireUnreachable(e);
                    retries.pause(
                            "the commit of a prepared branch waits for the broker, because the server would not repeat it",
                            e);
                }
            }
        } finally {
            broker.close();
        }
    }

    /** Handles a failed prepare or rollback, either of which can leave the branch prepared. */
    static void onAbortFailed(Supplier<XAConnectionFactory> factory, Xid xid, XAException failure) {
        if (isFinalAttempt(failure)) {
            inBackground(factory, broker -> unlessGone(broker, each -> each.rollback(xid)));
        }
    }

    /** Handles a failed one-phase commit, which prepares internally if it spans sessions or partitions. Returns what to throw. */
    static XAException onOnePhaseFailed(Supplier<XAConnectionFactory> factory, Xid xid, XAException failure) {
        if (isFinalAttempt(failure)) {
            inBackground(factory, broker -> unlessGone(broker, each -> rollBackUnlessCommitted(each, xid)));
        } else if (failure.errorCode == XAException.XA_RBCOMMFAIL && JtsLog.isCompletingCaller()) {
            // JTS takes that code for a passing failure, sleeps for a minute and commits again.
            XAException rolledBack = new XAException(failure.getMessage());
            rolledBack.errorCode = XAException.XA_RBROLLBACK;
            rolledBack.initCause(failure);
            return rolledBack;
        }
        return failure;
    }

    private static void rollBackUnlessCommitted(XAResource broker, Xid xid) throws XAException {
        try {
            broker.rollback(xid);
        } catch (XAException e) {
            if (e.errorCode != XAException.XA_HEURCOM) {
                throw e;
            }
            LOG.warn("a one-phase commit that was reported with an unknown outcome has succeeded: {}", xid);
        }
    }

    private static boolean isFinalAttempt(XAException failure) {
        return failure.errorCode == XAException.XAER_RMFAIL && JtsLog.isCompletingCaller();
    }

    /** An earlier attempt may have succeeded without its response. */
    private static void unlessGone(XAResource broker, Step step) throws XAException {
        try {
            step.on(broker);
        } catch (XAException e) {
            if (e.errorCode != XAException.XAER_NOTA) {
                throw e;
            }
        }
    }

    private static void requireUnreachable(XAException failure) throws XAException {
        if (failure.errorCode != XAException.XAER_RMFAIL) {
            throw failure;
        }
    }

    // Rollbacks

    private static void inBackground(Supplier<XAConnectionFactory> factory, Step rollback) {
        Thread thread = new Thread(() -> repeat(new RecoveryResource(factory), rollback), "corduroy-xa-recovery");
        thread.setDaemon(true);
        thread.setContextClassLoader(JtsRecovery.class.getClassLoader());
        BACKGROUND.add(thread);
        thread.start();
    }

    private static void repeat(RecoveryResource broker, Step rollback) {
        try {
            while (BACKGROUND.contains(Thread.currentThread())) {
                try {
                    rollback.on(broker);
                    LOG.info("the broker is back, and XA recovery is complete");
                    return;
                } catch (XAException e) {
                    requireUnreachable(e);
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("XA recovery ends with the resource adapter");
        } catch (XAException | RuntimeException e) {
            LOG.warn("cannot roll back prepared branches; the server does that at its next start", e);
        } finally {
            BACKGROUND.remove(Thread.currentThread());
            broker.close();
        }
    }

    /** Leaves the pending rollbacks to the server's next start. Commits go on waiting, or the server would forget them. */
    static void onAdapterStopped() {
        for (Thread each : Set.copyOf(BACKGROUND)) {
            BACKGROUND.remove(each);
            each.interrupt();
        }
        JtsLog log = scanned;
        if (log != null) {
            log.compact();
        }
    }

    /** The pauses of one wait. An interrupt does not end it, and is restored afterwards. */
    private static final class Retries implements AutoCloseable {
        private boolean interrupted;
        private boolean warned;
        private long warnedNs;

        void pause(String what, Exception why) {
            if (!warned || System.nanoTime() - warnedNs >= WARNING_INTERVAL_NS) {
                warned = true;
                warnedNs = System.nanoTime();
                LOG.warn("{}: {}", what, why.getMessage());
            }
            try {
                Thread.sleep(RETRY_MS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }

        @Override
        public void close() {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
