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
import io.corduroy.metadata.Fact.Founded;
import io.corduroy.metadata.Fact.Grown;
import io.corduroy.metadata.Fact.Placed;
import io.corduroy.metadata.Fact.Rebalancing;
import io.corduroy.metadata.Fact.ReplicationFactor;
import io.corduroy.metadata.Fact.Upgraded;
import io.corduroy.replication.LogHistory;
import io.corduroy.replication.Membership;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Promise;
import io.corduroy.replication.Replica;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.ReplicaOutbox;
import io.corduroy.replication.Succession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Partition 0 on one node: its log and replica, the image that is folded from it, and the {@link Controller} while this node leads it.
 *
 * <p>All methods are for one thread. Clocks come as arguments: {@code nowNs} is monotonic, {@code nowMs} counts from 1970 and is only written down.
 */
public final class MetadataReplica {
    /** A checkpoint is written so many times while a segment is filled. */
    private static final int CHECKPOINTS_PER_SEGMENT = 4;

    private static final long TURN_NS = 300_000_000L;
    private static final long LOOK_NS = 25_000_000L;
    private static final int HISTORY = 0; // LogHistory's first byte

    private final int node;
    private final Outbox outbox;
    private final PartitionLog log;
    private final LogHistory history;
    private final Replica replica;
    private final Succession succession;
    /** What was found at the start and is not applied yet; later batches are in the log's memory until they are. */
    private final Map<Long, RecordBatch> found = new TreeMap<>();

    /** What the cluster begins with, if this node is its first leader. */
    private final List<Fact> foundation = new ArrayList<>();

    private final ClusterImage foundImage;

    private ClusterImage image;
    private List<Integer> view = List.of();
    private @Nullable Controller controller;
    private final List<Fact> proposals = new ArrayList<>();
    /** Something that the controller has not seen yet; without it it looks now and then, since time passes. */
    private boolean isNews;

    private long lookedNs;
    private long announcedPosition;
    private long outdatedEpoch;
    private boolean leaving;
    private boolean checkpointing;
    private boolean checkpointRequested;
    private boolean mayFound = true;

    /** What it wants done; outcomes come back through the methods that are named. */
    public interface Outbox extends ReplicaOutbox {
        /** Writes and forces: {@link MetadataReplica#onFlushed}. */
        void flush(FlushTask task);

        /** Writes a checkpoint in the background: {@link MetadataReplica#onCheckpointed}. */
        void checkpoint(CheckpointTask task);

        /** Looks after segments in the background: {@link MetadataReplica#onMaintained}. */
        void maintain(MaintenanceTask task);

        /** There is a newer image. */
        void onImage(ClusterImage image);
    }

    /**
     * Reads what is on the disk and begins as a follower of nobody. Blocks on the disk.
     *
     * @param opened the log as it was recovered
     * @param first who votes and learns if the log is new
     * @param placement where the other partitions begin, if this node is the one to say so
     * @param saved the promise that was saved last
     */
    public MetadataReplica(
            int node,
            ReplicaConfig config,
            OpenedLog opened,
            Membership first,
            Map<Integer, List<Integer>> placement,
            Promise saved,
            Outbox outbox,
            long nowNs)
            throws IOException {
        this.node = node;
        this.outbox = outbox;
        log = opened.log();
        LogHistory[] known = {LogHistory.begin(first)};
        List<Fact> facts = new ArrayList<>();
        opened.restore(entry -> {
            if (entry.get(entry.position()) == HISTORY) {
                known[0] = LogHistory.decode(entry);
            } else {
                facts.add(Fact.decode(entry));
            }
        });
        history = known[0];
        image = ClusterImage.EMPTY.with(facts, log.appliedPosition());
        foundation.add(new Founded(saved.disk()));
        placement.forEach((partition, replicas) -> foundation.add(new Placed(partition, replicas)));
        opened.inspect(batch -> {
            history.add(batch);
            found.put(batch.position(), batch);
        });
        List<Fact> last = new ArrayList<>();
        found.values().forEach(batch -> collect(batch, last));
        foundImage = image.with(last, log.endPosition());
        replica = new Replica(node, config, log, history, saved, outbox, nowNs);
        succession = new Succession(node, TURN_NS, nowNs);
    }

    /**
     * What the log said when it was opened, committed or not. So it may never have been true, and is good for finding other nodes: who was named in a configuration may be gone long since.
     */
    public ClusterImage foundImage() {
        return foundImage;
    }

    /** What is known of the cluster here. */
    public ClusterImage image() {
        return image;
    }

    /** Who leads partition 0 as far as is known here; {@link ClusterImage#NOBODY} if this node hears nobody. */
    public int leader(long nowNs) {
        return replica.leader(nowNs);
    }

    /** What has to come before anybody can lead partition 0, in words for an operator who sees that nobody does. */
    public String obstacle() {
        Membership membership = replica.membership();
        boolean hasBegun = foundImage.id() != 0 || image.id() != 0;
        return hasBegun
                ? membership.majority() + " of nodes " + membership.voters()
                        + " are needed for a quorum, and "
                        + view
                        + " are in the membership view. If the other disks are permanently lost, see \"corduroy"
                        + " cluster recover --help\""
                : "the first start of a cluster needs all voters, nodes " + membership.voters() + ", and " + view
                        + " are in the membership view";
    }

    // What the world says

    /** These nodes are there, the oldest first. */
    public void onView(List<Integer> nodes, long nowMs, long nowNs) {
        view = List.copyOf(nodes);
        succession.onView(view);
        if (controller != null) {
            controller.onView(view);
            isNews = true;
        }
        onTick(nowMs, nowNs);
    }

    /** A node reports; only who leads is interested. */
    public void onReport(Report report, long nowMs, long nowNs) {
        if (controller != null) {
            isNews |= controller.onReport(report, nowNs);
            settle(nowMs, nowNs);
        }
    }

    /** An administrator wants something to be a fact; only who leads is interested. */
    public void propose(Fact fact, long nowMs, long nowNs) {
        if (controller != null) {
            proposals.add(fact);
            isNews = true;
            settle(nowMs, nowNs);
        }
    }

    /** Another replica says something. */
    public void onMessage(int from, PeerMessage message, long nowMs, long nowNs) {
        replica.onMessage(from, message, nowNs);
        settle(nowMs, nowNs);
    }

    /** Lets another node lead, now and from now on. */
    public void leave(long nowMs, long nowNs) {
        leaving = true;
        onTick(nowMs, nowNs);
    }

    /** Time passes; call it several times in 100 ms. */
    public void onTick(long nowMs, long nowNs) {
        if (leaving) {
            replica.resign(nowNs);
        } else if (!replica.isLeading()
                && (mayFound || replica.isInitialized())
                && succession.isDue(replica.leader(nowNs), replica.membership(), nowNs)) {
            replica.onNominated(Math.max(replica.epoch(), outdatedEpoch) + 1, node, nowNs);
        }
        replica.onTick(nowNs);
        if (replica.isLeading() && image.id() != 0) { // before, nobody belongs to it but who was named when it began
            replica.moveTowards(Placement.ofZero(replica.membership(), image), ClusterImage.NOBODY, nowNs);
        }
        settle(nowMs, nowNs);
    }

    /** A nomination had too low a number. */
    public void onOutdated(long promisedEpoch) {
        outdatedEpoch = promisedEpoch;
    }

    // What the disk says

    /** A flush has ended. */
    public void onFlushed(FlushTask.Result result, long nowMs, long nowNs) {
        log.onFlushed(result);
        replica.onFlushed(nowNs);
        settle(nowMs, nowNs);
    }

    /** A promise is saved. */
    public void onSaved(Promise promise, long nowMs, long nowNs) {
        replica.onSaved(promise, nowNs);
        settle(nowMs, nowNs);
    }

    /** A read for a replica that is behind has ended, and the log was told. */
    public void onRead(ReadTask task, long nowMs, long nowNs) {
        replica.onRead(task, nowNs);
        settle(nowMs, nowNs);
    }

    /** A checkpoint was written, or not. */
    public void onCheckpointed(CheckpointTask.Result result) {
        checkpointing = false;
        log.onCheckpointed(result);
    }

    /** Segments were looked after. */
    public void onMaintained(MaintenanceTask.Result result) {
        log.onMaintained(result);
    }

    /** The log, for whoever runs its tasks. */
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

    // A turn

    private void settle(long nowMs, long nowNs) {
        apply();
        decide(nowMs, nowNs);
        FlushTask task = log.takeForcedFlush();
        replica.onAppended(nowNs);
        if (task != null) {
            outbox.flush(task);
        }
        if (replica.isLeading() && replica.commitPosition() > announcedPosition) {
            announcedPosition = replica.commitPosition();
            replica.announce(nowNs); // whoever is nominated need not wait for the next heartbeat
        }
        lookAfterLog(nowMs);
    }

    private void apply() {
        List<Fact> facts = new ArrayList<>();
        long end = Math.min(replica.commitPosition(), log.writtenPosition());
        while (log.appliedPosition() < end) {
            RecordBatch batch = log.cached(log.appliedPosition());
            RecordBatch early = found.remove(log.appliedPosition());
            if (batch == null) { // what replaced a batch that was found is in memory
                batch = early;
            }
            if (batch == null) {
                throw new IllegalStateException("an unapplied batch was evicted from the cache at position "
                        + log.appliedPosition() + " of partition 0");
            }
            collect(batch, facts);
            log.onApplied(batch);
        }
        if (!facts.isEmpty()) {
            image = image.with(facts, log.appliedPosition());
            isNews = true;
            outbox.onImage(image);
        }
    }

    static void collect(RecordBatch batch, List<Fact> facts) {
        for (int i = 0; i < batch.recordCount(); i++) {
            ByteBuffer record = batch.record(i);
            if (Membership.decode(record).isEmpty()) {
                facts.add(Fact.decode(record));
            }
        }
    }

    /** One decision after the other: the next one knows what became of the last. */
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
            isNews = true;
        }
        if (log.appliedPosition() < log.endPosition() || log.admission() != Admission.OPEN) {
            return;
        }
        if (!isNews && nowNs - lookedNs < LOOK_NS) {
            return; // a large cluster says something all the time
        }
        isNews = false;
        lookedNs = nowNs;
        List<Fact> facts = new ArrayList<>(image.id() == 0 ? foundation : List.of());
        proposals.stream().filter(this::isPossible).forEach(facts::add);
        if (facts.stream().anyMatch(ReplicationFactor.class::isInstance)) {
            facts.add(new Rebalancing(true)); // adds and removes the replicas
        }
        proposals.clear();
        controller.onVoters(replica.membership().voters());
        facts.addAll(controller.decide(image.with(facts, image.position()), nowNs));
        facts.forEach(fact -> log.append(nowMs, fact.encode(), Durability.FORCED));
    }

    /** Whoever has proposed it may not have heard yet that a node has left, or that an older program is back. */
    private boolean isPossible(Fact proposal) {
        if (proposal instanceof Grown || proposal instanceof ReplicationFactor) {
            return image.releases().level() >= ClusterSettings.LEVEL;
        }
        return proposal instanceof Upgraded upgraded
                ? upgraded.level() <= image.possibleLevel()
                : Relocation.isPossible(proposal, image);
    }

    /** Writes down what is applied; null if that cannot be done now. */
    static @Nullable CheckpointTask checkpoint(PartitionLog log, LogHistory history, ClusterImage image) {
        List<Fact> facts = image.facts();
        long firstPosition = log.segments().stream()
                .mapToLong(SegmentInfo::basePosition)
                .findFirst()
                .orElse(0);
        ByteBuffer kept = history.encode(log.appliedPosition(), firstPosition);
        return log.checkpoint(sink -> {
            sink.write(kept.duplicate());
            for (Fact fact : facts) {
                sink.write(fact.encode());
            }
        });
    }

    private boolean isCheckpointDue() {
        return (log.appliedPosition() - log.checkpointPosition()) * CHECKPOINTS_PER_SEGMENT
                >= log.config().segmentBytes();
    }

    private void lookAfterLog(long nowMs) {
        // The first one comes soon: a node that is started again has to know for certain to which cluster it belongs,
        // before it meets others.
        boolean isFirst = log.checkpointPosition() == 0 && image.id() != 0;
        if (!checkpointing && (isFirst || checkpointRequested || isCheckpointDue())) {
            CheckpointTask task = checkpoint(log, history, image);
            if (task != null) {
                checkpointing = true;
                checkpointRequested = false;
                outbox.checkpoint(task);
            }
        }
        MaintenanceTask maintenance = log.takeMaintenance(nowMs);
        if (maintenance != null) {
            outbox.maintain(maintenance);
        }
    }
}
