package io.corduroy.client.session;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.message.Acknowledger;
import jakarta.jms.JMSException;

/** Acknowledges one received message, from any thread. */
final class IndividualAcknowledger implements Acknowledger {
    private final CorduroySession session;
    private final UnacknowledgedMessages seen;
    private final Delivery delivery;

    /** After a failover another NON_PERSISTENT message can have this one's sequence, so a second call must do nothing. */
    private volatile boolean done;

    IndividualAcknowledger(CorduroySession session, UnacknowledgedMessages seen, Delivery delivery) {
        this.session = session;
        this.seen = seen;
        this.delivery = delivery;
    }

    @Override
    public void acknowledge() throws JMSException {
        session.requireOpen();
        if (!done && seen.acknowledgeOne(delivery)) {
            done = true;
        }
    }
}
