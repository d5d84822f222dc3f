package io.corduroy.simulation.node;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.World;
import java.util.HashMap;
import java.util.Map;

/** Aims faults at a partition's compaction passes, which are too short to be hit by chance. */
public final class PassFaults {

    private static final int ONE_IN = 3;

    private record Progress(long removed, long stableOffset) {}

    private final World world;
    private final Totals totals;
    private final Map<Integer, Progress> streams = new HashMap<>();

    public PassFaults(World world, Totals totals) {
        this.world = world;
        this.totals = totals;
    }

    /** Call it after records were applied. */
    public void look(PartitionState state) {
        state.retention().destinations().forEach(each -> {
            if (each.settings().compacts()) {
                look(each);
            }
        });
    }

    /** An abort removes records too, but it moves the stable offset. */
    private void look(Destination stream) {
        Progress now = new Progress(stream.endOffset() - stream.retainedCount(), stream.stableOffset());
        Progress before = streams.put(stream.id(), now);
        if (before != null
                && now.removed > before.removed
                && now.stableOffset == before.stableOffset
                && world.nowUs() % ONE_IN == 0) {
            totals.count("faults aimed at compaction");
            world.after(0, world::inviteFault);
        }
    }
}
