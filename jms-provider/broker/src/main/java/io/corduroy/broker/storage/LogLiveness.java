package io.corduroy.broker.storage;

import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.log.PartitionLog;

/** Counts live records in a log's segments. */
public record LogLiveness(PartitionLog log) implements LiveRecordCounter {
    @Override
    public void addLive(long batchPosition) {
        log.live().add(batchPosition);
    }

    @Override
    public void addLive(long batchPosition, int count) {
        log.live().add(batchPosition, count);
    }

    @Override
    public void removeLive(long batchPosition) {
        log.live().remove(batchPosition);
    }

    @Override
    public boolean removeLive(long lowestPosition, long highestPosition, long count) {
        return log.live().remove(lowestPosition, highestPosition, count);
    }
}
