package io.corduroy.replication;

/**
 * The roles of a {@link Replica} and the legal transitions between them.
 *
 * <pre>
 * from           to             when
 * FOLLOWER       PRE_CANDIDATE  it is nominated, or the leader transfers leadership to it
 * PRE_CANDIDATE  PRE_CANDIDATE  it is nominated again
 * PRE_CANDIDATE  CANDIDATE      a quorum grants the pre-vote
 * PRE_CANDIDATE  FOLLOWER       it learns of a leader, a higher epoch or a later nominee, or yields to a rival
 * CANDIDATE      PRE_CANDIDATE  it is nominated for a higher epoch
 * CANDIDATE      LEADER         a quorum has voted for it and its own vote is fsynced
 * CANDIDATE      FOLLOWER       as for PRE_CANDIDATE
 * LEADER         FOLLOWER       it learns of a higher epoch, loses its quorum or its vote, or transfers leadership
 * </pre>
 */
enum Role {
    /** Accepts batches from the leader, if it knows one. */
    FOLLOWER,
    /** Asks whether it would be elected. It has not raised its epoch and still acknowledges what it has received. */
    PRE_CANDIDATE,
    /** Has voted for itself and requests votes. */
    CANDIDATE,
    /** Replicates its log; it serves clients while it holds a lease. */
    LEADER;

    boolean mayBecome(Role next) {
        return switch (next) {
            case FOLLOWER -> this != FOLLOWER;
            case PRE_CANDIDATE -> this != LEADER;
            case CANDIDATE -> this == PRE_CANDIDATE;
            case LEADER -> this == CANDIDATE;
        };
    }
}
