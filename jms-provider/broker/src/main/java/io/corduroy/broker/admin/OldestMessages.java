package io.corduroy.broker.admin;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.DeletedDestinations;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.value.LaneRange;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the arrival time of each destination's oldest message, by the leader's clock, for metrics that are polled
 * every few seconds. A query neither scans nor blocks: it caches the time of each lane's first message. While a disk
 * read is pending, the previous result stands, so an age is never understated for long.
 */
public final class OldestMessages {
    /** When there is no message, or nothing is known yet. */
    public static final long NONE = OldestMessageSearch.NONE;

    private static final int MAX_READS = 4;

    private final PartitionState state;
    private final DeliveryPort port;
    private final Dispatcher dispatcher;
    /** Only for destinations with messages. */
    private final NumberMap<Heads> headsByDestination = new NumberMap<>();

    private int reads;

    /** The arrival times of the first messages of a destination's lanes, by address. */
    private static final class Heads {
        Map<Long, Long> arrivalMs = new HashMap<>();
        long toldMs = NONE;
    }

    public OldestMessages(PartitionState state, DeliveryPort port, Dispatcher dispatcher) {
        this.state = state;
        this.port = port;
        this.dispatcher = dispatcher;
    }

    /**
     * Returns the arrival time of the oldest unconsumed message.
     *
     * @return milliseconds since 1970, or {@link #NONE}
     */
    public long arrivalMs(Destination destination) {
        Heads heads = headsByDestination.get(destination.id());
        if (heads == null) {
            DeletedDestinations.dropFrom(headsByDestination, state);
            heads = new Heads();
            headsByDestination.put(destination.id(), heads);
        }
        Map<Long, Long> before = heads.arrivalMs;
        heads.arrivalMs = new HashMap<>();
        long oldestMs = NONE;
        boolean complete = true;
        for (Subscription subscription : destination.subscriptions()) {
            for (int lane = 0; lane < LaneRange.LANES; lane++) {
                LaneProgress progress = subscription.lane(lane);
                if (progress == null || progress.pendingCount() == 0) {
                    continue;
                }
                Long cameMs = find(heads, before, lane, progress, progress.nextPending(0));
                complete &= cameMs != null;
                oldestMs = cameMs == null ? oldestMs : Math.min(oldestMs, cameMs);
            }
        }
        heads.toldMs = complete ? oldestMs : Math.min(oldestMs, heads.toldMs);
        if (complete && oldestMs == NONE) {
            headsByDestination.remove(destination.id());
        }
        return heads.toldMs;
    }

    private @Nullable Long find(Heads heads, Map<Long, Long> before, int lane, LaneProgress progress, long sequence) {
        long position = progress.lane().positionOf(sequence);
        int recordIndex = progress.lane().recordIndexOf(sequence);
        long address = address(lane, position, recordIndex);
        Long known = before.get(address);
        if (known != null) {
            heads.arrivalMs.put(address, known);
            return known;
        }
        RecordBatch batch = port.cached(lane, position);
        if (batch != null) {
            return remember(heads, address, batch, recordIndex);
        }
        if (reads < MAX_READS) {
            reads++;
            dispatcher.awaitRead(() -> onRead(heads, lane, position, recordIndex), lane, position);
        }
        return null;
    }

    private static long address(int lane, long position, int recordIndex) {
        return RelocatedRecord.address(position, recordIndex) << 1 | (lane < LaneRange.FIRST_TRANSIENT ? 0 : 1);
    }

    private static long remember(Heads heads, long address, RecordBatch batch, int recordIndex) {
        long cameMs = OldestMessageSearch.arrivalMs(batch, recordIndex);
        heads.arrivalMs.put(address, cameMs);
        return cameMs;
    }

    private void onRead(Heads heads, int lane, long position, int recordIndex) {
        reads--;
        RecordBatch batch = port.cached(lane, position);
        if (batch != null) {
            remember(heads, address(lane, position, recordIndex), batch, recordIndex);
        }
    }
}
