package io.corduroy.broker.port;

import io.corduroy.broker.record.ClusterLevel;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What the parts of a partition read from its replica. */
public interface ReplicaView {

    /** The commit position. Only records below it are applied, confirmed and delivered. */
    long commitPosition();

    /**
     * The replica's data for a checkpoint. Its first byte is 0, which distinguishes it from the partition's state.
     *
     * @param appliedPosition everything below is covered by the checkpoint
     * @param firstPosition everything below is deleted
     */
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
