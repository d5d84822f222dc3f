package io.corduroy.broker.port;

/** One of a partition's two logs. */
public enum LogKind {
    /** The partition's log. */
    DURABLE,
    /** The log of NON_PERSISTENT messages, which is empty after a restart. */
    TRANSIENT
}
