package io.corduroy.broker.compaction;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.port.MessageLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import org.jspecify.annotations.Nullable;

/** Reads the batches of one log, one at a time. It holds the last one, which the cache may evict. */
final class BatchSource {
    private final PartitionLog log;
    private final int lane;
    private final int readAheadBytes;
    private final Dispatcher dispatcher;
    private final CompactionRate throttle;
    private @Nullable RecordBatch last;
    private boolean reading;

    /**
     * @param lane any lane of the log
     * @param readAheadBytes how much a read loads if the batches lie close together; 0 if it loads only one
     */
    BatchSource(PartitionLog log, int lane, int readAheadBytes, Dispatcher dispatcher, CompactionRate throttle) {
        this.log = log;
        this.lane = lane;
        this.readAheadBytes = readAheadBytes;
        this.dispatcher = dispatcher;
        this.throttle = throttle;
    }

    /** The batch at a position; null while it is being read. */
    @Nullable
    RecordBatch get(long position) {
        if (last != null && last.position() == position) {
            return last;
        }
        RecordBatch cached = MessageLog.cached(log, position);
        if (cached != null) {
            last = cached;
        } else if (!reading) {
            long distance = last == null ? -1 : position - last.endPosition();
            boolean onwards = distance >= 0 && distance < readAheadBytes / 4;
            dispatcher.awaitRead(() -> onRead(position, onwards), lane, position, onwards);
            reading = true;
        }
        return cached;
    }

    private void onRead(long position, boolean onwards) {
        reading = false;
        last = MessageLog.cached(log, position);
        throttle.charge(Math.max(onwards ? readAheadBytes : 0, last == null ? 0 : last.lengthBytes()));
    }
}
