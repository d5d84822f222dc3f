package io.corduroy.ra.operation;

/**
 * Metrics of one connection pool: {@code io.corduroy:type=ConnectionFactory,name="corduroy://localhost:9750"}. Only the
 * server reports callers that wait for a connection.
 */
public interface ConnectionFactoryMXBean {
    /** The broker URL. */
    String getBroker();

    /** Open connections in the pool. */
    int getConnectionsOpen();

    /** Connections that an application is using. */
    int getConnectionsInUse();

    /** Sessions and contexts that an application did not close. The server's log shows where they were allocated. */
    long getLeaksFound();

    /** Connections that could not be made, or were lost. */
    long getConnectionsFailed();

    /** Time and cause of the last connection failure, or empty. */
    String getLastFailure();
}
