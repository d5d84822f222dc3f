package io.corduroy.server.partition;

import io.corduroy.broker.PartitionEngine;

/** The replica beside the engine; it decides whether this partition leads. Called on the loop. */
public interface ReplicaRole {
    /** Called before the engine ends its turn, so that it can dispatch what is committed by now. */
    void onTurnEnding(PartitionEngine running);

    /** Called after the engine has ended its turn. */
    void onTurnEnd(PartitionEngine running);

    /** Called within a turn, before sealed batches go to the disk. The way to a follower's disk is longer, so it starts first. */
    default void beforeFlush() {}

    /** Called after the engine has handled a flush of the durable log. */
    void onFlushed(PartitionEngine running);

    /** Whether this node leads the partition and can accept clients. */
    boolean isServing();

    /** Whether it may dispatch: it is certain that no other node has become leader. */
    boolean mayDispatch();

    /** Offers a failure to the replica. If it returns true, it has dropped the engine and will open a new one. */
    default boolean recoversFrom(Throwable failure) {
        return false;
    }
}
