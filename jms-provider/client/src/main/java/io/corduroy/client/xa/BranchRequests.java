package io.corduroy.client.xa;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.BranchId;
import io.corduroy.protocol.BranchState;
import io.corduroy.protocol.frame.ServerFrame.BranchEntry;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/** What a transaction manager asks a broker about branches, of whomever, over one connection; each call waits for the answer. */
final class BranchRequests {

    /** Nobody waits so long: a connection that is lost fails what waits for it before. */
    private static final long FOR_EVER_MS = TimeUnit.DAYS.toMillis(1);

    private final ConnectionCore core;
    private volatile long identity;

    BranchRequests(ConnectionCore core) {
        this.core = core;
    }

    /** Which broker this is: connections to the same one say the same. */
    long identity() throws XAException {
        if (identity == 0) {
            try {
                identity = knownIdentity();
                if (identity == 0) { // a new cluster has none until its first partition has a leader: wait for that
                    BranchRequests.<List<BranchEntry>>call(
                            core, (engine, completion) -> engine.recoverBranches(1, completion));
                    identity = knownIdentity();
                }
            } catch (JMSException e) {
                throw XAErrors.of(XAException.XAER_RMFAIL, "the broker is unreachable", e);
            }
        }
        if (identity == 0) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "the cluster is still starting; try again");
        }
        return identity;
    }

    private long knownIdentity() throws JMSException {
        return BranchRequests.<Long>call(core, (engine, completion) -> completion.onDone(engine.brokerIdentity()));
    }

    /** What is prepared, and what an operator has decided. */
    List<Xid> list() throws XAException {
        List<Xid> found = new ArrayList<>();
        try {
            for (int next = 1; exists(next); next++) {
                int partition = next;
                for (BranchEntry entry : BranchRequests.<List<BranchEntry>>call(
                        core, (engine, completion) -> engine.recoverBranches(partition, completion))) {
                    found.add(new BranchXid(entry.branch()));
                }
            }
        } catch (JMSException e) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "cannot list branches", e);
        }
        return found;
    }

    /** Forgets what an operator has decided; false if nothing is known of that. */
    boolean forget(BranchId id) throws XAException {
        boolean known = false;
        try {
            for (int next = 1; exists(next); next++) {
                int partition = next;
                BranchState was = call(core, (engine, completion) -> engine.forgetBranch(partition, id, completion));
                known |= was != BranchState.UNKNOWN;
            }
        } catch (JMSException e) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "cannot forget " + id, e);
        }
        return known;
    }

    /** Decides about a branch, whichever partition keeps it. */
    BranchState decideAnywhere(BranchId id, boolean commit) throws XAException {
        BranchState outcome = BranchState.UNKNOWN;
        try {
            for (int partition = 1; exists(partition); partition++) {
                BranchState there = decide(partition, id, commit);
                outcome = there == BranchState.UNKNOWN ? outcome : there;
            }
        } catch (JMSException e) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "cannot commit or roll back " + id, e);
        }
        return outcome;
    }

    /** Decides about a branch that a partition keeps. */
    BranchState decide(int partition, BranchId id, boolean commit) throws XAException {
        try {
            return call(core, (engine, completion) -> engine.decideBranch(partition, id, commit, completion));
        } catch (JMSException e) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "cannot commit or roll back " + id, e);
        }
    }

    /** Checked at each step: the leaders contacted so far may have reported added partitions that the first node did not know. */
    private boolean exists(int partition) throws JMSException {
        return BranchRequests.<Boolean>call(
                core,
                (engine, completion) -> completion.onDone(engine.partitions().contains(partition)));
    }

    /** A transaction manager's thread may be interrupted for reasons of its own: that decides nothing. */
    static <T> T call(ConnectionCore core, BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        Optional<T> answer = core.askQuietly(FOR_EVER_MS, question);
        return answer.orElseThrow(() -> new JMSException("no response from the broker", "CONNECTION_LOST"));
    }
}
