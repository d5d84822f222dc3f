package io.corduroy.broker.stream;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.MessageLog;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.WantedBatches;
import io.corduroy.protocol.stream.Streams;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Loads the log batches of a stream into the read cache, ahead of its readers. See {@code decisions/0135-reading-a-shared-log.md}. */
final class BatchLoader {

    /** What a log batch has besides its messages, about. */
    private static final int BATCH_OVERHEAD_BYTES = 96;

    /** One reader reads ahead by no more than this part of the cache. */
    private static final int CACHE_PART = 8;

    private final PartitionLog log;
    private final Dispatcher dispatcher;
    private final PartitionEffects shell;
    private final int readAheadBytes;
    final LogWindows windows;

    private int pendingReads;

    /** Where the latest sequential reads have begun, by position and by age. */
    private final TreeSet<Long> starts = new TreeSet<>();

    private final ArrayDeque<Long> startsByAge = new ArrayDeque<>();

    BatchLoader(PartitionLog log, Dispatcher dispatcher, PartitionEffects shell, int readAheadBytes) {
        this.log = log;
        this.dispatcher = dispatcher;
        this.shell = shell;
        this.readAheadBytes = readAheadBytes;
        this.windows = new LogWindows(log.config().readCacheBytes() / CACHE_PART / 2);
    }

    /** A batch with a record for each message. */
    @Nullable
    RecordBatch cached(long position) {
        return MessageLog.cached(log, position);
    }

    /** A batch as it is stored. */
    @Nullable
    RecordBatch stored(long position) {
        return log.reader().cached(position);
    }

    boolean isCached(long position) {
        return log.reader().isCached(position) || log.reader().isDecoded(position);
    }

    /** Starts to decode the batch of an offset, if it is a Kafka batch in the cache. */
    void decodeAhead(Lane lane, long fromOffset) {
        long offset = lane.nextRetained(fromOffset);
        RecordBatch batch = offset < 0 ? null : log.reader().peek(lane.positionOf(offset));
        if (batch != null && KafkaBatchRecord.isIn(batch) && !log.reader().isDecoded(batch.position())) {
            dispatcher.awaitRead(() -> {}, Streams.LANE, batch.position(), false);
        }
    }

    /** Loads a batch unless a read in progress does. The waiter must check the cache again. */
    void await(long position, Dispatcher.ReadWaiter waiter) {
        if (!dispatcher.joinRead(waiter, Streams.LANE, position)) {
            dispatcher.awaitRead(waiter, Streams.LANE, position, false);
        }
    }

    /** Starts the reads for about the given number of a stream's bytes from an offset on. */
    void prefetch(Lane lane, long fromOffset, long endOffset, long bytes) {
        StreamBatches batches = new StreamBatches(lane, fromOffset, endOffset);
        boolean sequential = batches.hasBatch() && windows.isMuchRead(batches.position());
        Missing missing = new Missing();
        long wanted = bytes;
        long room = log.config().readCacheBytes() / CACHE_PART;
        for (;
                batches.hasBatch()
                        && wanted > 0
                        && room > 0
                        && pendingReads < dispatcher.tuning().get(Threshold.MAX_PENDING_READS);
                batches.advance()) {
            RecordBatch loaded = log.reader().peek(batches.position());
            if (loaded == null && !dispatcher.isLoading(Streams.LANE, batches.position())) {
                if (sequential) {
                    readOnwards(batches.position());
                } else {
                    missing.add(batches);
                }
            }
            wanted -= batches.bytes();
            room -= Math.max(batches.bytes(), sequential ? batches.gap() : loaded == null ? 0 : loaded.lengthBytes());
        }
        missing.read();
    }

    /** Reads everything from a batch on, but not what the next sequential read has loaded. */
    private void readOnwards(long position) {
        Long next = starts.higher(position);
        boolean stops = next != null
                && (dispatcher.isLoading(Streams.LANE, next) || log.reader().isCached(next));
        int bytes = (int) Math.min(readAheadBytes, next != null && stops ? next - position : Long.MAX_VALUE);
        if (starts.add(position)) {
            startsByAge.add(position);
        }
        if (starts.size() > dispatcher.tuning().get(Threshold.REMEMBERED_STARTS)) {
            starts.remove(startsByAge.remove());
        }
        dispatcher.awaitRead(
                () -> pendingReads--,
                Streams.LANE,
                position,
                position + Math.max(1, bytes),
                () -> shell.submitRead(LogKind.DURABLE, log.reader().read(position, bytes, bytes)));
        pendingReads++;
    }

    /** Lets the cache drop the batches that a response has covered, unless they also hold much of other destinations. */
    void pass(StreamBatches served) {
        for (; served.hasBatch(); served.advance()) {
            RecordBatch batch = served.isWhole() ? log.reader().peek(served.position()) : null;
            if (batch != null && WantedBatches.isDense(served.bytes(), batch.lengthBytes())) {
                log.reader().pass(batch.position());
            }
        }
    }

    /** Collects a stream's missing batches, so that a reader thread is woken once for several. */
    private final class Missing {
        private final long[] positions = new long[dispatcher.tuning().get(Threshold.STREAM_BATCHES_PER_READ)];
        private int count;
        private long totalBytes;
        private long shortBytes;

        void add(StreamBatches batch) {
            if (count > 0 && batch.position() <= positions[count - 1]) {
                read();
            }
            long bytes = Math.min(readAheadBytes, batch.bytes() + BATCH_OVERHEAD_BYTES);
            shortBytes = count == 0 ? bytes : Math.min(shortBytes, bytes);
            totalBytes += bytes;
            positions[count++] = batch.position();
            if (count == positions.length || totalBytes >= readAheadBytes) {
                read();
            }
        }

        void read() {
            if (count > 0) {
                WantedBatches batches = new WantedBatches(
                        Arrays.copyOf(positions, count), (int) (totalBytes / count), (int) shortBytes);
                dispatcher.awaitRead(() -> pendingReads--, Streams.LANE, batches);
                pendingReads++;
                count = 0;
                totalBytes = 0;
            }
        }
    }
}
