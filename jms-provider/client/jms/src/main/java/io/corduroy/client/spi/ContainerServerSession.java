package io.corduroy.client.spi;

import jakarta.jms.ServerSession;

/**
 * A server session whose delivery lasts longer than the session's own transaction branch. A transaction manager may commit
 * that branch before the database's, so the next message of a group must wait for the whole delivery.
 */
public interface ContainerServerSession extends ServerSession {

    /**
     * Replaces {@link #start()}.
     *
     * @param onEnded run once, on any thread, when the delivery has ended or cannot take place
     */
    void start(Runnable onEnded);
}
