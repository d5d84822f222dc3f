package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.Dispatcher.ReadWaiter;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.WantedBatches;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;

/**
 * Loads the batches that one reader of a backlog needs next, and no others. It reads further ahead while the reader finds them in
 * the cache, and less far once they are evicted unused. See {@code decisions/0135-reading-a-shared-log.md}.
 */
public final class ReadAhead {

    /** A step's batches make about this many reads, unless they are very close together or very far apart. */
    private static final int SPREAD_READS = 4;

    /** One read covers at most this many times the span of a sequential read. */
    private static final int FAR = 16;

    /** After an eviction has ended the read-ahead, about this many batches are read one by one. */
    private static final int PAUSE = 8;

    private final DeliveryPort port;
    private final BatchReads reads;
    private final ReadWaiter waiter;

    /** The batches of the next step. Below 2, only the batch that is needed now is read. */
    private int stepBatches = 3;

    /** The moving average of the length of the batches used; 0 before the first. */
    private int averageBytes;

    /** The same, but it falls at once to the length of a shorter batch. */
    private int shortBytes;

    private long lastPosition = -1;
    private int lane = -1;

    /** The entries whose batches were requested and which the reader has not reached; the end is exclusive. */
    private long aheadFrom;

    private long aheadEnd;

    /** The entry at which the next step is taken. */
    private long nextStepAt = Long.MAX_VALUE;

    /** Whether the reader has waited for its turn to read. */
    private boolean admitted;

    ReadAhead(Dispatcher dispatcher, ReadWaiter waiter) {
        this.port = dispatcher.port;
        this.reads = dispatcher.reads;
        this.waiter = waiter;
    }

    /**
     * Notifies the waiter when it should look for an entry's batch again.
     *
     * @param next gives the first entry at or after a sequence that the reader needs, or −1
     */
    public void await(int number, Lane entries, long sequence, LongUnaryOperator next) {
        long position = entries.positionOf(sequence);
        boolean hasTurn = admitted;
        admitted = false;
        if (reads.join(waiter, number, position)) {
            return;
        }
        if (port.isCached(number, position)) { // a Kafka batch that is not decoded yet
            reads.await(waiter, number, position, false);
        } else if (!hasTurn && !reads.hasRoom(number)) {
            reads.defer(number, this::onAdmitted);
        } else {
            if (number == lane && sequence >= aheadFrom && sequence < aheadEnd) {
                stepBatches = stepBatches < 4 ? -PAUSE : stepBatches / 4;
            }
            lane = number;
            aheadFrom = sequence;
            step(entries, sequence, next);
            reads.join(waiter, number, position);
        }
    }

    private void onAdmitted() {
        admitted = true;
        waiter.onReadEnded();
    }

    /** The reader has found a batch in the cache. Nothing further is read until one is missing. */
    public void onFound(RecordBatch batch) {
        admitted = false;
        if (batch.position() != lastPosition) {
            lastPosition = batch.position();
            averageBytes = moved(averageBytes, batch.lengthBytes());
            shortBytes = Math.min(moved(shortBytes, batch.lengthBytes()), batch.lengthBytes());
        }
    }

    /** The reader has found an entry's batch in the cache, and the following ones should be there in time. */
    void onFound(int number, Lane entries, long sequence, LongUnaryOperator next, RecordBatch batch) {
        if (batch.position() == lastPosition) {
            return;
        }
        onFound(batch);
        if (number == lane && sequence >= nextStepAt && reads.hasRoom(lane)) {
            aheadFrom = sequence;
            step(entries, next.applyAsLong(Math.max(aheadEnd, sequence + 1)), next);
        }
    }

    private static int moved(int average, int value) {
        return average == 0 ? value : average + (value - average) / 8;
    }

    /** Requests the missing batches from an entry on. */
    private void step(Lane entries, long from, LongUnaryOperator next) {
        int most = Math.max(SPREAD_READS, port.readAheadBytes() / Math.max(1, averageBytes));
        stepBatches = Math.min(most, stepBatches + Math.max(1, stepBatches / 4));
        long[] positions = new long[Math.max(1, Math.min(stepBatches, port.maxBatchesAhead(lane) / 2))];
        int first = 0;
        int count = 0;
        int batches = 0;
        int started = 0;
        long last = -1;
        long sequence = from;
        for (int looked = 0; sequence >= 0 && looked < port.tuning().get(Threshold.ENTRIES_AHEAD_PER_STEP); looked++) {
            long position = entries.positionOf(sequence);
            if (position != last && batches++ == positions.length) {
                break;
            }
            if (position != last && !port.isCached(lane, position) && !reads.isLoading(lane, position)) {
                if (count > first && !sharesRead(positions, first, count, position)) {
                    load(positions, first, count);
                    first = count;
                    if (++started == port.tuning().get(Threshold.READS_AHEAD_PER_STEP) || !reads.hasRoom(lane)) {
                        break;
                    }
                }
                positions[count++] = position;
            }
            last = position;
            aheadEnd = sequence + 1;
            sequence = next.applyAsLong(sequence + 1);
        }
        if (count > first) {
            load(positions, first, count);
        }
        nextStepAt = count > 0 && stepBatches > 1 ? from : Long.MAX_VALUE;
    }

    /** Whether a batch joins the read of some earlier ones. Distant batches are spread over several reads, which a disk serves together. */
    private boolean sharesRead(long[] positions, int from, int to, long position) {
        long span = port.readAheadBytes() * (to - from < positions.length / SPREAD_READS ? FAR : 1L);
        return position > positions[to - 1] && position - positions[from] < span;
    }

    private void load(long[] positions, int from, int to) {
        reads.load(lane, new WantedBatches(Arrays.copyOfRange(positions, from, to), averageBytes, shortBytes));
    }
}
