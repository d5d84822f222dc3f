package io.corduroy.client.session;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.message.Acknowledger;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;

/** Acknowledges one received message, from any thread. */
final class IndividualAcknowledger implements Acknowledger {
    private final CorduroySession session;
    private final Delivery delivery;

    /** After a failover another NON_PERSISTENT message can have this one's sequence, so a second call must do nothing. */
    private volatile boolean done;

    IndividualAcknowledger(CorduroySession session, Delivery delivery) {
        this.session = session;
        this.delivery = delivery;
    }

    @Override
    public void acknowledge() throws JMSException {
        session.requireOpen();
        if (done) {
            return;
        }
        if (session.deliveries.seen.acknowledgeOne(delivery)) {
            done = true;
        } else if (isConsumerClosed()) {
            throw new IllegalStateException("the message was not acknowledged: closing its consumer has returned it");
        }
    }

    private boolean isConsumerClosed() {
        int id = delivery.consumerId();
        return session.connection.connectionConsumers.find(id).isEmpty()
                && session.deliveries.consumers().stream().noneMatch(consumer -> consumer.id() == id);
    }
}
