package io.corduroy.simulation.meaning;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateSnapshot;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.Optional;

/**
 * At random steps, writes a checkpoint of a live state and reads it back. The copy then writes all its full chunks to pages,
 * evicts them and reads them again. Both times it must have the {@link StateMeaning} of the live state.
 */
public final class RoundTrips {
    /** Above those of the log's own checkpoints. */
    private static final long GENERATION = 1L << 40;

    private static final int LONGEST_PAUSE_STEPS = 128;

    /** The pause grows with the state, so that the checks take a constant share of a run. */
    private static final int VALUES_PER_STEP = 64;

    private static final LiveRecordCounter UNCOUNTED = new LiveRecordCounter() {
        @Override
        public void addLive(long batchPosition) {}

        @Override
        public void removeLive(long batchPosition) {}
    };

    private final World world;
    private final Totals totals;
    private final Chance chance;
    private int stepsLeft;
    private LaneMemory.Reader pages = LaneMemory.unlimited().reader();

    public RoundTrips(World world, Totals totals) {
        this.world = world;
        this.totals = totals;
        chance = world.chance("round trips");
        stepsLeft = chance.between(1, LONGEST_PAUSE_STEPS);
    }

    /**
     * Call it between the batches of any partition.
     *
     * @param owner names the partition in a violation
     */
    public void onStep(Object owner, PartitionState live) {
        if (--stepsLeft > 0 || live.hasLeftovers()) {
            return;
        }
        StateMeaning expected = new StateMeaning(live);
        stepsLeft = chance.between(1, LONGEST_PAUSE_STEPS + expected.size() / VALUES_PER_STEP);
        totals.count("round trips");
        MemoryCheckpoint first = new MemoryCheckpoint(
                live.checkpoint(chance.oneIn(2)), GENERATION, live.laneMemory().reader());
        pages = first;
        LaneMemory memory =
                new LaneMemory(0, live.laneMemory().entriesPerChunk(), live.tuning(), entry -> pages.read(entry));
        PartitionState copy = first.restore(UNCOUNTED, UNCOUNTED, memory);
        judge(owner, "a checkpoint", expected, copy);

        StateSnapshot snapshot = copy.checkpoint(chance.oneIn(2));
        MemoryCheckpoint second = new MemoryCheckpoint(snapshot, GENERATION + 1, first);
        pages = second;
        copy.onCheckpointed(snapshot);
        if (second.pageCount() > 0) {
            totals.count("round trips with pages");
            judge(owner, "paging", expected, copy);
        }
    }

    private void judge(Object owner, String trip, StateMeaning expected, PartitionState copy) {
        Optional<String> needs = expected.differenceFromNeedsOf(copy);
        expected.differenceFrom(new StateMeaning(copy))
                .or(() -> needs)
                .ifPresent(difference -> world.violated(owner + " is not the same after " + trip + ": " + difference));
    }
}
