package io.corduroy.broker.storage;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.value.LaneRange;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retained messages that a full disk removes before their time, to free one segment. {@link SpaceRecovery} plans
 * and confirms them, and the retention sweep discards them with everything older in their destinations.
 */
public final class EarlyDiscards {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyDiscards.class);
    private static final int LANES = LaneRange.FIRST_TRANSIENT;
    private static final long[] NONE = {};

    private final int partition;
    private final PartitionState state;
    /** By destination ID and lane, the end of the entries to discard. */
    private final Map<Long, long[]> ends = new TreeMap<>();

    private boolean confirmed;

    public EarlyDiscards(int partition, PartitionState state) {
        this.partition = partition;
        this.state = state;
    }

    /** The broker cannot know whether a stream has been read, and a running replay has yet to deliver its messages. */
    private boolean allows(Destination destination) {
        return destination.settings().discardsEarly() && !state.replays().isPinned(destination);
    }

    /** The position of the oldest retained message of the destinations that allow it; {@link Long#MAX_VALUE} if none. */
    long oldestPosition() {
        long[] oldest = {Long.MAX_VALUE};
        state.retention().destinations().forEach(destination -> {
            for (int number = 0; number < LANES; number++) {
                Lane lane = destination.laneIfPresent(number);
                long first = lane == null || !allows(destination) ? -1 : lane.nextRetained(-1);
                if (lane != null && lane.isRetained(first)) {
                    oldest[0] = Math.min(oldest[0], lane.positionOf(first));
                }
            }
        });
        return oldest[0];
    }

    /** Begins an empty plan. */
    void clear() {
        ends.clear();
        confirmed = false;
    }

    /** Adds a holder's record to the plan if only retention keeps it and it may go; returns whether it did. */
    boolean plan(int holder, long owner, int part, long item) {
        return state.holders().isHeldOnlyBy(holder, owner, part, item, this::mayGo)
                && state.holders().isHeldOnlyBy(holder, owner, part, item, this::add);
    }

    private boolean mayGo(long id, int number, long sequence) {
        Destination destination = state.destination(id);
        Lane lane = destination == null || !allows(destination) ? null : destination.laneIfPresent(number);
        return lane != null
                && lane.isRetained(sequence)
                && lane.referencesOf(sequence) == 1
                && sequence < lane.stableSequence();
    }

    private boolean add(long id, int number, long sequence) {
        long[] ofLanes = ends.computeIfAbsent(id, any -> new long[LANES]);
        ofLanes[number] = Math.max(ofLanes[number], sequence + 1);
        return true;
    }

    /** Releases the plan to the sweep. */
    void confirm() {
        confirmed = true;
    }

    /** Whether the sweep has yet to carry out the plan. */
    boolean isPending() {
        ends.keySet().removeIf(id -> state.retention().destinations().get(id) == null);
        return confirmed && !ends.isEmpty();
    }

    /** By lane, the end of the entries that a destination has to discard; empty if there are none. */
    public long[] endsOf(Destination destination) {
        return confirmed && allows(destination) ? ends.getOrDefault((long) destination.id(), NONE) : NONE;
    }

    /** The sweep has finished a destination. */
    public void end(long id) {
        Destination destination = confirmed && ends.remove(id) != null ? state.destination(id) : null;
        if (destination != null && allows(destination)) {
            LOG.warn(
                    "the disk is full; discarded the oldest retained messages early: partition={} destination={} bytesLeft={}",
                    partition,
                    destination.name(),
                    destination.retainedBytes());
        }
    }
}
