package io.corduroy.ra.operation;

/**
 * Metrics and operations of one active message-driven bean: {@code io.corduroy:type=MessageDrivenBean,name="…"}, under
 * the server's name for it. Counts start at activation and include redeliveries.
 */
public interface MessageDrivenBeanMXBean {
    /** The broker URL, unless the bean's connection factory overrides it. */
    String getBroker();

    /** The queue or topic, or its JNDI name, and the subscription. */
    String getDestination();

    /** Whether the bean is connected. It stays true while the client reconnects. */
    boolean isConnected();

    /** When the bean was disconnected, such as {@code 2031-05-01T10:00:00Z}; empty if it is connected. */
    String getDisconnectedSince();

    /** Sessions open for the bean. */
    int getSessionsOpen();

    /** Sessions with a delivery in progress. */
    int getSessionsBusy();

    /** The maximum number of sessions. */
    int getSessionsLimit();

    /** Messages delivered to the bean. */
    long getMessagesDelivered();

    /** Deliveries in which the bean threw an exception. */
    long getMessagesFailed();

    /** Messages released for redelivery, by a rollback or by a failure outside a transaction. */
    long getMessagesGivenBack();

    /** Whether repeated failures have throttled the bean to one message at a time, with back-off. */
    boolean isFailing();

    /** Time and cause of the last delivery or connection failure, or empty. */
    String getLastFailure();

    /** Whether an operator has paused it. */
    boolean isPaused();

    /**
     * Stops delivery until {@link #resume} or the next activation, and releases the prefetched messages. Waits up to
     * {@code stopTimeoutMs} for the deliveries in progress. A non-durable subscription misses what is sent meanwhile.
     */
    void pause();

    /** Resumes delivery. After a connection failure, retries immediately. */
    void resume();
}
