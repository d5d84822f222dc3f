package io.corduroy.broker;

import io.corduroy.broker.port.ReplicaView;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Adapts the shell's {@link Replication} for the components of a partition. */
record ReplicationAdapter(Replication replication) implements ReplicaView {

    @Override
    public long commitPosition() {
        return replication.commitPosition();
    }

    @Override
    public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
        return replication.history(appliedPosition, firstPosition);
    }

    @Override
    public int level() {
        return replication.level();
    }
}
