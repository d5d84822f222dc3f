package io.corduroy.simulation.cluster;

import io.corduroy.broker.ReplicationStatus;
import io.corduroy.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Holds a partition at the cluster level that the run allows. */
record LevelLimit(ReplicationStatus replica, World world) implements ReplicationStatus {
    @Override
    public int level() {
        return Math.min(replica.level(), world.clusterLevel());
    }

    @Override
    public long commitPosition() {
        return replica.commitPosition();
    }

    @Override
    public boolean mayDispatch() {
        return replica.mayDispatch();
    }

    @Override
    public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
        return replica.history(appliedPosition, firstPosition);
    }

    @Override
    public long roomEndPosition() {
        return replica.roomEndPosition();
    }
}
