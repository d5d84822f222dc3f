package io.corduroy.server.cluster;

import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.MetadataRecord;
import io.corduroy.metadata.MetadataReplica;
import io.corduroy.metadata.ReplicaPlacement;
import io.corduroy.metadata.Report;
import io.corduroy.replication.Membership;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Release;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.StoredVote;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.disk.DiskWatch;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's replica of the metadata partition: connects it to the event loop, clocks, disk and peer links, and
 * sends the node's reports to the controller. Owned by the loop unless noted.
 */
final class MetadataPartition implements MetadataReplica.Outbox, ReplicaRepair.Owner {
    static final int NUMBER = 0;
    /** Note subject: a node's report. */
    static final int REPORT = 1;
    /** Note subject: a metadata record that an administrator proposes. */
    static final int PROPOSAL = 3;

    /** The metadata log is small, so it uses small segments. */
    static final LogConfig METADATA_LOG = LogConfig.durable()
            .withMaxBatchBytes(16 << 10, 1 << 20)
            .withSegmentBytes(4 << 20, 4 << 20)
            .withCacheBytes(1 << 20, 1 << 20);

    private static final Logger LOG = LoggerFactory.getLogger(MetadataPartition.class);
    private static final int TICK_MS = 25;
    /** By the clock: on a busy node, ticks are late. */
    private static final long REPORT_NS = 200_000_000L;
    /** After this long without a leader, the operator is warned. */
    private static final long NO_LEADER_WARNING_NS = 20_000_000_000L;

    private static final long WARNING_REPEAT_NS = 300_000_000_000L;

    private final int node;
    private final String zone;
    private final ReplicaConfig config;
    private final Membership first;
    private final Map<Integer, List<Integer>> placement;
    private final Storage storage;
    private final ReplicaDisk disk;
    private final DiskThreads disks;
    private final DiskWatch diskWatch;
    private final PeerTransport peers;
    private final QuorumContact contact;
    private final ReplicaRepair repair;
    private final ClusterEnvironment around;
    private final Loop loop;
    private final Supplier<Report> report;
    private final Consumer<ClusterImage> whenChanged;

    // Owned by the loop.
    private @Nullable MetadataReplica replica;
    private List<Integer> view = List.of();
    /** The position of the newest published image. A reopened replica replays older ones. */
    private long publishedPosition;

    private long reportedNs;
    private long complaintNs;
    private boolean reportAsked;
    private boolean decommissioned;
    private @Nullable Throwable failure;
    private volatile int leader = ClusterImage.NOBODY;
    private volatile List<Integer> voters = List.of();

    /**
     * Opens the log. Blocks on the disk.
     *
     * @param nodes all node IDs, in ascending order
     * @param placement the initial replica assignment, used if this node founds the cluster
     * @param report supplies this node's report; any thread
     * @param whenChanged receives each newer image, on the loop
     */
    MetadataPartition(
            int node,
            String zone,
            ReplicaConfig config,
            List<Integer> nodes,
            Map<Integer, List<Integer>> placement,
            Storage storage,
            Loop loop,
            DiskThreads disks,
            DiskWatch diskWatch,
            ReplicaMonitor monitor,
            ClusterEnvironment around,
            Supplier<Report> report,
            Consumer<ClusterImage> whenChanged)
            throws IOException {
        this.node = node;
        this.zone = zone;
        this.config = config;
        this.placement = placement;
        this.disks = disks;
        this.diskWatch = diskWatch;
        this.peers = monitor.peers;
        this.contact = monitor.contact;
        this.around = around;
        this.loop = loop;
        this.report = report;
        this.whenChanged = whenChanged;
        this.storage = storage.directory("partition-" + NUMBER);
        disk = new ReplicaDisk(NUMBER, this.storage, around::newIdentity, disks, loop);
        List<Integer> founders = ReplicaPlacement.voters(nodes);
        complaintNs = loop.nowNs() + NO_LEADER_WARNING_NS;
        reportedNs = loop.nowNs();
        first = new Membership(
                founders,
                nodes.stream().filter(each -> !founders.contains(each)).toList());
        repair = new ReplicaRepair(NUMBER, this, config, monitor, disk, this.storage);
        monitor.register(NUMBER, repair);
        try {
            attach(openIfReadable());
        } catch (IOException e) {
            repair.onUnreadable(
                    DamageLocation.of(e).filter(damage -> nodes.size() > 1).orElseThrow(() -> e));
        }
    }

    private void attach(MetadataReplica opened) {
        replica = opened;
        opened.setZone(zone);
        contact.onStored(opened.foundTimeMs());
        if (repair.isRebuilding()) {
            opened.forbidFounding();
        }
        repair.onOpened(opened.replica(), opened.log());
    }

    private MetadataReplica openIfReadable() throws IOException {
        try {
            MetadataReplica opened = openReplica();
            requireReadable(opened.foundImage(), storage.location() + " belongs to a cluster that writes");
            return opened;
        } catch (IllegalArgumentException e) {
            throw new ConfigException(storage.location() + " cannot be read by this release: " + e.getMessage(), e);
        }
    }

    /** Rejects a cluster level that this release cannot read, at startup and later. */
    private void requireReadable(ClusterImage known, String who) {
        Release own = around.release();
        int level = known.releases().level();
        if (!known.releases().areReadBy(own)) {
            throw new ConfigException(
                    who + " level " + level + ", and this release, " + own.product() + ", reads level "
                            + own.levels() + ": start " + (own.levels().newest() < level ? "a later" : "an earlier")
                            + " release here. Nothing is lost");
        }
    }

    private MetadataReplica openReplica() throws IOException {
        repair.beforeOpen();
        StoredVote vote = disk.readVote();
        return new MetadataReplica(
                node,
                config,
                PartitionLog.openReplica(storage, around.metadataLogConfig()),
                first,
                placement,
                vote,
                this,
                loop.nowNs());
    }

    /** The committed metadata. Call only before {@link #start}. */
    ClusterImage image() {
        return replica == null ? ClusterImage.EMPTY : replica.image();
    }

    /** The metadata on the disk, committed or not. Call only before {@link #start}. */
    ClusterImage found() {
        return replica == null ? ClusterImage.EMPTY : replica.foundImage();
    }

    /** Starts the replica's timer. */
    void start() {
        disk.onLoop(this::tick);
    }

    private void tick() {
        withReplica(mine -> {
            mine.onDisk(diskWatch.condition());
            mine.onTick(nowMs(), loop.nowNs());
            voters = mine.replica().membership().voters();
            int now = mine.leader(loop.nowNs());
            if (now >= 0) {
                contact.onLeaderKnown(loop.nowNs());
            }
            if (leader == node && now != node) {
                diskWatch.onLeadershipEnded(NUMBER);
            }
            if (now != leader || loop.nowNs() - reportedNs >= REPORT_NS) {
                leader = now;
                reportNow(mine);
            }
            warnIfUnavailable(mine);
        });
        disk.later(TICK_MS, this::tick);
        repair.onTick(failure != null);
    }

    private void warnIfUnavailable(MetadataReplica mine) {
        long nowNs = loop.nowNs();
        List<Integer> awaited = mine.awaitedNodes();
        if ((leader >= 0 && awaited.isEmpty()) || decommissioned) {
            complaintNs = nowNs + NO_LEADER_WARNING_NS;
        } else if (nowNs - complaintNs >= 0) {
            if (awaited.isEmpty()) {
                LOG.warn("no known leader for metadata partition 0; rejecting client connections: {}", mine.obstacle());
            } else {
                LOG.warn("the first start of a cluster with zones needs all of cluster.nodes: start nodes {}", awaited);
            }
            complaintNs = nowNs + WARNING_REPEAT_NS;
        }
    }

    /** The cluster has removed this process, so no leader contacts it any more. Any thread. */
    void onDecommissioned() {
        contact.onRemoved();
        disk.onLoop(() -> {
            if (!decommissioned) {
                decommissioned = true;
                LOG.info("this node has been decommissioned and holds no data that the cluster needs: shut it down");
            }
        });
    }

    /** The known leader of partition 0, or {@link ClusterImage#NOBODY}. Any thread. */
    int leader() {
        return leader;
    }

    /** The voters of partition 0 according to this node's log. Any thread. */
    List<Integer> voters() {
        return voters;
    }

    /** Schedules a report after a change. Any thread. */
    void reportSoon() {
        disk.later(0, () -> {
            if (!reportAsked) {
                reportAsked = true;
                disk.later(0, () -> withReplica(this::reportNow)); // one report for all changes in this loop turn
            }
        });
    }

    private void reportNow(MetadataReplica mine) {
        reportAsked = false;
        reportedNs = loop.nowNs();
        if (leader == node) {
            mine.onReport(report.get(), nowMs(), loop.nowNs());
        } else if (leader >= 0) {
            peers.note(leader, REPORT, report.get().encode());
        } else { // the other nodes may not know this node yet
            peers.noteAll(REPORT, report.get().encode());
        }
    }

    /** Handles a node's report, or forwards it to the leader, which a new node does not know yet. Any thread. */
    void onReport(int from, Report reported) {
        disk.onLoop(() -> {
            if (leader != node && leader >= 0 && from == reported.node()) {
                peers.note(leader, REPORT, reported.encode());
                return;
            }
            if (from != reported.node() && !peers.reaches(reported.node())) {
                peers.meet(reported.node(), reported.peerAddress()); // the link makes it live if the view lacks it
            }
            withReplica(mine -> mine.onReport(reported, nowMs(), loop.nowNs()));
        });
    }

    /** Proposes a metadata record to the leader; drops it if there is none. Any thread. */
    void propose(MetadataRecord record) {
        disk.onLoop(() -> {
            if (leader == node) {
                withReplica(mine -> mine.propose(record, nowMs(), loop.nowNs()));
            } else if (leader >= 0) {
                peers.note(leader, PROPOSAL, record.encode());
            }
        });
    }

    /** Handles a proposal that another node forwarded. Any thread. */
    void onProposal(ByteBuffer text) {
        MetadataRecord record = MetadataRecord.decode(text);
        disk.onLoop(() -> withReplica(mine -> mine.propose(record, nowMs(), loop.nowNs())));
    }

    /** Takes the live nodes, in the order of their turns to lead. Any thread. */
    void onView(List<Integer> nodes) {
        disk.onLoop(() -> {
            view = nodes;
            withReplica(mine -> mine.onView(nodes, nowMs(), loop.nowNs()));
        });
    }

    /** Handles a message from another replica. Any thread. */
    void onMessage(int from, PeerMessage message) {
        disk.onLoop(() -> {
            if (replica == null) {
                repair.onNoResponse(message);
            }
            withReplica(mine -> mine.onMessage(from, message, nowMs(), loop.nowNs()));
        });
    }

    /** Transfers leadership to another node. Any thread. */
    void leave() {
        disk.onLoop(() -> withReplica(mine -> mine.leave(nowMs(), loop.nowNs())));
    }

    /** Runs a step on the replica. An exception stops only this partition on this node. */
    private void withReplica(Consumer<MetadataReplica> step) {
        MetadataReplica mine = replica;
        if (failure != null || mine == null) {
            return;
        }
        try {
            step.accept(mine);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    /** Like {@link #withReplica}, for disk completions: ignored if the replica has been replaced meanwhile. */
    private void withSameReplica(@Nullable MetadataReplica asking, Consumer<MetadataReplica> step) {
        if (asking == replica) {
            withReplica(step);
        }
    }

    /** Why this replica has stopped; empty if it runs. Call on the loop. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Stops the replica because the cluster has excluded this node. Any thread. */
    void standDown(IOException why) {
        disk.onLoop(() -> {
            failure = failure == null ? why : failure;
            leader = ClusterImage.NOBODY;
        });
    }

    @Override
    public void fail(Throwable why) {
        if (failure == null) {
            failure = why;
            leader = ClusterImage.NOBODY;
            LOG.error(
                    "PARTITION 0 HAS STOPPED: this node receives no more metadata and rejects client"
                            + " connections; restart it",
                    why);
        }
    }

    private long nowMs() {
        return around.nowMs();
    }

    // Outbox

    @Override
    public void send(int to, PeerMessage message) {
        peers.send(to, NUMBER, message);
    }

    @Override
    public void save(StoredVote vote) {
        MetadataReplica asking = replica;
        disk.save(vote, () -> withSameReplica(asking, mine -> mine.onSaved(vote, nowMs(), loop.nowNs())), this::fail);
    }

    @Override
    public void read(ReadTask task) {
        MetadataReplica asking = replica;
        if (asking != null) {
            disk.read(
                    asking.log(),
                    task,
                    repair::onReadFailed,
                    outcome -> withSameReplica(asking, mine -> {
                        outcome.run();
                        mine.onRead(task, nowMs(), loop.nowNs());
                    }));
        }
    }

    @Override
    public void onOutdated(long votedEpoch) {
        withReplica(mine -> mine.onOutdated(votedEpoch));
    }

    @Override
    public int partitionNumber() {
        return 0;
    }

    @Override
    public void onBetter(int better) {
        LOG.debug("partition 0: node {} is a better candidate for leader", better);
    }

    @Override
    public void flush(FlushTask task) {
        MetadataReplica asking = replica;
        disks.flush().forPartition(0).submit(() -> {
            try {
                FlushTask.Result result = task.run();
                disk.onLoop(() -> withSameReplica(asking, mine -> mine.onFlushed(result, nowMs(), loop.nowNs())));
            } catch (IOException e) {
                disk.onLoop(() -> fail(e));
            }
        });
    }

    @Override
    public void checkpoint(CheckpointTask task) {
        MetadataReplica asking = replica;
        disks.background().submit(() -> {
            CheckpointTask.Result result = task.run();
            disk.onLoop(() -> withSameReplica(asking, mine -> mine.onCheckpointed(result)));
        });
    }

    @Override
    public void maintain(MaintenanceTask task) {
        MetadataReplica asking = replica;
        disks.background().submit(() -> {
            MaintenanceTask.Result result = task.run();
            disk.onLoop(() -> withSameReplica(asking, mine -> mine.onMaintained(result)));
        });
    }

    @Override
    public void run(DiskWork work) {
        MetadataReplica asking = replica;
        disks.read().submit(() -> {
            Runnable then = work.run();
            disk.onLoop(() -> withSameReplica(asking, mine -> then.run()));
        });
    }

    @Override
    public void replace(ReceivedCopy copy) {
        withdraw();
        repair.openAgain(Optional.of(copy), false);
    }

    @Override
    public void onImage(ClusterImage image) {
        requireReadable(image, "the cluster writes");
        if (image.position() > publishedPosition) {
            publishedPosition = image.position();
            whenChanged.accept(image);
        }
    }

    // Repair

    @Override
    public void requestCheckpoint() {
        withReplica(MetadataReplica::requestCheckpoint);
    }

    @Override
    public void withdraw() {
        replica = null;
        leader = ClusterImage.NOBODY;
        repair.onClosed();
    }

    @Override
    public void open() throws IOException {
        MetadataReplica opened = openReplica();
        disk.onLoop(() -> {
            attach(opened);
            withReplica(mine -> {
                onImage(mine.image());
                mine.onView(view, nowMs(), loop.nowNs());
            });
        });
    }

    @Override
    public void onReopenFailed(Exception cause) {
        DamageLocation.of(cause).ifPresentOrElse(repair::onUnreadable, () -> fail(cause));
    }

    /**
     * No leader contacts a node that was removed from the cluster; a report makes it join as a new one. Regular reports
     * would get it nominated for partitions while it cannot read nominations.
     */
    @Override
    public void onIsolated() {
        peers.noteAll(REPORT, report.get().encode());
    }
}
