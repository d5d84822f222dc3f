package io.corduroy.replication;

/**
 * The safety rules of replication, one method each. The simulation fails when a test disables any one of them. Section
 * numbers refer to Ongaro's dissertation, and {@code decisions/} gives the reasons.
 */
class SafetyRules {

    /** A replica votes for at most one candidate per epoch (section 3.4). */
    boolean mayVote(StoredVote given, long epoch, long to) {
        return epoch > given.epoch() || (epoch == given.epoch() && to == given.to());
    }

    /** A voter with a new disk does not count: it has lost its vote record and the batches it acknowledged. */
    boolean isVoter(Membership membership, int node, long disk) {
        return membership.isVoter(node, disk);
    }

    /** A vote granted to a node's old disk must not elect its new disk in the same epoch. */
    boolean isForCandidate(long disk, long votedTo) {
        return disk == votedTo;
    }

    /** The first election needs every vote. No disk IDs are recorded yet, so a lost disk would go unnoticed. */
    int votesToLead(Membership membership) {
        return membership.isFounded()
                ? membership.majority()
                : membership.voters().size();
    }

    /**
     * The first leader must be an initial voter. An empty newcomer and a voter that lost its disk could otherwise
     * initialize the partition again.
     */
    boolean mayFound(Membership known, int candidate) {
        return known.isFounded() || known.isVoter(candidate);
    }

    /** A vote is durable before it is sent (Fig. 3.1, "persistent state"). */
    boolean isSaved(StoredVote given, StoredVote saved) {
        return given.equals(saved);
    }

    /** A candidate's log must be at least as up to date as the voter's (section 3.6.1). */
    boolean isUpToDate(long lastEpoch, long endPosition, long ownLastEpoch, long ownEndPosition) {
        return lastEpoch > ownLastEpoch || (lastEpoch == ownLastEpoch && endPosition >= ownEndPosition);
    }

    /** A leader of a lower epoch is rejected (section 3.3). */
    boolean mayFollow(long epoch, long votedEpoch) {
        return epoch >= votedEpoch;
    }

    /** Logs that have the same epoch at a position are equal up to it (section 3.5). */
    boolean isEqualUpTo(long ownEpochThere, long leadersEpochThere) {
        return ownEpochThere == leadersEpochThere;
    }

    /** A batch that is already present stays, so that a late request does not truncate later ones (section 3.5). */
    boolean isHeld(long ownEpochAtItsEnd, long batchEpoch) {
        return ownEpochAtItsEnd == batchEpoch;
    }

    /** A follower acknowledges only what is both proven equal to the leader's log and durable. */
    long matchPosition(long provenPosition, long durablePosition) {
        return Math.min(provenPosition, durablePosition);
    }

    /** The leader counts only its durable position; it may write later than its followers (section 10.2.1). */
    long leadersMatchPosition(long durablePosition, long endPosition) {
        return durablePosition;
    }

    /** Batches of earlier epochs commit only together with one of the current epoch (section 3.6.2, Fig. 3.7). */
    boolean mayCommit(long position, long epochStart) {
        return position > epochStart;
    }

    /** A follower's commit position stays within the part of its log that matches the leader's. */
    long followersCommitPosition(long leadersCommitPosition, long provenPosition) {
        return Math.min(leadersCommitPosition, provenPosition);
    }

    /** A voter grants no vote while the leader it last heard from may hold a lease (section 6.4.1). */
    boolean isBound(long sinceHeardNs, long boundNs) {
        return sinceHeardNs < boundNs;
    }

    /** A leader serves only during its lease, counted from sending what a quorum responded to (section 6.4.1). */
    boolean hasLease(long sinceSentNs, long leaseNs) {
        return sinceSentNs < leaseNs;
    }

    /**
     * One voter changes at a time (section 4.1), and only after a batch of the current epoch is committed (Ongaro's
     * correction of 2015).
     */
    boolean mayChange(Membership from, Membership to, boolean epochCommitted, boolean formerCommitted) {
        return from.isOneStepFrom(to) && epochCommitted && formerCommitted;
    }
}
