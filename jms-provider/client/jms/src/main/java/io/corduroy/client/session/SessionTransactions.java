package io.corduroy.client.session;

import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.link.TransactionWait;
import io.corduroy.client.transaction.TransactionName;
import io.corduroy.protocol.value.LaneRange;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;

/** Ends a session's local transactions, and moves it into and out of transactions that a transaction manager controls. */
public final class SessionTransactions {
    /** How a session leaves a managed transaction. */
    public enum Exit {
        SUCCESS,
        FAILURE,
        SUSPENSION
    }

    private final ConnectionCore core;
    private final int sessionId;
    private final SessionSends sends;
    private final SessionDeliveries deliveries;
    private final TransactionName name;

    SessionTransactions(
            ConnectionCore core,
            int sessionId,
            SessionSends sends,
            SessionDeliveries deliveries,
            TransactionName name) {
        this.core = core;
        this.sessionId = sessionId;
        this.sends = sends;
        this.deliveries = deliveries;
        this.name = name;
    }

    // Local transactions

    /** Acknowledgments travel with the commit, so a rollback has none to undo. */
    public void commit(Map<Integer, List<LaneRange>> seen) throws JMSException {
        long sinceNs = System.nanoTime();
        boolean ended = end(seen, () -> sends.commits.commit(seen));
        core.onConsumersWaited(seen.keySet(), sinceNs);
        deliveries.loaded.onSettled(seen);
        if (!ended) {
            throw sends.commits.unknownOutcome();
        }
    }

    public void rollback(Map<Integer, List<LaneRange>> seen) throws JMSException {
        end(seen, () -> core.<Nothing>ask((engine, completion) -> engine.rollback(sessionId, completion)));
        deliveries.seen.release(seen);
    }

    /** If the request fails, the messages are redelivered. */
    private <T> T end(Map<Integer, List<LaneRange>> seen, ConnectionCore.Attempt<T> request) throws JMSException {
        try {
            return request.run();
        } catch (JMSException failure) {
            try {
                deliveries.seen.release(seen);
            } catch (JMSException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        } finally {
            name.onEnded();
        }
    }

    // Managed transactions

    /** Waits for the requests about the session's work in a branch. */
    public TransactionWait waitOf(int work) {
        return new TransactionWait(core, sends.timeoutMs(), (engine, why) -> engine.giveUpBranch(sessionId, work, why));
    }

    /** Sends and receives are transacted from now on. */
    public void enter(String transaction) {
        name.setBranch(transaction);
        sends.setTransacted(true);
        synchronized (deliveries.lock) {
            deliveries.seen.setInBranch(true);
            deliveries.fence.onBegin(deliveries.listening.isInListener());
            deliveries.gate.signal();
        }
    }

    /**
     * Returns the messages received in the transaction, by consumer. Any thread may call this, also during a send or
     * receive.
     */
    public Map<Integer, List<LaneRange>> leave(Exit exit) {
        Map<Integer, List<LaneRange>> seen;
        synchronized (deliveries.lock) {
            if (exit != Exit.SUSPENSION) {
                deliveries.fence.onEnd(name.current(), exit == Exit.FAILURE);
            }
            deliveries.seen.setInBranch(false);
            seen = deliveries.seen.takeAll();
            deliveries.gate.signal(); // a blocked receive has to see the fence
        }
        sends.setTransacted(false); // after the fence is up, so that no send slips between the two
        name.setBranch("");
        return seen;
    }

    public void onCommitting(String transaction) {
        synchronized (deliveries.lock) {
            deliveries.fence.onCommitting(transaction);
            deliveries.gate.signal();
        }
    }

    /** Waits for asynchronous sends and their completion listeners, before the transaction ends (7.3.4). */
    void finishCompletions() throws JMSException {
        if (!sends.completions.isEmpty()) {
            PendingResponse<Nothing> queued = new PendingResponse<>();
            sends.completions.whenQueued(queued);
            new TransactionWait(
                            core,
                            sends.timeoutMs(),
                            (engine, why) -> engine.giveUpTransaction(
                                    sessionId, core.status().isThrottled(), why))
                    .await(queued);
        }
        deliveries.listening.finishCallbacks();
    }
}
