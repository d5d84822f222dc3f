package io.corduroy.replication;

import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import java.util.List;
import java.util.Optional;

/** What a replica wants done by the shell around it. Nothing here is answered at once, and nothing calls back before the replica has returned. */
public interface ReplicaOutbox {

    /** Sends a message to the replica on another node; it may be lost. */
    void send(int node, PeerMessage message);

    /**
     * Saves a promise in place of the former one and forces it, then calls {@link Replica#onSaved}. In order, one after the other.
     */
    void save(Promise promise);

    /** Runs a read of the log for a replica that is behind, tells the log, then {@link Replica#onFlushed}. */
    void read(ReadTask task);

    /** What blocks on the disk. */
    interface DiskWork {
        /** Does it, and returns what the replica does about it. */
        Runnable run();
    }

    /** Does something on a thread that may block on the disk, and what it returns on the replica's, unless the replica is gone by then. In any order. */
    void run(DiskWork work);

    /**
     * The whole log of another replica has come, and this one's is to be replaced by it: close it, {@linkplain ReceivedCopy#install install} the copy, open it and make a new replica. This one
     * is told nothing any more.
     */
    void replace(ReceivedCopy copy);

    /** This replica can not lead in the epoch it was nominated for: that, or a higher one, was promised to another. A new nomination has to go beyond. */
    void onOutdated(long promisedEpoch);

    /** This replica was nominated, and a voter's log is better, or this one has no vote with its disk: that node should be nominated instead. */
    void onBetter(int node);

    /** Whether the leader has appended requests that it has not applied and responded to. */
    default boolean owesResponses() {
        return false;
    }

    /** The nodes that have or are to get a replica, as recorded outside this log; absent until that is known. */
    default Optional<List<Integer>> assignedReplicas() {
        return Optional.of(List.of());
    }

    /** The replica's partition, for log lines; -1 if it is unknown. */
    default int partitionNumber() {
        return -1;
    }
}
