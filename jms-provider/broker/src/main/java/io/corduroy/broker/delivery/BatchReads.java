package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.Dispatcher.ReadWaiter;
import io.corduroy.broker.lane.LaneProgress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The disk reads under way on one partition, who waits for each, and read-ahead for backlogs. */
final class BatchReads {
    /** With so many reads under way there is no read-ahead. */
    private static final int MAX_READS = 64;

    private final DeliveryPort port;
    // Looked up and removed by position only, never iterated.
    private final Map<ReadKey, List<ReadWaiter>> waitingForReads = new HashMap<>();

    private record ReadKey(boolean transientLog, long position) {}

    BatchReads(DeliveryPort port) {
        this.port = port;
    }

    /** Reads a batch, and those behind it if {@code onwards}, and tells the waiter when it is there. */
    void await(ReadWaiter waiter, int lane, long position, boolean onwards) {
        request(lane, position, onwards).add(waiter);
    }

    /**
     * Reads the batch of an entry and what its lane needs next, and tells the waiter when the entry is there.
     *
     * @return where in the log the lane should {@link #readAhead} again, so that it does not wait for each read
     */
    long await(ReadWaiter waiter, int lane, LaneProgress progress, long sequence) {
        Lookahead ahead = Lookahead.from(progress, sequence, port.readAheadBytes());
        List<ReadWaiter> first = request(lane, ahead.position(0), ahead.isDense());
        long next = readMissing(lane, ahead);
        first.add(waiter);
        return next;
    }

    /**
     * Reads what a lane needs after an entry that is in memory.
     *
     * @return where to do so again, {@link Long#MAX_VALUE} if everything that it will need soon is there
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

    /** Who waits for a read, which is asked for if it is not under way. */
    private List<ReadWaiter> request(int lane, long position, boolean onwards) {
        ReadKey key = new ReadKey(lane >= SubscriptionDelivery.FIRST_TRANSIENT, position);
        List<ReadWaiter> waiting = waitingForReads.get(key);
        if (waiting == null) {
            port.requestRead(lane, position, onwards); // first: if it throws, no later reader may wait for it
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
