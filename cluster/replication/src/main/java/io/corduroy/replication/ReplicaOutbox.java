package io.corduroy.replication;

import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import java.util.List;
import java.util.Optional;

/**
 * The effects that a replica requests from its shell. They are asynchronous: no callback runs before the replica's
 * method has returned.
 */
public interface ReplicaOutbox {

    /** Sends a message to the replica on another node; it may be lost. */
    void send(int node, PeerMessage message);

    /** Replaces and fsyncs the vote record, then calls {@link Replica#onSaved}. Saves complete in order. */
    void save(StoredVote vote);

    /** Runs a read for a lagging follower, completes it in the log, then calls {@link Replica#onRead}. */
    void read(ReadTask task);

    /** Work that blocks on the disk. */
    interface DiskWork {
        /** Does the work and returns a continuation for the replica's thread. */
        Runnable run();
    }

    /**
     * Runs the work on a disk thread, then its continuation on the replica's thread unless the replica was closed.
     * Tasks may complete in any order.
     */
    void run(DiskWork work);

    /**
     * Replaces the log with a received copy: closes the log, {@linkplain ReceivedCopy#install installs} the copy,
     * reopens it and creates a new replica. This replica receives no further calls.
     */
    void replace(ReceivedCopy copy);

    /** Reports that the nominated epoch is already taken. The next nomination must exceed {@code votedEpoch}. */
    void onOutdated(long votedEpoch);

    /** Suggests another nominee, because that voter's log is ahead or this replica cannot vote with its disk. */
    void onBetter(int node);

    /** Whether the leader has appended requests that it has not applied and responded to. */
    default boolean owesResponses() {
        return false;
    }

    /** The nodes that have or are to get a replica, as recorded outside this log; absent until that is known. */
    default Optional<List<Integer>> assignedReplicas() {
        return Optional.of(List.of());
    }

    /** Whether a checkpoint may hold a repair that a replay of the whole log would undo. An empty follower then gets a full copy. */
    default boolean repairsState() {
        return false;
    }

    /** The replica's partition, for log lines; -1 if it is unknown. */
    default int partitionNumber() {
        return -1;
    }
}
