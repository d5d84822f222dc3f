package io.corduroy.cli.transfer;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.Optional;

/** A queue or subscription on the broker that messages are migrated from. */
public interface SourceQueue extends AutoCloseable {
    /**
     * A message that is not acknowledged yet.
     *
     * @param id unique in the queue, and the same on redelivery
     */
    record Received(String id, PortableMessage message) {}

    /** Throws if an interruption could make the source drop messages that cannot be looked at beforehand. */
    default void requireSurveyed() throws JMSException {}

    /** Throws if later messages could overtake those that an interrupted run received. */
    void requireReturned() throws JMSException;

    /** The next message; empty if none arrives in time. */
    Optional<Received> receive(long timeoutMs) throws JMSException, IOException;

    /** Durably removes all received messages. */
    void acknowledge() throws JMSException;

    /** Whether messages remain, including those that cannot be received now. */
    boolean hasMessages() throws JMSException;

    /** Closes its connection. */
    @Override
    default void close() throws JMSException {}
}
