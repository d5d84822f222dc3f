package io.corduroy.broker.stream;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.port.MessageLog;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.stream.Streams;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Loads the log batches of a stream into the read cache, ahead of its readers. */
final class BatchLoader {
    private static final int MAX_READS = 64;
    private static final int MIN_READ_BYTES = 16 << 10;

    /** One reader reads ahead by no more than this part of the cache. */
    private static final int CACHE_PART = 8;

    private final PartitionLog log;
    private final Dispatcher dispatcher;
    private final int readAheadBytes;

    /** The reads in progress: from their position to the position below which they load batches. */
    private final TreeMap<Long, Long> reading = new TreeMap<>();

    BatchLoader(PartitionLog log, Dispatcher dispatcher, int readAheadBytes) {
        this.log = log;
        this.dispatcher = dispatcher;
        this.readAheadBytes = readAheadBytes;
    }

    /** A batch with a record for each message. */
    @Nullable
    RecordBatch cached(long position) {
        return MessageLog.cached(log, position);
    }

    /** A batch as it is stored. */
    @Nullable
    RecordBatch stored(long position) {
        return log.cached(position);
    }

    boolean isCached(long position) {
        return log.isCached(position) || log.isDecoded(position);
    }

    /** Starts to decode the batch of an offset, if it is a Kafka batch in the cache. */
    void decodeAhead(Lane lane, long fromOffset) {
        long offset = lane.nextRetained(fromOffset);
        RecordBatch batch = offset < 0 ? null : log.peek(lane.positionOf(offset));
        if (batch != null && KafkaBatchRecord.isIn(batch) && !log.isDecoded(batch.position())) {
            dispatcher.awaitRead(() -> {}, Streams.LANE, batch.position(), false);
        }
    }

    /** Loads a batch unless a read in progress does. The waiter must check the cache again. */
    void await(long position, Dispatcher.ReadWaiter waiter) {
        long covering = readCovering(position);
        dispatcher.awaitRead(waiter, Streams.LANE, covering < 0 ? position : covering, false);
    }

    /** Starts the reads for about the given number of bytes from an offset on. */
    void prefetch(Lane lane, long fromOffset, long endOffset, long bytes) {
        long left = Math.min(bytes, log.config().readCacheBytes() / CACHE_PART);
        long offset = lane.nextRetained(fromOffset);
        while (offset >= 0 && offset < endOffset && left > 0 && reading.size() < MAX_READS) {
            long position = lane.positionOf(offset);
            long following = lane.nextOutside(offset, position);
            long next = following < 0 ? endOffset : Math.min(following, endOffset);
            long gap = next < endOffset ? lane.positionOf(next) - position : -1;
            boolean dense = gap > 0 && gap < readAheadBytes / 4;
            if (!log.isCached(position) && readCovering(position) < 0) {
                reading.put(position, position + (dense ? readAheadBytes : 1));
                dispatcher.awaitRead(() -> reading.remove(position), Streams.LANE, position, dense);
            }
            left -= dense ? gap : batchBytes(lane.lengthOf(offset), next - offset);
            offset = next;
        }
    }

    /** Estimates the length of a batch from one message and its offsets, which may include gaps. */
    private long batchBytes(long messageBytes, long offsets) {
        return Math.max(Math.max(MIN_READ_BYTES, messageBytes), Math.min(readAheadBytes, offsets * messageBytes));
    }

    private long readCovering(long position) {
        Map.Entry<Long, Long> read = reading.floorEntry(position);
        return read != null && position < read.getValue() ? read.getKey() : -1;
    }
}
