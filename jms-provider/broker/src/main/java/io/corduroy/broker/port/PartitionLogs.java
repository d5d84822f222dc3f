package io.corduroy.broker.port;

import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.value.LaneRange;

/** The two logs of a partition. */
public record PartitionLogs(PartitionLog durable, PartitionLog transientLog) {
    public PartitionLog of(LogKind name) {
        return name == LogKind.DURABLE ? durable : transientLog;
    }

    /** The log that holds the messages of a lane. */
    public static LogKind nameOf(int lane) {
        return lane < LaneRange.FIRST_TRANSIENT ? LogKind.DURABLE : LogKind.TRANSIENT;
    }
}
