package io.corduroy.broker;

import io.corduroy.broker.record.ClusterLevel;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What a partition has to know of its log's other replicas. */
public interface Replication {

    /** Up to where the log is committed: only what lies below is applied, confirmed and delivered. */
    long commitPosition();

    /**
     * Whether messages may be handed out at this moment: another replica may lead already, and a process that was stopped for a while would not know. Asked again with each turn.
     */
    boolean mayHandOut();

    /**
     * What a checkpoint keeps for the replica, beside the partition's state; its first byte is 0, which begins nothing else there.
     *
     * @param appliedPosition everything below is covered by the checkpoint
     * @param firstPosition what lies below is deleted
     */
    Optional<ByteBuffer> history(long appliedPosition, long firstPosition);

    /** The highest cluster level that every node can read. Read on every turn; a lower value than before has no effect. */
    default int level() {
        return ClusterLevel.L1;
    }
}
