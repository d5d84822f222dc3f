package io.corduroy.broker;

import io.corduroy.broker.port.LogKind;

/** Which of a partition's two logs a task is for. */
public enum LogName {
    /** The partition's log. */
    DURABLE,
    /** The log of NON_PERSISTENT messages, which is empty after a restart. */
    TRANSIENT;

    static LogName of(LogKind kind) {
        return kind == LogKind.DURABLE ? DURABLE : TRANSIENT;
    }

    LogKind kind() {
        return this == DURABLE ? LogKind.DURABLE : LogKind.TRANSIENT;
    }
}
