package io.corduroy.client.receive;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import jakarta.jms.JMSException;

/** Tells the broker which redelivered message the application gets, in case that message crashes the process. */
public final class RedeliveryNotice {
    private static final long WRITE_TIMEOUT_MS = 100;

    private RedeliveryNotice() {}

    /** Returns when the notice is written to the socket. A lost notice only postpones dead-lettering by one delivery. */
    public static void send(ConnectionCore core, Delivery delivery) throws JMSException {
        if (delivery.deliveryCount() == 1 || !core.isRemote()) {
            return;
        }
        PendingResponse<Nothing> written = new PendingResponse<>();
        core.runOrPost(engine -> {
            if (engine.processing(delivery)) {
                core.whenNoticesWritten(delivery.partition(), () -> written.onDone(Nothing.NOTHING));
            } else {
                written.onDone(Nothing.NOTHING);
            }
        });
        written.awaitQuietly(WRITE_TIMEOUT_MS);
    }
}
