package io.corduroy.client.xa;

import io.corduroy.client.engine.xa.BranchCompletion;
import io.corduroy.client.engine.xa.BranchRequests;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.session.SessionTransactions.Exit;
import io.corduroy.client.spi.BrokerResource;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * A session's XAResource, which can also complete and recover other branches (X/Open XA; Jakarta Transactions). All
 * resources of one broker are the same resource manager and join each other's branches, so a transaction that consumes
 * on one connection and sends on another commits in one phase.
 *
 * <p>Threads: the session's for {@code start}; any for the rest, also after the session is closed. See
 * {@code TransactionFence} for {@code end} on another thread.
 */
final class SessionXAResource implements BrokerResource {

    private static final Log LOG = Log.of(SessionXAResource.class);

    private final CorduroyXASession session;
    private final XACalls calls;
    private final BranchRequests broker;
    private volatile int timeoutSeconds;
    private volatile Set<BranchId> recovered = Set.of();
    /** The branch that the session is associated with. Guarded by this. */
    private @Nullable XABranch current;

    private int currentWork;
    /**
     * A branch that the session left through close or rollback, and for which end is still expected. Guarded by this.
     */
    private @Nullable XABranch leftBefore;

    SessionXAResource(CorduroyXASession session) {
        this.session = session;
        this.calls = new XACalls(session.core());
        this.broker = new BranchRequests(calls);
    }

    // Association

    @Override
    public synchronized void start(Xid xid, int flags) throws XAException {
        XABranch.Key key = key(xid);
        try {
            session.requireOpen();
        } catch (JMSException e) {
            throw JmsExceptions.isConnectionLost(e)
                    ? XAErrors.of(XAException.XAER_RMFAIL, "cannot start " + key.id(), e)
                    : XAErrors.of(XAException.XAER_RMERR, "the session is closed", e);
        }
        if (current != null) {
            throw XAErrors.of(XAException.XAER_PROTO, "the session is in " + current.key.id() + "; end that first");
        }
        if (session.isInLocalTransaction()) {
            throw XAErrors.of(XAException.XAER_OUTSIDE, "the session is in a local transaction; end that first");
        }
        switch (flags) {
            case TMNOFLAGS -> begin(key);
            case TMJOIN, TMRESUME -> enterAgain(key, flags == TMRESUME);
            default -> throw XAErrors.of(XAException.XAER_INVAL, "start with flags 0x" + Integer.toHexString(flags));
        }
    }

    synchronized boolean isInBranch() {
        return current != null;
    }

    private void begin(XABranch.Key key) throws XAException {
        XABranch branch = XABranch.begin(key);
        if (branch == null) {
            throw XAErrors.of(XAException.XAER_DUPID, key.id() + " has been started already; join it");
        }
        synchronized (branch) {
            if (timeoutSeconds > 0) {
                branch.limit(BranchTimer.after(timeoutSeconds, () -> onTimeout(branch)));
            }
            enter(branch);
        }
    }

    private void enterAgain(XABranch.Key key, boolean resume) throws XAException {
        XABranch branch = find(key);
        synchronized (branch) {
            if (branch.state() != BranchCompletion.State.OPEN) {
                throw XAErrors.of(
                        XAException.XAER_PROTO, key.id() + " is " + branch.state() + " and takes no more work");
            }
            if (branch.isRollbackOnly()) {
                throw branch.rollbackOnly();
            }
            if (resume && !branch.resume(session)) {
                throw XAErrors.of(XAException.XAER_PROTO, "this session has not suspended its work in " + key.id());
            }
            enter(branch);
        }
    }

    private void enter(XABranch branch) {
        branch.enter(this);
        current = branch;
        leftBefore = null;
        currentWork = session.beginWork(branch.key.id());
    }

    @Override
    public synchronized void end(Xid xid, int flags) throws XAException {
        if (flags != TMSUCCESS && flags != TMFAIL && flags != TMSUSPEND) {
            throw XAErrors.of(XAException.XAER_INVAL, "end with flags 0x" + Integer.toHexString(flags));
        }
        XABranch.Key key = key(xid);
        XABranch before = leftBefore;
        XABranch branch = before != null && before.key.equals(key) ? before : find(key);
        synchronized (branch) {
            if (current == branch) {
                leave(
                        branch,
                        switch (flags) {
                            case TMFAIL -> Exit.FAILURE;
                            case TMSUSPEND -> Exit.SUSPENSION;
                            default -> Exit.SUCCESS;
                        });
            } else if (before == branch) {
                leftBefore = null;
            } else if (flags == TMSUSPEND || !branch.resume(session)) {
                throw XAErrors.of(XAException.XAER_PROTO, "the session is not in " + key.id());
            }
            if (flags == TMSUSPEND) {
                branch.suspend(session);
            } else if (flags == TMFAIL) {
                branch.setRollbackOnly();
            }
        }
    }

    private void leave(XABranch branch, Exit exit) {
        current = null;
        branch.leave(this, session.endWork(currentWork, exit));
        if (branch.isTimedOut() && branch.hasNoSessions()) {
            BranchTimer.soon(() -> onTimeout(branch));
        }
    }

    /** Leaves the branch when the application closes the session; the branch keeps the work (6.2.15). */
    synchronized void onSessionClosed() {
        XABranch branch = current;
        if (branch != null) {
            synchronized (branch) {
                leave(branch, Exit.SUCCESS);
                leftBefore = branch;
            }
        }
    }

    /** Transaction managers (GlassFish's) roll back first, and then end the association of sessions that have joined. */
    private synchronized void leaveRolledBack(XABranch branch) {
        if (current == branch) {
            synchronized (branch) {
                leave(branch, Exit.FAILURE);
                leftBefore = branch;
            }
        }
    }

    // Completion

    @Override
    public int prepare(Xid xid) throws XAException {
        XABranch branch = find(key(xid));
        if (!branch.isOf(user())) {
            throw XAErrors.of(XAException.XAER_NOTA, branch.key.id() + " belongs to another user");
        }
        return branch.prepare(broker);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        XABranch.Key key = key(xid);
        XABranch branch = findToDecide(key);
        if (branch == null) {
            XAErrors.check(done -> broker.decide(key.id(), true, done));
        } else {
            branch.commit(broker, onePhase);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        XABranch.Key key = key(xid);
        XABranch branch = findToDecide(key);
        if (branch == null) {
            XAErrors.check(done -> broker.decide(key.id(), false, done));
            return;
        }
        branch.associated().stream().filter(each -> each != this).forEach(each -> each.leaveRolledBack(branch));
        branch.rollBack(broker);
    }

    /** Null if only the broker is to be asked. Recovery does not wait for a call that another connection holds up. */
    private @Nullable XABranch findToDecide(XABranch.Key key) {
        XABranch branch = XABranch.find(key);
        if (branch == null || (branch.awaitsBroker() && recovered.contains(key.id()))) {
            return null;
        }
        return branch.isOf(user()) || !branch.isOpen() ? branch : null; // the broker decides who may end a prepared one
    }

    String user() {
        return session.core().sender().user();
    }

    private void onTimeout(XABranch branch) {
        synchronized (branch) {
            if (branch.state() != BranchCompletion.State.OPEN) {
                return;
            }
            branch.onTimedOut();
            if (branch.hasNoSessions()) {
                LOG.warn("XA branch timed out and is rolled back: {}", branch.key.id());
                branch.undoWork();
            }
        }
    }

    // Recovery

    @Override
    public Xid[] recover(int flags) throws XAException {
        if ((flags & ~(TMSTARTRSCAN | TMENDRSCAN)) != 0) {
            throw XAErrors.of(XAException.XAER_INVAL, "recover with flags 0x" + Integer.toHexString(flags));
        }
        List<BranchId> found = new ArrayList<>();
        if ((flags & TMSTARTRSCAN) != 0) { // the first call returns all branches
            XAErrors.check(done -> broker.recover(found::add, done));
            recovered = Set.copyOf(found);
        }
        return found.stream().map(BranchXid::new).toArray(Xid[]::new);
    }

    @Override
    public void forget(Xid xid) throws XAException {
        BranchId id = key(xid).id();
        XAErrors.check(done -> broker.forget(id, done));
    }

    // Timeouts

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        if (seconds < 0) {
            throw XAErrors.of(XAException.XAER_INVAL, "invalid timeout of " + seconds + " seconds");
        }
        timeoutSeconds = seconds;
        return true;
    }

    @Override
    public int getTransactionTimeout() {
        return timeoutSeconds;
    }

    // Names

    @Override
    public long brokerIdentity() throws XAException {
        return calls.identity();
    }

    private XABranch.Key key(@Nullable Xid xid) throws XAException {
        if (xid == null) {
            throw XAErrors.of(XAException.XAER_INVAL, "an XID is needed");
        }
        try {
            return new XABranch.Key(
                    calls.identity(),
                    new BranchId(xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier()));
        } catch (IllegalArgumentException e) {
            throw XAErrors.of(XAException.XAER_INVAL, String.valueOf(e.getMessage()));
        }
    }

    private static XABranch find(XABranch.Key key) throws XAException {
        XABranch branch = XABranch.find(key);
        if (branch == null) {
            throw XAErrors.of(XAException.XAER_NOTA, key.id() + " is not active in this process");
        }
        return branch;
    }
}
