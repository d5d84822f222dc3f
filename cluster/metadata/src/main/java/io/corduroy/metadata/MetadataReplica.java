package io.corduroy.metadata;

import io.corduroy.log.Admission;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.SegmentInfo;
import io.corduroy.metadata.MetadataRecord.LeaderZone;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.ReplicationFactor;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.replication.FollowerProgress;
import io.corduroy.replication.LogHistory;
import io.corduroy.replication.Membership;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Replica;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.ReplicaOutbox;
import io.corduroy.replication.StoredVote;
import io.corduroy.replication.StuckLeadership;
import io.corduroy.replication.Succession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Partition 0 on one node: its log, its replica, the image built from the log and, on the leader, the
 * {@link Controller}.
 *
 * <p>Confined to one thread. {@code nowNs} is a monotonic clock. {@code nowMs} counts from 1970 and is used only for
 * timestamps.
 */
public final class MetadataReplica {
    private static final int CHECKPOINTS_PER_SEGMENT = 4;

    private static final long TURN_NS = 300_000_000L;
    private static final long LOOK_NS = 25_000_000L;

    /** How long a node with an impaired disk leaves an election to the others. */
    private static final long STAND_BACK_NS = 5_000_000_000L;

    private final int node;
    private final Outbox outbox;
    private final PartitionLog log;
    private final LogHistory history;
    private final Replica replica;
    private final Succession succession;
    private final StuckLeadership stuck;
    /** Recovered batches that are not applied yet. Later batches stay in the log's cache until they are applied. */
    private final Map<Long, RecordBatch> found = new TreeMap<>();

    /** The first records of a new cluster, if this node is its first leader. */
    private final Bootstrap bootstrap;

    private final ClusterImage foundImage;

    private ClusterImage image;
    private List<Integer> view = List.of();
    private @Nullable Controller controller;
    private final List<MetadataRecord> proposals = new ArrayList<>();
    /** Whether the controller has new input. Otherwise it runs periodically, for its timeouts. */
    private boolean hasNewInput;

    private long lookedNs;
    private long announcedPosition;
    private long outdatedEpoch;
    private boolean leaving;
    private DiskCondition disk = DiskCondition.HEALTHY;
    private long leaderKnownNs;
    private boolean checkpointing;
    private boolean checkpointRequested;
    private boolean mayFound = true;

    /** The effects that the shell runs. Each completes through the method that it names. */
    public interface Outbox extends ReplicaOutbox {
        /** Runs a flush, then calls {@link MetadataReplica#onFlushed}. */
        void flush(FlushTask task);

        /** Writes a checkpoint in the background, then calls {@link MetadataReplica#onCheckpointed}. */
        void checkpoint(CheckpointTask task);

        /** Runs segment maintenance in the background, then calls {@link MetadataReplica#onMaintained}. */
        void maintain(MaintenanceTask task);

        /** Publishes a new image. */
        void onImage(ClusterImage image);
    }

    /**
     * Loads the log and starts as a follower with no known leader. Blocks on the disk.
     *
     * @param opened the recovered log
     * @param first the membership of a new log
     * @param placement the initial assignment of the other partitions, used if this node is the first leader and no node has a zone
     * @param saved the durable vote record
     */
    public MetadataReplica(
            int node,
            ReplicaConfig config,
            OpenedLog opened,
            Membership first,
            Map<Integer, List<Integer>> placement,
            StoredVote saved,
            Outbox outbox,
            long nowNs)
            throws IOException {
        this.node = node;
        this.outbox = outbox;
        log = opened.log();
        List<MetadataRecord> records = new ArrayList<>();
        history = LogHistory.read(
                opened,
                LogHistory.begin(first),
                entry -> records.add(MetadataRecord.decode(entry)),
                batch -> found.put(batch.position(), batch));
        image = ClusterImage.EMPTY.with(records, log.appliedPosition());
        bootstrap = new Bootstrap(saved.disk(), first, placement);
        List<MetadataRecord> last = new ArrayList<>();
        found.values().forEach(batch -> collect(batch, last));
        foundImage = image.with(last, log.endPosition());
        replica = new Replica(node, config, log, history, saved, outbox, nowNs);
        succession = new Succession(node, TURN_NS, nowNs);
        stuck = new StuckLeadership(nowNs);
        leaderKnownNs = nowNs;
    }

    /**
     * The image of the whole log at startup, including uncommitted records. It serves to find other nodes and to
     * inform an operator, never to decide anything.
     */
    public ClusterImage foundImage() {
        return foundImage;
    }

    /** The time of the newest batch that was found at startup and is not applied yet; 0 if there is none. */
    public long foundTimeMs() {
        return found.values().stream()
                .mapToLong(RecordBatch::baseTimestampMs)
                .max()
                .orElse(0);
    }

    /** The image of the applied records. */
    public ClusterImage image() {
        return image;
    }

    /** The leader of partition 0, or {@link ClusterImage#NOBODY} if this node knows none. */
    public int leader(long nowNs) {
        return replica.leader(nowNs);
    }

    /** Explains to an operator what partition 0 needs to elect a leader. */
    public String obstacle() {
        Membership membership = replica.membership();
        boolean hasBegun = foundImage.id() != 0 || image.id() != 0;
        if (!hasBegun) {
            return "the first start of a cluster needs all voters, nodes " + membership.voters() + ", and " + view
                    + " respond";
        }
        String count =
                membership.majority() + " of nodes " + membership.voters() + " are needed for a quorum, and " + view;
        return view.stream().filter(membership::isVoter).count() >= membership.majority()
                ? count
                        + " respond but have not elected a leader. Check their logs, their disks and the links between them"
                : count + " respond. If the other disks are permanently lost, see \"corduroy cluster recover --help\"";
    }

    /** The nodes whose zones this node, as the first leader of a new cluster, needs before it can assign the replicas. */
    public List<Integer> awaitedNodes() {
        return image.id() == 0 && replica.isLeading() ? bootstrap.awaited() : List.of();
    }

    /** Sets this node's zone. Call it before the first event. */
    public void setZone(String zone) {
        bootstrap.onZone(node, zone);
    }

    // Cluster events

    /** Sets the live nodes, in the order of their turns to lead. */
    public void onView(List<Integer> nodes, long nowMs, long nowNs) {
        view = List.copyOf(nodes);
        succession.onView(view);
        if (controller != null) {
            controller.onView(view);
            hasNewInput = true;
        }
        onTick(nowMs, nowNs);
    }

    /** Handles a node's report. Once the cluster has formed, only the controller uses it. */
    public void onReport(Report report, long nowMs, long nowNs) {
        if (image.id() == 0) {
            bootstrap.onZone(report.node(), report.zone());
        }
        if (controller != null) {
            hasNewInput |= controller.onReport(report, nowNs);
            process(nowMs, nowNs);
        }
    }

    /** Proposes a record for an administrator. Ignored unless this node is the controller. */
    public void propose(MetadataRecord record, long nowMs, long nowNs) {
        if (controller != null) {
            proposals.add(record);
            hasNewInput = true;
            process(nowMs, nowNs);
        }
    }

    /** Handles a message from another replica. */
    public void onMessage(int from, PeerMessage message, long nowMs, long nowNs) {
        replica.onMessage(from, message, nowNs);
        process(nowMs, nowNs);
    }

    /** Transfers leadership and stops nominating this node. */
    public void leave(long nowMs, long nowNs) {
        leaving = true;
        onTick(nowMs, nowNs);
    }

    /** Advances timers. Call it several times per 100 ms. */
    public void onTick(long nowMs, long nowNs) {
        if (replica.leader(nowNs) >= 0) {
            leaderKnownNs = nowNs;
        }
        if (leaving) {
            replica.resign(nowNs);
        } else if (replica.isLeading()) {
            handOverIfUnfit(nowNs);
        } else if ((mayFound || replica.isInitialized())
                && succession.isDue(replica.leader(nowNs), replica.membership(), nowNs)
                && mayStand(nowNs)) {
            replica.onNominated(Math.max(replica.epoch(), outdatedEpoch) + 1, node, nowNs);
        }
        replica.onTick(nowNs);
        stuck.check(replica, controller == null && disk.state() == DiskCondition.State.STALLED, nowNs);
        if (replica.isLeading() && image.id() != 0) { // until then the initial membership applies
            replica.moveTowards(ReplicaPlacement.ofZero(replica.membership(), image), ClusterImage.NOBODY, nowNs);
        }
        process(nowMs, nowNs);
    }

    /** A candidate that cannot store its own vote only takes those of the others away. */
    private boolean mayStand(long nowNs) {
        return replica.isVoteSaved() && (!disk.isImpaired() || nowNs - leaderKnownNs >= STAND_BACK_NS);
    }

    /** Needs no record, which this node could not apply. */
    private void handOverIfUnfit(long nowNs) {
        Controller informed = controller;
        List<Integer> voters = replica.membership().voters();
        if (informed != null && informed.isUnfit(node, voters, nowNs)) {
            replica.followers(nowNs).stream()
                    .filter(each -> each.reachable()
                            && voters.contains(each.node())
                            && !informed.isUnfit(each.node(), voters, nowNs))
                    .max(Comparator.comparingLong(FollowerProgress::matchPosition))
                    .ifPresent(successor -> replica.onNominated(replica.epoch() + 1, successor.node(), nowNs));
        }
    }

    /** Records that the next nomination must exceed this epoch. */
    public void onOutdated(long votedEpoch) {
        outdatedEpoch = votedEpoch;
    }

    // Disk events

    /** Sets the condition of this node's disk. */
    public void onDisk(DiskCondition condition) {
        disk = condition;
    }

    /** Handles a completed flush. */
    public void onFlushed(FlushTask.Result result, long nowMs, long nowNs) {
        log.onFlushed(result);
        replica.onFlushed(nowNs);
        process(nowMs, nowNs);
    }

    /** Handles a vote record that has become durable. */
    public void onSaved(StoredVote vote, long nowMs, long nowNs) {
        replica.onSaved(vote, nowNs);
        process(nowMs, nowNs);
    }

    /** Handles a read for a lagging follower, after the log has completed it. */
    public void onRead(ReadTask task, long nowMs, long nowNs) {
        replica.onRead(task, nowNs);
        process(nowMs, nowNs);
    }

    /** Handles the outcome of a checkpoint. */
    public void onCheckpointed(CheckpointTask.Result result) {
        checkpointing = false;
        log.onCheckpointed(result);
    }

    /** Handles the outcome of segment maintenance. */
    public void onMaintained(MaintenanceTask.Result result) {
        log.onMaintained(result);
    }

    /** The log, for the shell that runs its tasks. */
    public PartitionLog log() {
        return log;
    }

    /** The replica of the log, for health reports and repair. */
    public Replica replica() {
        return replica;
    }

    /** Writes a checkpoint soon, even if none is due. */
    public void requestCheckpoint() {
        checkpointRequested = true;
    }

    /** This replica replaces a damaged one: while its log is empty it must not found a new cluster. */
    public void forbidFounding() {
        mayFound = false;
    }

    // Processing after each event

    private void process(long nowMs, long nowNs) {
        apply();
        decide(nowMs, nowNs);
        FlushTask task = log.takeFsyncFlush();
        replica.onAppended(nowNs);
        if (task != null) {
            outbox.flush(task);
        }
        if (replica.isLeading() && replica.commitPosition() > announcedPosition) {
            announcedPosition = replica.commitPosition();
            replica.announce(nowNs); // nominees need not wait for the next heartbeat
        }
        maintainLog(nowNs);
    }

    private void apply() {
        List<MetadataRecord> records = new ArrayList<>();
        long end = Math.min(replica.commitPosition(), log.writtenPosition());
        while (log.appliedPosition() < end) {
            RecordBatch batch = log.reader().cached(log.appliedPosition());
            RecordBatch early = found.remove(log.appliedPosition());
            if (batch == null) { // a batch that replaced a recovered one is always cached
                batch = early;
            }
            if (batch == null) {
                throw new IllegalStateException("an unapplied batch was evicted from the cache at position "
                        + log.appliedPosition() + " of partition 0");
            }
            collect(batch, records);
            log.onApplied(batch);
        }
        if (!records.isEmpty()) {
            image = image.with(records, log.appliedPosition());
            hasNewInput = true;
            outbox.onImage(image);
        }
    }

    static void collect(RecordBatch batch, List<MetadataRecord> records) {
        for (int i = 0; i < batch.recordCount(); i++) {
            ByteBuffer record = batch.record(i);
            if (Membership.decode(record).isEmpty()) {
                records.add(MetadataRecord.decode(record));
            }
        }
    }

    /** Runs the controller, but only once the records of its previous decision are applied. */
    private void decide(long nowMs, long nowNs) {
        if (!replica.isLeading()) {
            controller = null;
            proposals.clear();
        }
        if (!replica.isServing(nowNs)) {
            return;
        }
        if (controller == null) {
            controller = new Controller(nowNs);
            controller.onView(view);
            hasNewInput = true;
        }
        if (log.appliedPosition() < log.endPosition() || !hasRoom()) {
            return;
        }
        if (!awaitedNodes().isEmpty()) {
            proposals.clear(); // their commands time out
            return;
        }
        controller.onApplied(nowNs);
        if (!hasNewInput && nowNs - lookedNs < LOOK_NS) {
            return; // a large cluster reports constantly
        }
        hasNewInput = false;
        lookedNs = nowNs;
        List<MetadataRecord> records = new ArrayList<>(image.id() == 0 ? bootstrap.records() : List.of());
        proposals.stream().filter(this::isPossible).forEach(records::add);
        if (records.stream().anyMatch(record -> record instanceof ReplicationFactor || record instanceof LeaderZone)) {
            records.add(new Rebalancing(true)); // carries out the change
        }
        proposals.clear();
        controller.onVoters(replica.membership().voters());
        records.addAll(controller.decide(image.with(records, image.position()), nowNs));
        records.forEach(record -> log.append(nowMs, record.encode(), Durability.FSYNCED));
    }

    /** On a full disk the controller works from the reserve: partitions need leaders to free space. */
    private boolean hasRoom() {
        return log.admission() == Admission.OPEN
                || (log.admission() == Admission.RESERVE_ONLY
                        && log.roomBytes() > log.config().reserveBytes() / 2);
    }

    /** Rechecks a proposal. Its sender may not know that a node has left or returned with an older release. */
    private boolean isPossible(MetadataRecord proposal) {
        return proposal instanceof Upgraded upgraded
                ? upgraded.level() <= image.possibleLevel()
                : ReassignmentPlanner.isPossible(proposal, image);
    }

    /** Begins a checkpoint of the applied records; null if the log cannot take one now. */
    static @Nullable CheckpointTask checkpoint(PartitionLog log, LogHistory history, ClusterImage image) {
        List<MetadataRecord> records = image.records();
        long firstPosition = log.segments().stream()
                .mapToLong(SegmentInfo::basePosition)
                .findFirst()
                .orElse(0);
        ByteBuffer kept = history.encode(log.appliedPosition(), firstPosition);
        return log.checkpoint(sink -> {
            sink.write(kept.duplicate());
            for (MetadataRecord record : records) {
                sink.write(record.encode());
            }
        });
    }

    private boolean isCheckpointDue() {
        if (log.admission() == Admission.RESERVE_ONLY && log.deadBytesAwaitingCheckpoints() > 0) {
            return true;
        }
        return (log.appliedPosition() - log.checkpointPosition()) * CHECKPOINTS_PER_SEGMENT
                >= log.config().segmentBytes();
    }

    private void maintainLog(long nowNs) {
        // The first checkpoint is written early: a restarted node must know its cluster ID before it contacts other
        // nodes.
        boolean isFirst = log.checkpointPosition() == 0 && image.id() != 0;
        if (!checkpointing && (isFirst || checkpointRequested || isCheckpointDue())) {
            CheckpointTask task = checkpoint(log, history, image);
            if (task != null) {
                checkpointing = true;
                checkpointRequested = false;
                outbox.checkpoint(task);
            }
        }
        MaintenanceTask maintenance = log.takeMaintenance(nowNs / 1_000_000);
        if (maintenance != null) {
            outbox.maintain(maintenance);
        }
    }
}
