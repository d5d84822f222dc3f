package io.corduroy.features;

import jakarta.jms.ConnectionFactory;
import java.io.IOException;

/** A running broker. Queues named {@code limited.*} dead-letter to {@code dead} and expire to {@code expired}. */
public interface Broker extends AutoCloseable {
    /** The redelivery delay of those queues, where the broker has the policy. They allow two deliveries. */
    long DELAY_MS = 100;

    int port();

    /** The factory of the broker's own client. */
    ConnectionFactory factory(String url);

    @Override
    void close() throws IOException;
}
