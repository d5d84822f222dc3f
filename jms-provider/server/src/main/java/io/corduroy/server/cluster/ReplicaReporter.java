package io.corduroy.server.cluster;

import io.corduroy.metadata.ActualReplicas;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.Replica;
import io.corduroy.server.partition.PartitionRunner.PartitionIdentity;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps what this node reports to the controller about one replica. Owned by the partition's loop unless noted. */
final class ReplicaReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReporter.class);

    private final int number;
    private final Runnable whenChanged;
    /** Present while this node leads and accepts clients. */
    private Optional<PartitionIdentity> identity = Optional.empty();

    private ActualReplicas copies = ActualReplicas.UNKNOWN;
    private long outdatedEpoch;
    private int better = ClusterImage.NOBODY;
    private volatile OfReplica report;

    ReplicaReporter(int number, Runnable whenChanged) {
        this.number = number;
        this.whenChanged = whenChanged;
        report = withoutLeadership(0);
    }

    boolean isServing() {
        return identity.isPresent();
    }

    void onServing(PartitionIdentity serving) {
        identity = Optional.of(serving);
    }

    void onClosed() {
        identity = Optional.empty();
        copies = ActualReplicas.UNKNOWN;
    }

    void onOutdated(long votedEpoch) {
        outdatedEpoch = votedEpoch;
    }

    void onNomination() {
        better = ClusterImage.NOBODY;
    }

    void onBetter(int node) {
        if (better == ClusterImage.NOBODY) { // several replicas may be ahead, and each says so on every request
            LOG.info("partition {}: node {} is a better candidate for leader", number, node);
            better = node;
        }
    }

    /** On the leader, reports the committed membership; it is unknown while a change is uncommitted. */
    void updateMembership(Replica mine, long nowNs) {
        ActualReplicas now = mine.membershipPosition() <= mine.commitPosition()
                ? ActualReplicas.of(
                        mine.membership(), mine.membershipPosition(), mine.learntPercent(), mine.behind(nowNs))
                : ActualReplicas.UNKNOWN;
        if (!now.equals(copies)) {
            copies = now;
            update(mine);
        }
    }

    /** Publishes a new report if anything has changed. */
    void update(Replica mine) {
        long voteEpoch = Math.max(mine.epoch(), outdatedEpoch);
        OfReplica before = report;
        if (before.votedEpoch() != voteEpoch
                || before.better() != better
                || !before.copies().equals(copies)
                || (before.leadingEpoch() > 0) != identity.isPresent()) {
            report = new OfReplica(
                    number,
                    voteEpoch,
                    identity.map(PartitionIdentity::epoch).orElse(0L),
                    identity.map(PartitionIdentity::logId).orElse(0L),
                    better,
                    copies);
            whenChanged.run();
        }
    }

    /** Any thread. */
    OfReplica report(boolean failed) {
        return failed ? withoutLeadership(report.votedEpoch()) : report;
    }

    private OfReplica withoutLeadership(long votedEpoch) {
        return new OfReplica(number, votedEpoch, 0, 0, ClusterImage.NOBODY, ActualReplicas.UNKNOWN);
    }
}
