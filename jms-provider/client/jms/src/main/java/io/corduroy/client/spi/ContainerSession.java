package io.corduroy.client.spi;

import jakarta.jms.JMSException;
import jakarta.jms.XASession;

/** What a resource adapter needs of a pooled session beyond {@link XASession}. Every XA session of this client is one. */
public interface ContainerSession extends XASession {
    /**
     * Begins a local transaction. It has no XID: the broker resolves it by itself if this process dies during the commit.
     *
     * @throws JMSException if the session is closed or in a transaction
     */
    void beginLocal() throws JMSException;

    /**
     * Commits the local transaction; durable on return.
     *
     * @throws JMSException as {@link jakarta.jms.Session#commit} does, or if there is no local transaction
     */
    void commitLocal() throws JMSException;

    /**
     * Rolls the local transaction back. Any thread may call this; see {@link #isFenced}.
     *
     * @throws JMSException if there is no local transaction or the connection has failed
     */
    void rollbackLocal() throws JMSException;

    /** Whether a local transaction has begun and not ended. */
    boolean isInLocalTransaction();

    /** Whether another thread ended the last transaction, so that sends and receives fail until the next one starts. */
    boolean isFenced();

    /** Allows work outside transactions again. Call only when the application that was fenced has lost access to the session. */
    void liftFence();
}
