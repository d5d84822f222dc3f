package io.corduroy.client.xa;

import io.corduroy.client.engine.xa.BranchCompletion;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;

/**
 * A session's work between entering and leaving a branch. Its requests use the session's connection.
 *
 * @param number identifies the work within the session
 * @param seen the messages received in it, by consumer
 */
record BranchWork(CorduroyXASession session, int number, Map<Integer, List<LaneRange>> seen) {

    private static final Log LOG = Log.of(BranchWork.class);

    void addTo(BranchCompletion branch) {
        branch.add(
                new XACalls(session.core(), session.transactions().waitOf(number)),
                session.id(),
                number,
                seen,
                this::release);
    }

    /** Releases the received messages that the session still holds after a rollback. */
    private void release(Map<Integer, List<LaneRange>> held) {
        try {
            held.keySet().forEach(seen::remove); // release them only once
            if (!held.isEmpty()) {
                session.redeliver(held);
            }
        } catch (JMSException e) {
            LOG.debug("messages of a rolled-back XA branch will be redelivered later: {}", e.getMessage());
        }
    }
}
