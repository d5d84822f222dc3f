package io.corduroy.broker;

import io.corduroy.broker.port.ReplicaView;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The replication state that a partition needs. */
public interface ReplicationStatus extends ReplicaView {

    /** The commit position. Only records below it are applied, confirmed and delivered. */
    @Override
    long commitPosition();

    /**
     * Whether messages may be dispatched now: another replica may have become leader while this process was paused.
     * Checked on every turn.
     */
    boolean mayDispatch();

    /**
     * The replica's data for a checkpoint. Its first byte is 0, which distinguishes it from the partition's state.
     *
     * @param appliedPosition everything below is covered by the checkpoint
     * @param firstPosition everything below is deleted
     */
    @Override
    Optional<ByteBuffer> history(long appliedPosition, long firstPosition);
}
