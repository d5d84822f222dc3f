package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.Dispatcher.ReadWaiter;
import io.corduroy.broker.lane.LaneProgress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks a partition's pending disk reads and their waiters, and reads ahead for backlogs. */
final class BatchReads {
    /** Read-ahead stops at this many pending reads. */
    private static final int MAX_READS = 64;

    private final DeliveryPort port;
    // Looked up and removed by position only, never iterated.
    private final Map<ReadKey, List<ReadWaiter>> waitingForReads = new HashMap<>();

    private record ReadKey(boolean transientLog, long position) {}

    BatchReads(DeliveryPort port) {
        this.port = port;
    }

    /** Reads a batch, and the following ones if {@code onwards}, then notifies the waiter. */
    void await(ReadWaiter waiter, int lane, long position, boolean onwards) {
        request(lane, position, onwards).add(waiter);
    }

    /** Notifies the waiter after a read that {@code start} submits, unless one for that position is pending. */
    void await(ReadWaiter waiter, int lane, long position, Runnable start) {
        request(lane, position, start).add(waiter);
    }

    /**
     * Reads the batch of an entry and the lane's next batches. Notifies the waiter when the entry is cached.
     *
     * @return the log position at which to call {@link #readAhead}
     */
    long await(ReadWaiter waiter, int lane, LaneProgress progress, long sequence) {
        Lookahead ahead = Lookahead.from(progress, sequence, port.readAheadBytes());
        List<ReadWaiter> first = request(lane, ahead.position(0), ahead.isDense());
        long next = readMissing(lane, ahead);
        first.add(waiter);
        return next;
    }

    /**
     * Reads ahead from a cached entry.
     *
     * @return the log position of the next read-ahead, or {@link Long#MAX_VALUE} if the next batches are cached
     */
    long readAhead(int lane, LaneProgress progress, long sequence) {
        return readMissing(lane, Lookahead.from(progress, sequence, port.readAheadBytes()));
    }

    private long readMissing(int lane, Lookahead ahead) {
        boolean missing = false;
        int most = ahead.isDense() ? MAX_READS : Math.min(MAX_READS, port.maxBatchesAhead(lane));
        int count = Math.min(ahead.count(), most);
        for (int i = 1; i < count && waitingForReads.size() < most; i++) {
            if (!port.isCached(lane, ahead.position(i))) {
                request(lane, ahead.position(i), ahead.isDense());
                missing = true;
            }
        }
        return missing ? ahead.position(count / 2) : Long.MAX_VALUE;
    }

    /** Returns the waiters of a read, starting the read if necessary. */
    private List<ReadWaiter> request(int lane, long position, boolean onwards) {
        return request(lane, position, () -> port.requestRead(lane, position, onwards));
    }

    private List<ReadWaiter> request(int lane, long position, Runnable start) {
        ReadKey key = new ReadKey(lane >= SubscriptionDelivery.FIRST_TRANSIENT, position);
        List<ReadWaiter> waiting = waitingForReads.get(key);
        if (waiting == null) {
            start.run(); // first: if it throws, no later reader may wait for it
            waiting = new ArrayList<>(1);
            waitingForReads.put(key, waiting);
        }
        return waiting;
    }

    void onRead(boolean transientLog, long position) {
        List<ReadWaiter> waiting = waitingForReads.remove(new ReadKey(transientLog, position));
        if (waiting != null) {
            waiting.forEach(ReadWaiter::onReadEnded);
        }
    }
}
