package io.corduroy.ra.inbound;

import jakarta.jms.ConnectionConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection, session pool and connection consumer of a connected message-driven bean. */
record ConnectedEndpoint(XAConnection connection, EndpointPool pool, ConnectionConsumer consumer) {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectedEndpoint.class);

    /** Stops delivery, waits for the messages in progress and releases the prefetched ones. */
    void end(int timeoutMs) {
        pool.drain(timeoutMs); // first: a closed consumer's groups move as soon as our branch has committed
        try {
            consumer.close();
        } catch (JMSException e) {
            LOG.debug("could not close the consumer of a message-driven bean", e);
        }
        pool.close();
        try {
            connection.close();
        } catch (JMSException e) {
            LOG.debug("could not close the connection of a message-driven bean", e);
        } finally {
            pool.closeIdle(0); // last: the connection has closed their sessions within one deadline
        }
    }
}
