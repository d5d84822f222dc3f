package io.corduroy.client.message;

import jakarta.jms.JMSException;

/** Implements {@code acknowledge()} for received messages. */
@FunctionalInterface
public interface Acknowledger {
    /**
     * Acknowledges all messages that the session has consumed (Jakarta Messaging 3.1, 6.2.10), or in individual mode
     * only this one. Does nothing in a session that is transacted or acknowledges automatically.
     *
     * @throws jakarta.jms.IllegalStateException if the session is closed
     * @throws JMSException if the acknowledgment failed
     */
    void acknowledge() throws JMSException;
}
