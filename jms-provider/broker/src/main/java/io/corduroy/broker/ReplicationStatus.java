package io.corduroy.broker;

import io.corduroy.broker.port.ReplicaView;

/** The replication state that a partition needs. */
public interface ReplicationStatus extends ReplicaView {

    /**
     * Whether messages may be dispatched now: another replica may have become leader while this process was paused.
     * Checked on every turn.
     */
    boolean mayDispatch();
}
