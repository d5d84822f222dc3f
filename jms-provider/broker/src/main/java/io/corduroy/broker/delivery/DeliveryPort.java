package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.UseClock;
import io.corduroy.broker.state.message.LargeMessages;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.WantedBatches;
import io.corduroy.protocol.destination.Origin;
import org.jspecify.annotations.Nullable;

/** What dispatch needs from the partition. */
public interface DeliveryPort {
    /** The partition's number, for frames. */
    int partition();

    /** Identity of the log, for JMSMessageID in selectors. */
    long logId();

    /** Returns a batch if it is cached, otherwise null. */
    @Nullable
    RecordBatch cached(int lane, long batchPosition);

    /** Lets the cache drop a batch early. */
    default void pass(int lane, long batchPosition) {}

    /** Whether a batch is cached; for read-ahead. */
    boolean isCached(int lane, long batchPosition);

    /**
     * Starts reading a batch; {@link Dispatcher#onRead} follows.
     *
     * @param onwards whether to read the following batches too, up to {@link #readAheadBytes()}
     */
    void requestRead(int lane, long batchPosition, boolean onwards);

    /** Starts one read for some batches; {@link Dispatcher#onRead} follows for the first. */
    default void requestRead(int lane, WantedBatches batches) {
        requestRead(lane, batches.position(0), false);
    }

    default Tuning tuning() {
        return Tuning.DEFAULTS;
    }

    /** The size of a sequential read. */
    int readAheadBytes();

    /** The large messages in a lane's log. */
    LargeMessages largeMessages(int lane);

    /** Raises the dispatch mark without an immediate fsync. The subscription is signalled when the mark is durable. */
    void requestMark(Subscription subscription, int lane, long sequence);

    /** Requests an immediate fsync of the appended records. */
    void hurry();

    /** Discards a message that the subscription's selector rejects. */
    void discard(Subscription subscription, int lane, long sequence);

    /** Where a message of a subscription was sent to, if it was moved. */
    Origin origin(Destination destination, Lane lane, long sequence, MessageRecord message);

    /** The monotonic clock. */
    long nowMs();

    /** The wall clock, by which messages expire. */
    default long wallClockMs() {
        return nowMs();
    }

    /** The clock of idle times. The default one stands still, so nothing becomes idle. */
    default UseClock uses() {
        return new UseClock();
    }

    /** Takes an expired message and schedules its removal. */
    void expire(Subscription subscription, int lane, long sequence);

    /** How many batches of a lane's log can be read ahead without evicting each other from the cache; 1 or more. */
    default int maxBatchesAhead(int lane) {
        return Integer.MAX_VALUE;
    }
}
