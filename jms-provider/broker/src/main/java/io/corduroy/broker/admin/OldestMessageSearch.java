package io.corduroy.broker.admin;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.Times;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Finds the arrival time of the oldest message of some subscriptions, from the first message of each lane. It reads
 * uncached batches one at a time.
 */
final class OldestMessageSearch implements Dispatcher.ReadWaiter {
    /** When there is no message. */
    static final long NONE = Long.MAX_VALUE;

    private final List<Subscription> subscriptions;
    private final DeliveryPort port;
    private final Dispatcher dispatcher;
    private final LongConsumer whenFound;
    private int next;
    private long oldestMs = NONE;

    OldestMessageSearch(
            List<Subscription> subscriptions, DeliveryPort port, Dispatcher dispatcher, LongConsumer whenFound) {
        this.subscriptions = subscriptions;
        this.port = port;
        this.dispatcher = dispatcher;
        this.whenFound = whenFound;
    }

    /**
     * A message's arrival time. The sender's timestamp may be missing or wrong, so this uses the base timestamp of the
     * original batch, which a relocated record preserves. A delayed message arrives when it is due.
     */
    static long arrivalMs(RecordBatch batch, int recordIndex) {
        ByteBuffer record = batch.record(recordIndex);
        long storedMs = batch.baseTimestampMs() + RelocatedRecord.skipHead(record);
        if (record.get(record.position()) != RecordType.MESSAGE) {
            return storedMs;
        }
        MessageRecord message = new MessageRecord();
        message.read(batch.record(recordIndex), batch.baseTimestampMs());
        long dueMs = Math.min(message.deliveryTimeMs(), Times.plus(storedMs, message.deliveryDelayMs()));
        return Math.max(storedMs, dueMs);
    }

    /** Reports the time, now or after reads: milliseconds since 1970 by the leader's clock, or {@link #NONE}. */
    void find() {
        for (; next < subscriptions.size() * LaneRange.LANES; next++) {
            int lane = next % LaneRange.LANES;
            LaneProgress progress = subscriptions.get(next / LaneRange.LANES).lane(lane);
            long sequence = progress == null ? -1 : progress.nextPending(0);
            if (progress == null || sequence < 0) {
                continue;
            }
            long position = progress.lane().positionOf(sequence);
            RecordBatch batch = port.cached(lane, position);
            if (batch == null) {
                dispatcher.awaitRead(this, lane, position);
                return;
            }
            oldestMs = Math.min(oldestMs, arrivalMs(batch, progress.lane().recordIndexOf(sequence)));
        }
        whenFound.accept(oldestMs);
    }

    @Override
    public void onReadEnded() {
        find();
    }
}
