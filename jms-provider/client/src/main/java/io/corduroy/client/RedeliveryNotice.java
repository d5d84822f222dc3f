package io.corduroy.client;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Nothing;
import jakarta.jms.JMSException;

/** Tells the broker which redelivered message the application gets, in case that message crashes the process. */
final class RedeliveryNotice {
    private static final long WRITE_TIMEOUT_MS = 100;

    private RedeliveryNotice() {}

    /** Returns when the notice is written to the socket. A lost notice only postpones dead-lettering by one delivery. */
    static void send(ConnectionCore core, Delivery delivery) throws JMSException {
        if (delivery.deliveryCount() == 1 || !core.isRemote()) {
            return;
        }
        Reply<Nothing> written = new Reply<>();
        core.post(engine -> {
            if (engine.processing(delivery)) {
                core.whenAcknowledgmentsWritten(delivery.partition(), () -> written.onDone(Nothing.NOTHING));
            } else {
                written.onDone(Nothing.NOTHING);
            }
        });
        written.awaitQuietly(WRITE_TIMEOUT_MS);
    }
}
