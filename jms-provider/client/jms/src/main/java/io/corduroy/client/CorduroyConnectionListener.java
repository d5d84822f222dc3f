package io.corduroy.client;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;

/**
 * Learns when the connections of a {@link CorduroyConnectionFactory} are interrupted and resumed. The client reconnects
 * by itself; use this for health indicators, or to hold back work that would block.
 *
 * <p>Each connection makes these calls and those of its {@code ExceptionListener} one at a time and in order, on a
 * background thread. Different connections call concurrently. A method may use or close the connection, but later
 * calls wait until it returns. An exception that it throws is logged.
 */
public interface CorduroyConnectionListener {

    /**
     * The connection has lost the broker, or the leader of a log partition that it uses. Calls that need it block.
     * Either {@link #onResumed} or {@link #onFailed} follows.
     *
     * @param reason a description for the log
     */
    default void onInterrupted(Connection connection, String reason) {}

    /**
     * A non-durable subscriber, a stream reader or a temporary queue may have missed messages, and is receiving again.
     *
     * @param notice names the destination and the cause; its error code is {@code MESSAGES_MISSED}
     */
    default void onMessagesMissed(Connection connection, JMSException notice) {}

    /** The interruption is over: the connection's sessions, producers and consumers are restored. */
    default void onResumed(Connection connection) {}

    /**
     * The connection will not resume. Either it has failed permanently, with or without an interruption, or it was
     * closed during an interruption.
     *
     * @param cause has the error code {@code CONNECTION_LOST} or {@code CLOSED}
     */
    default void onFailed(Connection connection, JMSException cause) {}
}
