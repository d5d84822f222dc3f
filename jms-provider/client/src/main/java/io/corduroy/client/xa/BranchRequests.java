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

/** A transaction manager's blocking requests about any branch of a broker, over one connection. */
final class BranchRequests {

    /** Effectively unlimited: a lost connection fails its requests earlier. */
    private static final long FOR_EVER_MS = TimeUnit.DAYS.toMillis(1);

    private static final String UNREACHABLE = "the broker is unreachable";

    private final ConnectionCore core;
    private volatile long identity;

    BranchRequests(ConnectionCore core) {
        this.core = core;
    }

    /** The broker's identity, the same on all its connections. */
    long identity() throws XAException {
        if (identity == 0) {
            identity = knownIdentity();
            if (identity == 0) { // a new cluster has none until its first partition has a leader: wait for that
                branchesOf(1, UNREACHABLE);
                identity = knownIdentity();
            }
        }
        if (identity == 0) {
            throw XAErrors.of(XAException.XAER_RMFAIL, "the cluster is still starting; try again");
        }
        return identity;
    }

    private long knownIdentity() throws XAException {
        return this.<Long>ask(UNREACHABLE, (engine, completion) -> completion.onDone(engine.brokerIdentity()));
    }

    /** The prepared and heuristically completed branches. */
    List<Xid> list() throws XAException {
        List<Xid> found = new ArrayList<>();
        String problem = "cannot list branches";
        for (int partition = 1; exists(partition, problem); partition++) {
            branchesOf(partition, problem).forEach(entry -> found.add(new BranchXid(entry.branch())));
        }
        return found;
    }

    private List<BranchEntry> branchesOf(int partition, String problem) throws XAException {
        return ask(problem, (engine, completion) -> engine.recoverBranches(partition, completion));
    }

    /** Forgets a heuristic outcome; returns false if there is none. */
    boolean forget(BranchId id) throws XAException {
        boolean known = false;
        String problem = "cannot forget " + id;
        for (int next = 1; exists(next, problem); next++) {
            int partition = next;
            BranchState was = ask(problem, (engine, completion) -> engine.forgetBranch(partition, id, completion));
            known |= was != BranchState.UNKNOWN;
        }
        return known;
    }

    /** Commits or rolls back a branch whose coordinator is unknown. */
    BranchState decideAnywhere(BranchId id, boolean commit) throws XAException {
        BranchState outcome = BranchState.UNKNOWN;
        for (int partition = 1; exists(partition, "cannot commit or roll back " + id); partition++) {
            BranchState there = decide(partition, id, commit);
            outcome = there == BranchState.UNKNOWN ? outcome : there;
        }
        return outcome;
    }

    /** Commits or rolls back a branch at its coordinator. */
    BranchState decide(int partition, BranchId id, boolean commit) throws XAException {
        return ask(
                "cannot commit or roll back " + id,
                (engine, completion) -> engine.decideBranch(partition, id, commit, completion));
    }

    /** Checked at each step: the leaders contacted so far may have reported added partitions that the first node did not know. */
    private boolean exists(int partition, String problem) throws XAException {
        return this.<Boolean>ask(
                problem, (engine, reply) -> reply.onDone(engine.partitions().contains(partition)));
    }

    private <T> T ask(String problem, BiConsumer<ClientEngine, Completion<T>> question) throws XAException {
        try {
            return call(core, question);
        } catch (JMSException e) {
            throw XAErrors.of(XAException.XAER_RMFAIL, problem, e);
        }
    }

    /** Waits uninterruptibly: an interrupt of the transaction manager's thread must not affect the outcome. */
    static <T> T call(ConnectionCore core, BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        Optional<T> response = core.askQuietly(FOR_EVER_MS, question);
        return response.orElseThrow(() -> new JMSException("no response from the broker", "CONNECTION_LOST"));
    }
}
