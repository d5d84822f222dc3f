package io.corduroy.conformance.provider;

import jakarta.jms.ConnectionFactory;

/** A broker that can be shut down cleanly and restarted with its persistent state. It is initially running. */
public interface RestartableBroker extends AutoCloseable {

    /** A factory whose connections do not reconnect: when they lose the broker, they notify their ExceptionListener. */
    ConnectionFactory connectionFactory() throws Exception;

    /** Stops the broker and waits for that. Does nothing if it is not running. */
    void stop() throws Exception;

    /** Starts it again on the same data. */
    void start() throws Exception;

    @Override
    void close();
}
