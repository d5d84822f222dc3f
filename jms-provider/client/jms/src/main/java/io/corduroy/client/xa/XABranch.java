package io.corduroy.client.xa;

import io.corduroy.client.engine.xa.BranchCompletion;
import io.corduroy.client.engine.xa.BranchCompletion.State;
import io.corduroy.client.engine.xa.BranchRequests;
import io.corduroy.client.engine.xa.XAOutcome;
import io.corduroy.protocol.value.BranchId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/**
 * This process's state of an XA transaction branch.
 *
 * <p>Sessions enter and leave while it is OPEN. Guarded by itself; the lock is held during requests to the broker.
 */
final class XABranch {

    /** Identifies a branch in this process; two brokers can have the same branch ID. */
    record Key(long broker, BranchId id) {}

    private static final ConcurrentMap<Key, XABranch> ALL = new ConcurrentHashMap<>();

    final Key key;
    private final List<BranchWork> works = new ArrayList<>();
    private final List<CorduroyXASession> suspended = new ArrayList<>();
    private final List<SessionXAResource> associated = new ArrayList<>();
    private final Set<String> users = ConcurrentHashMap.newKeySet(1);
    private final BranchCompletion completion;
    private boolean rollbackOnly;
    private boolean timedOut;
    private volatile boolean awaitsBroker;
    private @Nullable Future<?> timeout;

    XABranch(Key key) {
        this.key = key;
        this.completion = new BranchCompletion(key.id());
    }

    static @Nullable XABranch find(Key key) {
        return ALL.get(key);
    }

    /** Registers a new branch; returns null if the key is in use. */
    static @Nullable XABranch begin(Key key) {
        XABranch begun = new XABranch(key);
        return ALL.putIfAbsent(key, begun) == null ? begun : null;
    }

    /** Unregisters the branch and notifies its sessions. */
    private void end() {
        ALL.remove(key, this);
        if (timeout != null) {
            timeout.cancel(false);
        }
        works.forEach(work -> work.session().onWorkDecided(work.seen()));
        works.clear();
    }

    void limit(Future<?> newTimeout) {
        timeout = newTimeout;
    }

    void onTimedOut() {
        timedOut = true;
        rollbackOnly = true;
    }

    // Sessions

    void enter(SessionXAResource session) {
        associated.add(session);
        users.add(session.user());
    }

    /** Whether a user has worked in it. Needs no lock. */
    boolean isOf(String user) {
        return users.contains(user);
    }

    /** Ends a session's association and keeps its work. */
    void leave(SessionXAResource session, BranchWork work) {
        associated.remove(session);
        works.add(work);
        work.addTo(completion);
    }

    void suspend(CorduroyXASession session) {
        suspended.add(session);
    }

    /** Clears a session's suspension; returns whether it was suspended. */
    boolean resume(CorduroyXASession session) {
        return suspended.remove(session);
    }

    /** Whether no session is associated with it. */
    boolean hasNoSessions() {
        return associated.isEmpty();
    }

    /** The resources whose sessions are associated with it. */
    synchronized List<SessionXAResource> associated() {
        return List.copyOf(associated);
    }

    private void requireNoSessions() throws XAException {
        if (!hasNoSessions()) {
            throw XAErrors.of(XAException.XAER_PROTO, key.id() + " is still associated with a session; call end first");
        }
    }

    // Completion

    synchronized int prepare(BranchRequests broker) throws XAException {
        requireEndable(broker);
        return run(done -> completion.prepare(broker, done));
    }

    synchronized void commit(BranchRequests broker, boolean onePhase) throws XAException {
        if (onePhase) {
            requireEndable(broker);
        }
        run(done -> completion.commit(broker, onePhase, done));
    }

    synchronized void rollBack(BranchRequests broker) throws XAException {
        requireNoSessions();
        run(done -> completion.rollBack(broker, done));
    }

    void undoWork() {
        completion.undoWork(() -> {});
    }

    /** Checks that no session is associated with an open branch, and that it may be prepared or committed. */
    private void requireEndable(BranchRequests broker) throws XAException {
        if (state() != State.OPEN) {
            return; // the step refuses it
        }
        requireNoSessions();
        if (!suspended.isEmpty()) {
            throw XAErrors.of(
                    XAException.XAER_PROTO,
                    key.id() + " has a session that has suspended its work in it; end that first");
        }
        if (rollbackOnly) {
            rollBack(broker);
            throw rollbackOnly();
        }
        works.forEach(
                work -> work.session().transactions().onCommitting(key.id().toString()));
    }

    private int run(Consumer<Consumer<XAOutcome>> step) throws XAException {
        awaitsBroker = true;
        long sinceNs = System.nanoTime();
        try {
            return XAErrors.check(step);
        } finally {
            awaitsBroker = false;
            works.forEach(
                    work -> work.session().core().onConsumersWaited(work.seen().keySet(), sinceNs));
            if (state() == State.ENDED) {
                end();
            }
        }
    }

    /** Whether a prepare or decision is under way. Needs no lock. */
    boolean awaitsBroker() {
        return awaitsBroker;
    }

    State state() {
        return completion.state();
    }

    synchronized boolean isOpen() {
        return state() == State.OPEN;
    }

    void setRollbackOnly() {
        rollbackOnly = true;
    }

    boolean isRollbackOnly() {
        return rollbackOnly;
    }

    boolean isTimedOut() {
        return timedOut;
    }

    /** The exception that explains why it is rollback-only. */
    XAException rollbackOnly() {
        return timedOut
                ? XAErrors.of(XAException.XA_RBTIMEOUT, key.id() + " has timed out")
                : XAErrors.of(XAException.XA_RBROLLBACK, key.id() + " was ended with TMFAIL");
    }
}
