package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.replication.Membership;
import io.corduroy.replication.Replica;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What the cluster metadata asks of one replica: where the replicas belong, and which should lead. Owned by the partition's loop unless noted. */
final class ReplicaAssignment {
    /** After a failed read, this replica does not stand for election for this long. */
    private static final long STAND_BACK_NS = TimeUnit.SECONDS.toNanos(2);

    private final int node;
    private volatile Partition known;
    /** Whether {@link #known} is committed metadata, rather than what was found on the disk. */
    private boolean isMetadataCommitted;

    /** Whether {@link #known} is newer than this process, rather than history that a new disk replays. */
    private boolean isMetadataCurrent;

    private long nominatedEpoch;
    private int nominee = ClusterImage.NOBODY;
    private long standBackUntilNs;

    ReplicaAssignment(int node, Partition found, long nowNs) {
        this.node = node;
        known = found;
        standBackUntilNs = nowNs;
    }

    /** Applies committed metadata; returns whether it has a new nomination. */
    boolean onImage(Partition newer, boolean isCurrent) {
        known = newer;
        isMetadataCurrent = isCurrent;
        isMetadataCommitted = true;
        if (newer.nominee() < 0 || newer.nominatedEpoch() <= nominatedEpoch) {
            return false;
        }
        nominatedEpoch = newer.nominatedEpoch();
        nominee = newer.nominee();
        return true;
    }

    /**
     * Takes a vote request as news of a nomination, since only nominees stand; returns whether it is news. A leader cannot
     * read it in the metadata if its disk hangs or it is cut off from the controller.
     */
    boolean onCandidate(int candidate, long epoch, Replica leader) {
        if (epoch <= Math.max(nominatedEpoch, leader.epoch())
                || !leader.membership().isVoter(candidate)) {
            return false;
        }
        nominatedEpoch = epoch;
        nominee = candidate;
        return true;
    }

    boolean hasNominee() {
        return nominee >= 0;
    }

    int nominee() {
        return nominee;
    }

    /** Whether another node is nominated to succeed this leader. */
    boolean hasSuccessorOf(Replica leader) {
        return nominee != node && nominatedEpoch > leader.epoch();
    }

    /** Passes the nomination to the replica, unless it names this node and the replica must not stand. */
    void nominate(Replica mine, boolean rebuilding, long nowNs) {
        // An empty replica asks only the initial voters, and must not recreate a partition that other nodes hold.
        boolean existsElsewhere =
                rebuilding || !isMetadataCurrent || !known.founders().containsAll(voters());
        boolean mayStand = (mine.isInitialized() || !existsElsewhere) && nowNs - standBackUntilNs >= 0;
        if (nominee != node || mayStand) {
            mine.onNominated(nominatedEpoch, nominee, nowNs);
        }
    }

    void standBack(long nowNs) {
        standBackUntilNs = nowNs + STAND_BACK_NS;
    }

    /** On the leader, moves the membership towards the assigned replicas. */
    void reassign(Replica mine, long nowNs) {
        if (isMetadataCommitted && mine.isLeading()) {
            List<Integer> replicas = known.replicas();
            mine.moveTowards(new Membership(replicas, List.of()), replicas.get(0), nowNs);
        }
    }

    /** Whether the metadata says that this replica is no longer needed, and its log has no newer membership. */
    boolean hasMovedAway(Replica mine) {
        return isMetadataCommitted
                && !mine.isLeading()
                && !known.replicas().contains(node)
                && known.copies().position() > 0
                && !known.copies().include(node)
                && (mine.isMembershipOutdatedBy(known.copies().position())
                        || !mine.membership().isVoter(node));
    }

    /** The assigned replicas and the current voters; empty until the metadata is known to be committed. */
    Optional<List<Integer>> replicas() {
        return isMetadataCommitted
                ? Optional.of(Stream.concat(known.replicas().stream(), voters().stream())
                        .toList())
                : Optional.empty();
    }

    List<Integer> voters() {
        return known.copies().voters();
    }

    /** The damage behind a failure, if there is another replica to repair it from. Any thread. */
    Optional<DamageLocation> repairable(Throwable failure) {
        return known.candidates().equals(List.of(node)) ? Optional.empty() : DamageLocation.of(failure);
    }
}
