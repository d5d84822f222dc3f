package io.corduroy.features;

import jakarta.jms.ConnectionFactory;
import java.io.IOException;

/** A running broker. Queues named {@code limited.*} dead-letter to {@code dead} and expire to {@code expired}.
 * Those named {@code once.*} dead-letter after one delivery, and those named {@code full.*} reject messages beyond 300 KiB.
 * Those named {@code blocking.*} make senders wait at 100 KiB. */
public interface Broker extends AutoCloseable {
    /** The redelivery delay of those queues, where the broker has the policy. They allow two deliveries. */
    long DELAY_MS = 100;

    int port();

    /** The port of a listener, such as {@code amqp}. */
    int portOf(String listener);

    /** The factory of the broker's own client. */
    ConnectionFactory factory(String url);

    @Override
    void close() throws IOException;
}
