package io.corduroy.simulation.mirror;

import io.corduroy.log.PartitionLog;
import io.corduroy.log.RangeRead;
import io.corduroy.log.SegmentInfo;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.node.StateComparison;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Compares a mirror that has caught up with its source. */
final class MirrorComparison {

    private MirrorComparison() {}

    /** Requires the same bytes in every segment that both have, and the same state. */
    static void require(Environment environment, SimulatedDisk mirror, List<PartitionFinalCheck> leaders) {
        World world = environment.world();
        for (int number = 1; number <= leaders.size(); number++) {
            PartitionFinalCheck leader = leaders.get(number - 1);
            try {
                Storage copy = mirror.copy(1).storage();
                PartitionLog log = PartitionLog.open(
                                copy.directory("partition-" + number),
                                environment.settings().log())
                        .log();
                for (SegmentInfo own : log.segments()) {
                    if (has(leader.log(), own) && !bytes(log, own).equals(bytes(leader.log(), own))) {
                        world.violated("partition " + number + " of the mirror has other bytes in " + own);
                    }
                }
                if (StateComparison.replayed(number, copy, environment.settings(), world.nowMs())
                        != leader.state().stateHash()) {
                    world.violated("partition " + number + " of the mirror has another state than its source");
                }
                environment.totals().count("mirrored logs compared");
            } catch (IOException e) {
                world.violated("partition " + number + " of the mirror cannot be compared: " + e);
            }
        }
    }

    private static boolean has(PartitionLog log, SegmentInfo range) {
        long covered = 0;
        for (SegmentInfo segment : log.segments()) {
            long end = Math.min(segment.endPosition(), range.endPosition());
            covered += Math.max(0, end - Math.max(segment.basePosition(), range.basePosition()));
        }
        return covered == range.endPosition() - range.basePosition();
    }

    private static ByteBuffer bytes(PartitionLog log, SegmentInfo range) throws IOException {
        RangeRead read =
                log.reader().readRange(range.basePosition(), (int) (range.endPosition() - range.basePosition()));
        try {
            return read.run();
        } finally {
            log.reader().onRangeRead(read);
        }
    }
}
