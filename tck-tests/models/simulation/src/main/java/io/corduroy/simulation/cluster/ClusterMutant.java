package io.corduroy.simulation.cluster;

import io.corduroy.broker.ReplicationStatus;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.PeerMessage;

/**
 * A deliberate bug in all nodes, between engine, replica and disk, which the checks must detect. The default methods
 * change nothing.
 */
public interface ClusterMutant {

    /** Breaks nothing. */
    ClusterMutant NONE = new ClusterMutant() {};

    /** The disk that a starting process gets. */
    default Storage storage(Storage right) {
        return right;
    }

    /** The engine's view of replication. */
    default ReplicationStatus replication(ReplicationStatus right, PartitionLog log) {
        return right;
    }

    /**
     * A message from one replica to another.
     *
     * @param log the sender's log
     */
    default PeerMessage said(PeerMessage right, PartitionLog log) {
        return right;
    }

    /** Whether nodes notice an impaired disk, without which they hand nothing over. */
    default boolean watchesDisks() {
        return true;
    }

    /** Whether nodes know the state of their links, without which they believe every view. */
    default boolean watchesLinks() {
        return true;
    }

    /** Whether a former leader redirects its clients. */
    default boolean sendsClientsAway() {
        return true;
    }
}
