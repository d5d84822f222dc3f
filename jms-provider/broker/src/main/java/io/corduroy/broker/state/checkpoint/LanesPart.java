package io.corduroy.broker.state.checkpoint;

import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState.Sink;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The lanes of a snapshot. */
public record LanesPart(List<LaneWriter.FrozenLane> whole, List<LaneWriter.PagedLane> paged, int version, Tuning tuning)
        implements SnapshotPart {
    @Override
    public void writeTo(Sink sink, Set<Long> emptied) throws IOException {
        LaneWriter writer = new LaneWriter(sink, version, tuning);
        for (LaneWriter.FrozenLane lane : whole) {
            writer.write(lane);
        }
        for (LaneWriter.PagedLane lane : paged) {
            writer.write(lane, emptied);
        }
        writer.end();
    }

    @Override
    public void countKept(Map<Long, Long> bytesByGeneration) {
        paged.forEach(lane -> lane.image().countKept(bytesByGeneration));
    }

    @Override
    public long freshBytes() {
        return paged.stream().mapToLong(lane -> lane.image().freshBytes()).sum();
    }

    @Override
    public void settle() {
        paged.forEach(lane -> lane.image().settle());
    }
}
