package io.corduroy.broker.state.message;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The destinations that retain consumed messages for replay. Their durable lanes hold a reference to each entry from
 * its arrival until a RETENTION_ADVANCED or DISCARDED record. It counts like a subscription's reference, so
 * relocation, checkpoints and segment deletion need no special case.
 *
 * <p>When retention is turned off, the lanes go on retaining until {@link #releaseSome} has reached their ends. Replicas get there at
 * different times, so whatever makes replicated state from retained entries must {@link #finishEnding} first.
 */
public final class RetentionState {

    private final LaneStore lanes;
    private final NumberMap<Destination> destinations = new NumberMap<>();
    private final Set<Destination> ending = new LinkedHashSet<>();

    public RetentionState(LaneStore lanes) {
        this.lanes = lanes;
    }

    /** Destinations that retain. */
    public NumberMap<Destination> destinations() {
        return destinations;
    }

    public void onCreated(Destination destination) {
        if (destination.settings().retains()) {
            destinations.put(destination.id(), destination);
        }
    }

    /** Changes the settings. Turning retention on affects only new messages; turning it off discards retained ones. */
    public void alter(Destination destination, DestinationSettings settings) {
        boolean before = destination.settings().retains();
        destination.alter(settings);
        if (settings.retains() == before) {
            return;
        }
        if (settings.retains()) {
            finishEnding(destination);
            destinations.put(destination.id(), destination);
            destination.forEachLaneInLog((number, lane) -> lane.retain());
        } else {
            beginEnding(destination);
        }
    }

    /** Discards everything that the destination retains. */
    public void onDeleted(Destination destination) {
        beginEnding(destination);
        finishEnding(destination);
    }

    private void beginEnding(Destination destination) {
        if (destinations.remove(destination.id()) != null) {
            ending.add(destination);
        }
    }

    /** Whether a destination still holds entries that it retained before its retention was turned off. */
    public boolean isEnding() {
        return !ending.isEmpty();
    }

    public boolean isEnding(Destination destination) {
        return ending.contains(destination);
    }

    /** Discards a slice of such entries. */
    public void releaseSome() {
        release(ending.iterator().next(), lanes.tuning.get(Threshold.VISITS_PER_TURN) / 4);
    }

    /** Discards all such entries of a destination. */
    public void finishEnding(Destination destination) {
        if (isEnding(destination)) {
            release(destination, Long.MAX_VALUE);
        }
    }

    private void release(Destination destination, long atMost) {
        long left = atMost;
        for (int number = 0; number < LaneRange.FIRST_TRANSIENT; number++) {
            left -= lanes.discardRetained(destination, number, Lane.NEVER, left);
        }
        if (left > 0) {
            destination.forEachLaneInLog((number, lane) -> lane.endRetention());
            ending.remove(destination);
        }
    }

    public void applyLetGo(ByteBuffer record) {
        Destination destination = destinations.get(Varints.get(record));
        for (int left = Varints.getInt(record); left > 0; left--) {
            int lane = laneInLog(record);
            long end = Varints.get(record);
            if (destination != null) {
                lanes.discardRetained(destination, lane, end, Long.MAX_VALUE);
            }
        }
    }

    /** Applies a DISCARDED record to the destination that it names, which may have been deleted. */
    public void applyDiscarded(@Nullable Destination destination, ByteBuffer record) {
        for (LaneRange range : RecordFields.ranges(record)) {
            if (LaneStore.isTransient(range.lane())) {
                throw new MalformedRecordException("a discard in lane " + range.lane() + " of the transient log");
            }
            if (destination != null) {
                lanes.discard(destination, range);
            }
        }
    }

    public void applyMeasured(ByteBuffer record) {
        Destination destination = destinations.get(Varints.get(record));
        for (int left = Varints.getInt(record); left > 0; left--) {
            int number = laneInLog(record);
            Lane lane = destination == null ? null : destination.laneIfPresent(number);
            long sequence = Varints.get(record);
            long lengthBytes = Varints.get(record);
            if (lane != null) {
                lane.measure(sequence, lengthBytes);
            }
        }
    }

    private static int laneInLog(ByteBuffer record) {
        int lane = RecordFields.lane(record);
        if (lane >= LaneRange.FIRST_TRANSIENT) {
            throw new MalformedRecordException("retention in lane " + lane + " of the transient log");
        }
        return lane;
    }
}
