package io.corduroy.broker.port;

import io.corduroy.broker.record.ClusterLevel;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What the parts of a partition read from its replica. {@code ReplicationStatus} documents the other methods. */
public interface ReplicaView {

    long commitPosition();

    Optional<ByteBuffer> history(long appliedPosition, long firstPosition);

    /** The highest cluster level that every node can read. Read on every turn; a lower value than before has no effect. */
    default int level() {
        return ClusterLevel.L8;
    }

    /** How far the log can grow if no quorum is without a full follower; otherwise {@link Long#MAX_VALUE}. */
    default long roomEndPosition() {
        return Long.MAX_VALUE;
    }

    /** Whether the log has no other replica that could lead. */
    default boolean isStandalone() {
        return false;
    }
}
