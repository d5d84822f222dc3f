package io.corduroy.client.xa;

import io.corduroy.protocol.BranchId;
import io.corduroy.protocol.BranchState;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares, commits and rolls back a branch in which sessions of this process have worked. The lowest participating
 * partition is the coordinator; one record there decides the outcome.
 *
 * <p>Callers hold the branch's lock.
 */
final class BranchCompletion {

    private static final Logger LOG = LoggerFactory.getLogger(BranchCompletion.class);

    private final BranchRequests broker;
    private final XABranch branch;
    private final BranchId id;

    /**
     * @param broker the connection of the resource that the transaction manager has called
     */
    BranchCompletion(BranchRequests broker, XABranch branch) {
        this.broker = broker;
        this.branch = branch;
        this.id = branch.key.id();
    }

    /** Implements {@link XAResource#prepare}. */
    int prepare() throws XAException {
        requireEndable();
        List<Part> parts = parts();
        if (parts.isEmpty()) {
            branch.end();
            return XAResource.XA_RDONLY;
        }
        prepare(parts);
        return XAResource.XA_OK;
    }

    void commitInOnePhase() throws XAException {
        requireEndable();
        List<Part> parts = parts();
        if (parts.isEmpty()) {
            branch.end();
        } else if (parts.size() == 1 && parts.get(0).partitions().size() == 1) {
            commitAtOnce(parts.get(0));
        } else {
            prepare(parts);
            commitPrepared();
        }
    }

    void commitPrepared() throws XAException {
        BranchState outcome = broker.decide(branch.coordinator(), id, true);
        finish(outcome);
        XAErrors.requireCommitted(id, outcome);
    }

    void rollBack() throws XAException {
        if (branch.state() == XABranch.State.OPEN) {
            undoWork();
            branch.end();
        } else if (branch.state() == XABranch.State.PREPARED) {
            BranchState outcome = broker.decide(branch.coordinator(), id, false);
            finish(outcome);
            if (outcome != BranchState.UNKNOWN) { // an unknown branch can never commit
                XAErrors.requireRolledBack(id, outcome);
            }
        }
    }

    /** Rolls the work back but keeps the branch, so that the transaction manager gets the reason. */
    void undoWork() {
        List.copyOf(branch.works()).forEach(BranchWork::undo);
    }

    /** Checks that no session is associated with the branch and that it may be prepared or committed. */
    private void requireEndable() throws XAException {
        if (branch.state() != XABranch.State.OPEN) {
            throw XAErrors.of(XAException.XAER_PROTO, id + " is " + branch.state());
        }
        branch.requireNoSessions();
        if (branch.isSuspended()) {
            throw XAErrors.of(
                    XAException.XAER_PROTO, id + " has a session that has suspended its work in it; end that first");
        }
        if (branch.isRollbackOnly()) {
            undoWork();
            branch.end();
            throw branch.rollbackOnly();
        }
        branch.works().forEach(work -> work.session().transactions().onCommitting(id.toString()));
    }

    /** One session's work and its partitions. */
    private record Part(BranchWork work, List<Integer> partitions) {}

    /** The sessions' work, without the empty units. */
    private List<Part> parts() throws XAException {
        List<Part> parts = new ArrayList<>();
        for (BranchWork work : branch.works()) {
            List<Integer> found;
            try {
                found = work.partitions();
            } catch (JMSException e) {
                throw undoOpen(e);
            }
            if (!found.isEmpty()) {
                parts.add(new Part(work, found));
            }
        }
        return parts;
    }

    private static int coordinatorOf(List<Part> parts) {
        TreeSet<Integer> all = new TreeSet<>();
        parts.forEach(part -> all.addAll(part.partitions()));
        return all.first();
    }

    private void prepare(List<Part> parts) throws XAException {
        int coordinator = coordinatorOf(parts);
        branch.onPrepared(coordinator); // from here on, parts may be prepared
        try {
            for (Part part : parts.subList(0, parts.size() - 1)) {
                part.work().prepareInPart(id, coordinator);
            }
            parts.get(parts.size() - 1).work().prepare(id, coordinator, false);
        } catch (JMSException e) {
            throw undoPrepared(parts, e);
        }
    }

    private void commitAtOnce(Part only) throws XAException {
        int coordinator = only.partitions().get(0);
        branch.onPrepared(coordinator);
        try {
            only.work().prepare(id, coordinator, true);
        } catch (JMSException e) {
            if (XAErrors.isRefusal(e)) {
                throw undoPrepared(List.of(only), e);
            }
            branch.end(); // only the broker knows whether it committed
            throw XAErrors.of(XAException.XAER_RMFAIL, "the broker is unreachable; the outcome is unknown", e);
        }
        finish(BranchState.COMMITTED);
    }

    private void finish(BranchState outcome) {
        for (BranchWork work : branch.works()) {
            if (outcome.isCommitted()) {
                work.onCommitted(branch.coordinator());
            } else {
                work.undo();
            }
        }
        branch.end();
    }

    // Failures

    private XAException undoOpen(JMSException why) {
        undoWork();
        branch.end();
        return undone(why);
    }

    /**
     * Rolls back after a failed prepare, over any participating connection. If none reaches the broker, the transaction
     * manager's recovery finds the prepared parts.
     */
    private XAException undoPrepared(List<Part> parts, JMSException why) {
        boolean decided = isRolledBackBy(broker)
                || parts.stream().anyMatch(part -> isRolledBackBy(part.work().broker()));
        undoWork();
        branch.end();
        return decided
                ? undone(why)
                : XAErrors.of(XAException.XAER_RMFAIL, "the broker is unreachable; the outcome is unknown", why);
    }

    private boolean isRolledBackBy(BranchRequests reached) {
        try {
            return !reached.decide(branch.coordinator(), id, false).isCommitted();
        } catch (XAException e) {
            LOG.debug("cannot roll back the prepared work of {}: {}", id, e.getMessage());
            return false;
        }
    }

    private XAException undone(JMSException why) {
        LOG.debug("XA branch rolled back: {}", id, why);
        return XAErrors.isRefusal(why)
                ? XAErrors.of(XAException.XA_RBROLLBACK, id + " was rolled back", why)
                : XAErrors.of(XAException.XA_RBCOMMFAIL, "the work is lost with the connection", why);
    }
}
