package io.corduroy.client.xa;

import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.BranchId;
import io.corduroy.protocol.LaneRange;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session's work between entering and leaving a branch. Its requests use the session's connection.
 *
 * @param number identifies the work within the session
 * @param seen the messages received in it, by consumer
 */
record BranchWork(CorduroyXASession session, int number, Map<Integer, List<LaneRange>> seen) {

    private static final Logger LOG = LoggerFactory.getLogger(BranchWork.class);

    /** The partitions that take part; empty if there was no work. */
    List<Integer> partitions() throws JMSException {
        return BranchRequests.call(
                session.core(), (engine, completion) -> engine.branchPartitions(session.id(), number, completion));
    }

    /** Durable on return. */
    void prepare(BranchId branch, int coordinator, boolean onePhase) throws JMSException {
        BranchRequests.<Nothing>call(
                session.core(),
                (engine, completion) ->
                        engine.prepareBranch(session.id(), number, branch, coordinator, onePhase, completion));
    }

    /** The same, if further work of the branch follows. */
    void prepareInPart(BranchId branch, int coordinator) throws JMSException {
        BranchRequests.<Nothing>call(
                session.core(),
                (engine, completion) ->
                        engine.prepareBranchInPart(session.id(), number, branch, coordinator, completion));
    }

    /** Requests over this work's connection. */
    BranchRequests broker() {
        return new BranchRequests(session.core());
    }

    void onCommitted(int coordinator) {
        try {
            BranchRequests.<Nothing>call(
                    session.core(),
                    (engine, completion) -> engine.finishCommitted(session.id(), number, coordinator, completion));
        } catch (JMSException e) {
            LOG.debug("XA branch committed, but a participating connection was lost: {}", e.getMessage());
        }
    }

    /** Rolls the work back, and releases the received messages that the session still holds. */
    void undo() {
        try {
            Map<Integer, List<LaneRange>> held = BranchRequests.call(
                    session.core(),
                    (engine, completion) -> engine.finishRolledBack(session.id(), number, seen, completion));
            held.keySet().forEach(seen::remove); // release them only once
            if (!held.isEmpty()) {
                session.redeliver(held);
            }
        } catch (JMSException e) {
            LOG.debug("messages of a rolled-back XA branch will be redelivered later: {}", e.getMessage());
        }
    }
}
