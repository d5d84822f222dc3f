package io.corduroy.broker.port;

/** One of a partition's two logs; the shell sees it as a {@code LogName}. */
public enum LogKind {
    DURABLE,
    TRANSIENT
}
