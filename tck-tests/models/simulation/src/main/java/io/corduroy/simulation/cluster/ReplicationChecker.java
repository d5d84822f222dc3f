package io.corduroy.simulation.cluster;

import io.corduroy.log.CorruptLogException;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.replication.Membership;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.simulation.cluster.WatchedReplica.Opening;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.meaning.RoundTrips;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the replication invariants on all nodes after every event, even those that no application would notice. */
final class ReplicationChecker {

    /** States are compared at one in this many positions. */
    private static final int COMPARED = 16;

    private final World world;
    private final Totals totals;
    private final SimulatedCluster cluster;
    private final RoundTrips roundTrips;
    private final Map<PartitionEpoch, MachineProcess> leaders = new HashMap<>();
    private final Map<Integer, Committed> committed = new HashMap<>();
    private final Map<Copy, Long> fsynced = new HashMap<>();
    /** The metadata images, by position in partition 0. */
    private final Map<Long, ClusterImage> images = new HashMap<>();

    private ClusterImage newestImage = ClusterImage.EMPTY;

    /** False in a run that makes the replicas differ on purpose, and compares them only at its end. */
    boolean comparesStates = true;

    private record PartitionEpoch(int partition, long epoch) {}

    private record Copy(int node, int partition) {}

    /** What any node has reported as committed in one partition. */
    private static final class Committed {
        /** By start position. */
        final Map<Long, ByteBuffer> batches = new HashMap<>();
        /** State hashes, by applied position. */
        final Map<Long, Long> hashes = new HashMap<>();

        long endPosition;

        /** The latest membership in these batches. */
        @Nullable
        Membership membership;
    }

    ReplicationChecker(World world, Totals totals, SimulatedCluster cluster) {
        this.world = world;
        this.totals = totals;
        this.cluster = cluster;
        roundTrips = new RoundTrips(world, totals);
    }

    private Committed committed(int partition) {
        return committed.computeIfAbsent(partition, number -> new Committed());
    }

    // Messages and metadata

    /** Checks that only one process sends batches in an epoch. A restarted node counts as another process. */
    void onSaid(MachineProcess by, int partition, PeerMessage message) {
        if (message instanceof AppendRequest request) {
            MachineProcess leader = leaders.putIfAbsent(new PartitionEpoch(partition, request.epoch()), by);
            if (leader != null && leader != by) {
                world.violated("two leaders in epoch " + request.epoch() + " of partition " + partition + ": "
                        + leader.inItsLife() + " and " + by.inItsLife());
            }
        }
    }

    /** Checks that all images at one position are equal. */
    void onImage(MachineProcess process, ClusterImage image) {
        ClusterImage known = images.putIfAbsent(image.position(), image);
        if (known != null && !known.equals(image)) {
            world.violated(process + " believes at position " + image.position() + " of partition 0 " + image
                    + ", another node believed " + known);
        }
        if (image.position() > newestImage.position()) {
            newestImage = image;
        }
    }

    /** The newest metadata on any node. */
    ClusterImage newestImage() {
        return newestImage;
    }

    /** Forgets a lost disk's fsynced positions. */
    void onDiskLost(int node) {
        fsynced.keySet().removeIf(copy -> copy.node == node);
    }

    // Replica state

    void look(WatchedReplica partition) {
        Opening opening = partition.opening();
        if (opening == null) {
            return;
        }
        long fsyncedPosition = opening.log.fsyncedPosition();
        if (fsyncedPosition != opening.fsyncedPosition) {
            opening.fsyncedPosition = fsyncedPosition;
            fsynced.put(new Copy(partition.process.machine.number, partition.number), fsyncedPosition);
        }
        long commit = opening.replica.commitPosition();
        if (commit == 0) {
            return; // the replica is not open
        }
        partition.look();
        long applied = opening.log.appliedPosition();
        if (commit != opening.commitPosition || applied != opening.appliedPosition) {
            judge(partition, opening, commit, applied);
            partition.lookForCompaction();
        }
    }

    private void judge(WatchedReplica partition, Opening opening, long commit, long applied) {
        if (commit < opening.commitPosition) {
            world.violated(partition + ": committed was " + opening.commitPosition + ", and now is " + commit);
        }
        if (applied > commit) {
            world.violated(partition + " has applied up to " + applied + ", and only " + commit + " is committed");
        }
        long aheadBytes = applied - opening.log.writtenPosition();
        if (aheadBytes > opening.log.config().tailCacheBytes()) {
            world.violated(partition + " has applied " + aheadBytes + " bytes more than it has written");
        } else if (aheadBytes > 0) {
            totals.count("commits ahead of the leader's disk");
        }
        opening.commitPosition = commit;
        opening.appliedPosition = applied;
        if (opening.replica.mayDispatch()) {
            judgeServing(partition, commit);
        }
        compareCommitted(partition, opening);
        boolean isDue = Long.hashCode(applied * 0x9E3779B97F4A7C15L) % COMPARED == 0;
        if (isDue && comparesStates && applied != opening.hashedPosition) {
            opening.hashedPosition = applied;
            compareState(partition, opening);
            auditDisk(partition);
        }
        unlessDamaged(partition, () -> roundTrips.onStep(partition, opening.engine.state()));
    }

    private void judgeServing(WatchedReplica partition, long commit) {
        long end = committed(partition.number).endPosition;
        if (commit < end) {
            world.violated(partition + " serves with " + commit + " of " + end + " that were committed");
        }
        for (Machine machine : cluster.machines()) {
            WatchedReplica other = machine.partition(partition.number);
            Opening opening = other == null || other == partition ? null : other.opening();
            if (opening != null && opening.replica.mayDispatch()) {
                world.violated(partition + " serves, and so does node " + machine.number);
            }
        }
    }

    /** Checks that a partition that dispatches a message holds the lease. */
    void onDeliver(WatchedReplica partition, Opening opening) {
        if (!opening.replica.mayDispatch()) {
            world.violated(partition + " hands out messages without a lease");
        }
        judgeServing(partition, opening.replica.commitPosition());
        totals.count("hand-outs");
    }

    // Committed data

    /** Checks that committed batches are equal on all nodes, and fsynced on a majority when first committed. */
    private void compareCommitted(WatchedReplica partition, Opening opening) {
        Committed known = committed(partition.number);
        long before = known.endPosition;
        // A leader may write later than its quorum, and must be checked before the followers learn of the commit.
        long end = Math.min(opening.commitPosition, opening.log.sealedPosition());
        while (opening.judgedPosition < end) {
            RecordBatch batch = batch(opening.log, opening.judgedPosition);
            if (batch == null) {
                return;
            }
            ByteBuffer other = known.batches.putIfAbsent(batch.position(), batch.bytes());
            if (other == null) {
                onCommitted(partition, known, batch);
            } else if (!other.equals(batch.bytes())) {
                world.violated(partition + " has " + batch + " as committed, another node had one of "
                        + other.remaining() + " bytes, or with others");
            }
            opening.judgedPosition = batch.endPosition();
        }
        if (known.endPosition > before) {
            requireMajority(partition, known, voting(known, logOfLeader(partition, opening)));
        }
    }

    private void onCommitted(WatchedReplica partition, Committed known, RecordBatch batch) {
        totals.count("committed batches");
        if (batch.position() != known.endPosition) {
            world.violated(partition + " has " + batch + " as committed, others end at " + known.endPosition);
        }
        known.endPosition = batch.endPosition();
        membership(batch).ifPresent(next -> {
            if (known.membership != null && !known.membership.voters().equals(next.voters())) {
                totals.count("votes that came or went");
            }
            known.membership = next;
        });
    }

    /** The membership by which a leader counts a quorum: the newest in its log, committed or not. */
    private static @Nullable Membership voting(Committed known, PartitionLog ofLeader) {
        Membership voting = known.membership;
        RecordBatch next = ofLeader.reader().cached(known.endPosition);
        while (next != null) {
            voting = membership(next).orElse(voting);
            next = ofLeader.reader().cached(next.endPosition());
        }
        return voting;
    }

    /** Usually the checked replica's own log. A follower is checked first only if the leader's disk is unreadable. */
    private PartitionLog logOfLeader(WatchedReplica partition, Opening opening) {
        for (Machine machine : cluster.machines()) {
            WatchedReplica other = machine.partition(partition.number);
            Opening leading = other == null ? null : other.opening();
            if (leading != null && leading.engine.isLeading() && leading.log.epoch() >= opening.log.epoch()) {
                return leading.log;
            }
        }
        return opening.log;
    }

    private void requireMajority(WatchedReplica partition, Committed known, @Nullable Membership voting) {
        if (voting == null || replicas(voting, partition.number, known.endPosition) < voting.majority()) {
            world.violated(partition + " has as committed what no majority has on its disks, up to " + known.endPosition
                    + ": " + voting + ", forced " + fsynced);
        }
    }

    private static Optional<Membership> membership(RecordBatch batch) {
        return batch.recordCount() == 1 ? Membership.decode(batch.record(0)) : Optional.empty();
    }

    /** The number of voters that have fsynced a partition up to a position. */
    private int replicas(Membership voting, int partition, long endPosition) {
        List<Integer> voters = voting.voters();
        int replicas = 0;
        for (int i = 0; i < voters.size(); i++) {
            boolean votes = voting.disks().isEmpty() || voting.disks().get(i) != 0;
            boolean has = fsynced.getOrDefault(new Copy(voters.get(i), partition), 0L) >= endPosition;
            replicas += votes && has ? 1 : 0;
        }
        return replicas;
    }

    private static @Nullable RecordBatch batch(PartitionLog log, long position) {
        RecordBatch cached = log.reader().cached(position);
        if (cached != null) {
            return cached;
        }
        ReadTask task = log.reader().read(position, 1);
        try {
            return task.run().batches().get(0);
        } catch (IOException e) {
            return null; // disk fault; retried later
        } finally {
            log.reader().onReadFailed(task); // leaves the log's cache unchanged
        }
    }

    /** Checks that a replica's files still hold the committed batches that it has fsynced, also after a crash. */
    void auditDisk(WatchedReplica partition) {
        Opening opening = partition.opening();
        if (opening != null && opening.isAtWork()) {
            totals.count("disks audited");
            DiskAudit.loss(partition, opening, committed(partition.number).batches::get)
                    .ifPresent(batch -> world.violated(partition + " has fsynced " + batch + ", and lost it"));
        }
    }

    /** The highest commit position of a partition on any node. */
    long committedEnd(int partition) {
        return committed(partition).endPosition;
    }

    // States

    /** Checks that replicas at the same applied position have the same state, whatever their role or checkpoint. */
    void compareState(WatchedReplica partition, Opening opening) {
        unlessDamaged(partition, () -> compareHash(partition, opening));
    }

    /** A check may meet the injected damage before the node does; {@link BitRot} checks the repair. */
    private static void unlessDamaged(WatchedReplica partition, Runnable check) {
        try {
            check.run();
        } catch (UncheckedIOException e) {
            if (!(e.getCause() instanceof CorruptLogException damage
                    && partition.process.machine.flippedFiles.contains(
                            "/partition-" + partition.number + "/" + damage.file()))) {
                throw e;
            }
        }
    }

    private void compareHash(WatchedReplica partition, Opening opening) {
        long position = opening.log.appliedPosition();
        long found = opening.engine.state().stateHash();
        Long known = committed(partition.number).hashes.putIfAbsent(position, found);
        if (known != null) {
            totals.count("states compared");
            if (known != found) {
                world.violated(partition + " has a state of hash " + Long.toHexString(found) + " at " + position
                        + ", another node had " + Long.toHexString(known));
            }
        }
    }
}
