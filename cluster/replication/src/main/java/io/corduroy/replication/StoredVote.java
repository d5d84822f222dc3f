package io.corduroy.replication;

/**
 * A replica's durable vote record (Raft's <em>currentTerm</em> and <em>votedFor</em>). The replica follows no leader of
 * a lower epoch and votes for no other candidate in this one. Replicas are identified by disk ID, so a node that
 * returns with an empty disk is a different replica.
 *
 * @param disk this replica's disk ID, a random number generated when its directory is created
 * @param epoch 0 before the first epoch
 * @param to disk ID of the candidate voted for; 0 if the replica learned of the epoch without voting
 */
public record StoredVote(long disk, long epoch, long to) {

    /** The vote record of a replica with an empty disk. */
    public static StoredVote first(long disk) {
        return new StoredVote(disk, 0, 0);
    }

    StoredVote next(long nextEpoch, long nextTo) {
        return new StoredVote(disk, nextEpoch, nextTo);
    }
}
