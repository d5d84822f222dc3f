package io.corduroy.cli.transfer;

import jakarta.jms.JMSException;
import java.io.IOException;

/** Where a migration stores messages, in transactions that also store its progress. */
public interface TargetQueue extends AutoCloseable {
    /** The value of the last commit; empty for a new job. */
    String progress();

    /** The name of the queue that holds the progress. */
    String progressQueue();

    /** Adds a message to the open transaction. */
    void send(PortableMessage message) throws JMSException, IOException;

    /** Whether it is time to commit. */
    boolean isFull();

    /** Stores the sent messages and the new progress atomically. */
    void commit(String newProgress) throws JMSException;

    /** Deletes the progress of a job whose messages are all committed. */
    void finish() throws JMSException;

    /** Closes its connection. */
    @Override
    void close() throws JMSException;
}
