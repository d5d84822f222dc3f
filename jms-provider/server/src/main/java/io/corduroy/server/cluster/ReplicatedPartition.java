package io.corduroy.server.cluster;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.Replication;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.Copies;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.LogHistory;
import io.corduroy.replication.Membership;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Promise;
import io.corduroy.replication.Replica;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.ReplicaOutbox;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.PartitionRunner.PartitionIdentity;
import io.corduroy.server.partition.PartitionRunner.ReplicaSide;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition on a cluster node: its Raft replica, and the engine that follows or leads with it.
 *
 * <pre>
 *   OPENING --opened--> FOLLOWING --elected, and everything applied--> LEADING
 *      ^                                                                 |
 *      '------------------- leadership is or may be lost ----------------'
 *
 *   FOLLOWING --metadata and log agree that the replica has moved--> GIVEN_UP
 * </pre>
 *
 * <p>A leader's unlogged state, such as consumers and NON_PERSISTENT messages, is invalid once it loses leadership.
 * The partition is then reopened as a follower, as after a restart. Owned by the partition's loop unless noted.
 */
final class ReplicatedPartition implements ReplicaOutbox, Replication, ReplicaSide {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedPartition.class);
    private static final int DELETE_AGAIN_MS = 1_000;
    private static final int TICK_MS = 25;
    /** After a failed read, this replica does not stand for election for this long. */
    private static final long STAND_BACK_NS = TimeUnit.SECONDS.toNanos(2);

    private final int number;
    private final int node;
    private final Membership first;
    private final Opening opening;
    private final PartitionRunner runner;
    private final DiskThreads disks;
    private final ReplicaFiles files;
    private final ReplicaDisk disk;
    private final ReplicaMonitor monitor;
    private final ReplicaRepair repair;
    private final Surroundings around;
    private final IntSupplier copying;
    private final Runnable whenChanged;
    private final Runnable whenGivenUp;
    private final ReplicaConfig config;

    // Owned by the partition's loop.
    private @Nullable Replica replica;
    private @Nullable PartitionLog log;
    private LogHistory history;
    private volatile Partition known;
    /** Whether {@link #known} is committed metadata, rather than what was found on the disk. */
    private boolean isCertain;

    private Copies copies = Copies.UNKNOWN;
    private boolean givenUp;
    /** Whether the newest checkpoint was written by a standalone node. */
    private boolean wasAlone;

    private long nominatedEpoch;
    private int nominee = ClusterImage.NOBODY;
    private long outdatedEpoch;
    private long standBackUntilNs;
    private int better = ClusterImage.NOBODY;
    private boolean leading;
    private boolean leaving;
    private Runnable whenResigned = () -> {};
    private Optional<PartitionIdentity> identity = Optional.empty();

    private volatile OfReplica report;
    private volatile boolean isCopying;
    private final AtomicInteger level = new AtomicInteger(ClusterLevel.L1);

    /** Opens a partition's logs and creates its engine. */
    interface Opening {
        Cluster.Opened open(PartitionRunner runner, Replication replication) throws IOException;
    }

    /**
     * Creates a replica without opening it.
     *
     * @param known the partition's metadata
     * @param copying the number of this node's replicas that are copying whole logs
     * @param whenChanged runs on the partition's loop when {@link #report()} changes
     * @param whenGivenUp runs after the replica is deleted, on a thread that may block
     */
    ReplicatedPartition(
            int node,
            ReplicaConfig config,
            Partition known,
            Opening opening,
            PartitionRunner runner,
            DiskThreads disks,
            ReplicaFiles files,
            ReplicaMonitor monitor,
            Surroundings around,
            IntSupplier copying,
            Runnable whenChanged,
            Runnable whenGivenUp) {
        this.number = runner.number();
        this.node = node;
        this.config = config;
        this.known = known;
        this.first = new Membership(known.founders(), List.of());
        this.opening = opening;
        this.runner = runner;
        this.disks = disks;
        this.files = files;
        this.disk = new ReplicaDisk(number, files.promises(), around::newIdentity, disks, runner.loop());
        this.monitor = monitor;
        this.around = around;
        this.copying = copying;
        this.whenChanged = whenChanged;
        this.whenGivenUp = whenGivenUp;
        history = LogHistory.begin(first);
        standBackUntilNs = disk.nowNs();
        repair = new ReplicaRepair(number, new RepairOwner(), config, monitor, disk, files.promises());
        report = new OfReplica(number, 0, 0, 0, ClusterImage.NOBODY, Copies.UNKNOWN);
    }

    // Opening

    /** Opens the log and begins to follow, or to repair it if it is damaged. Blocks on the disk. */
    void open() throws IOException {
        repair.beforeOpen();
        try {
            openLog();
        } catch (IOException | RuntimeException e) {
            Optional<Damage> damage = repairable(e);
            if (damage.isEmpty()) {
                throw e;
            }
            disk.onLoop(() -> repair.onUnreadable(damage.get()));
        }
    }

    private Optional<Damage> repairable(Throwable failure) {
        return known.candidates().equals(List.of(node)) ? Optional.empty() : Damage.of(failure);
    }

    private void openLog() throws IOException {
        Promise promise = disk.promise();
        Cluster.Opened opened = opening.open(runner, this);
        PartitionLog openedLog = opened.log().log();
        // A checkpoint without replication history was written by a standalone node that later founded this cluster.
        LogHistory[] found = {LogHistory.behind(openedLog.appliedPosition(), openedLog.appliedEpoch(), first)};
        boolean[] isKept = {openedLog.appliedPosition() == 0};
        opened.engine()
                .follow(
                        opened.log(),
                        entry -> {
                            found[0] = LogHistory.decode(entry);
                            isKept[0] = true;
                        },
                        batch -> found[0].add(batch),
                        around.nowMs());
        if (openedLog.endPosition() > 0 && found[0].membership().disks().isEmpty()) {
            throw new IOException("the log of partition " + number
                    + " contains no replica membership: it was written by a standalone node, or is damaged;"
                    + " start this node with an empty directory");
        }
        runner.loop().execute(() -> {
            log = openedLog;
            history = found[0];
            wasAlone = !isKept[0];
            replica = new Replica(node, config, openedLog, found[0], promise, this, nowNs());
            repair.onOpened(replica, openedLog);
            runner.follow(opened.engine(), openedLog, this);
            takeTurn();
        });
    }

    /** Starts to take part in elections. */
    void start() {
        monitor.register(number, repair);
        disk.onLoop(this::tick);
    }

    private void tick() {
        if (leading) {
            runner.let(this::onTurnEnding); // responds to what is committed before a transfer ends this epoch
        }
        let(mine -> {
            if (leaving) {
                mine.resign(nowNs());
            }
            if (isCertain && mine.isLeading()) {
                List<Integer> replicas = known.replicas();
                mine.moveTowards(new Membership(replicas, List.of()), replicas.get(0), nowNs());
            }
            isCopying = mine.isCopying();
            if (isCopying) {
                mine.onCopying(copying.getAsInt());
            }
            mine.onTick(nowNs());
            count(mine);
            if (isElsewhere(mine)) {
                giveUp();
            }
        });
        if (!givenUp) {
            repair.onTick(runner.failure().isPresent());
            disk.later(TICK_MS, this::tick);
        }
    }

    /** On the leader, reports the committed membership; it is unknown while a change is uncommitted. */
    private void count(Replica mine) {
        if (!leading) {
            return;
        }
        Copies now = mine.membershipPosition() <= mine.commitPosition()
                ? Copies.of(mine.membership(), mine.membershipPosition(), mine.learntPercent(), mine.behind(nowNs()))
                : Copies.UNKNOWN;
        if (!now.equals(copies)) {
            copies = now;
            tellReport(mine);
        }
    }

    // Deleting the replica

    /** Whether the metadata says that this replica is no longer needed, and its log has no newer membership. */
    private boolean isElsewhere(Replica mine) {
        return isCertain
                && !mine.isLeading()
                && !known.replicas().contains(node)
                && known.copies().position() > 0
                && !known.copies().include(node)
                && (mine.isMembershipOutdatedBy(known.copies().position())
                        || !mine.membership().isVoter(node));
    }

    private void giveUp() {
        LOG.info(
                "partition {} has moved to nodes {}; deleting the local replica",
                number,
                known.copies().voters());
        givenUp = true;
        monitor.unregister(number);
        PartitionLog old = log;
        detach("the partition has moved to other nodes");
        disks.whenDone(() -> delete(old, true));
    }

    /** Retries until it succeeds, because the partition cannot be assigned to this node again before. */
    private void delete(@Nullable PartitionLog old, boolean first) {
        try {
            if (old != null) {
                old.close();
            }
            files.giveUp();
        } catch (IOException | RuntimeException e) {
            if (first) {
                LOG.error("partition {}: cannot delete the local replica; retrying every second", number, e);
            }
            disk.later(DELETE_AGAIN_MS, () -> disks.whenDone(() -> delete(null, false)));
            return;
        }
        whenGivenUp.run();
    }

    private interface Step {
        void run(Replica mine);
    }

    /**
     * Runs a step on the replica, if it is open, and ends the engine's turn. If the step loses leadership, the engine
     * is dropped at once: a client command could follow in this turn, and nothing may be appended.
     */
    private void let(Step step) {
        Replica mine = replica;
        if (mine != null) {
            runner.let(engine -> {
                step.run(mine);
                if (leading && mine == replica && !mine.isLeading()) {
                    resign(mine);
                }
            });
        }
    }

    /**
     * Transfers leadership, so that clients need not wait for failure detection. Any thread.
     *
     * @return completes when this node is not the leader; never, if no other replica is available
     */
    CompletableFuture<Void> leave() {
        CompletableFuture<Void> left = new CompletableFuture<>();
        disk.onLoop(() -> {
            leaving = true;
            if (leading) {
                whenResigned = () -> left.complete(null);
                runner.let(PartitionEngine::prepareStop);
            } else {
                left.complete(null);
            }
        });
        return left;
    }

    // Events from the cluster

    /** Applies new metadata, which may nominate a leader or reassign the replicas. Any thread. */
    void onImage(Partition newer) {
        disk.onLoop(() -> {
            known = newer;
            isCertain = true;
            if (newer.nominee() >= 0 && newer.nominatedEpoch() > nominatedEpoch) {
                nominatedEpoch = newer.nominatedEpoch();
                nominee = newer.nominee();
                better = ClusterImage.NOBODY;
                takeTurn();
            }
        });
    }

    /** The cluster has committed a level. Any thread. */
    void onLevel(int committed) {
        level.accumulateAndGet(committed, Math::max);
    }

    private void takeTurn() {
        if (nominee >= 0 && !leaving) {
            if (leading && nominee != node && replica != null && nominatedEpoch > replica.epoch()) {
                runner.let(PartitionEngine::prepareTransfer);
            }
            let(mine -> {
                if (nominee != node || mayStand(mine)) {
                    mine.onNominated(nominatedEpoch, nominee, nowNs());
                }
            });
        }
    }

    /** An empty replica asks only the initial voters, and must not recreate a partition that other nodes hold. */
    private boolean mayStand(Replica mine) {
        boolean existsElsewhere = repair.isRebuilding()
                || !known.founders().containsAll(known.copies().voters());
        return (mine.isInitialized() || !existsElsewhere) && nowNs() - standBackUntilNs >= 0;
    }

    /** Handles a message from another replica. Any thread. */
    void onMessage(int from, PeerMessage message) {
        disk.onLoop(() -> {
            if (replica == null) {
                repair.onUnanswered(message);
            }
            let(mine -> mine.onMessage(from, message, nowNs()));
        });
    }

    // Events from the engine and its log

    @Override
    public void onTurnEnding(PartitionEngine engine) {
        if (replica != null && leading && replica.isLeading()) {
            applyCommitted(engine, replica);
        }
    }

    @Override
    public void onTurnEnd(PartitionEngine engine) {
        if (replica != null) {
            replica.onAppended(nowNs());
            settle(engine, replica);
        }
    }

    @Override
    public void onFlushed(PartitionEngine engine) {
        if (replica != null) {
            replica.onFlushed(nowNs());
            settle(engine, replica);
        }
    }

    @Override
    public boolean isServing() {
        return identity.isPresent();
    }

    /** Makes the engine follow the replica's role and commit position. */
    private void settle(PartitionEngine engine, Replica mine) {
        if (!leading) {
            if (mine.isServing(nowNs()) && engine.isFolded()) {
                leading = true;
                LOG.info("partition {}: this node leads, epoch {}", number, mine.epoch());
                engine.lead(around.newIdentity(), around.nowMs());
                if (wasAlone) {
                    engine.checkpoint(); // so that a copy of the log includes the current membership
                    wasAlone = false;
                }
                engine.whenDone(() -> {
                    identity = Optional.of(new PartitionIdentity(
                            engine.state().epoch(), engine.state().logId()));
                    tellReport(mine);
                    runner.welcome();
                });
            }
        } else if (!mine.isLeading()) {
            resign(mine);
        } else {
            applyCommitted(engine, mine);
        }
        tellReport(mine);
    }

    private void applyCommitted(PartitionEngine engine, Replica mine) {
        if (mine.commitPosition() > appliedPosition()) {
            engine.onCommitted(around.nowMs());
        }
    }

    private void tellReport(Replica mine) {
        long promised = Math.max(mine.epoch(), outdatedEpoch);
        OfReplica before = report;
        if (before.promisedEpoch() != promised
                || before.better() != better
                || !before.copies().equals(copies)
                || (before.leadingEpoch() > 0) != identity.isPresent()) {
            report = new OfReplica(
                    number,
                    promised,
                    identity.map(PartitionIdentity::epoch).orElse(0L),
                    identity.map(PartitionIdentity::logId).orElse(0L),
                    better,
                    copies);
            whenChanged.run();
        }
    }

    private long appliedPosition() {
        return log == null ? 0 : log.appliedPosition();
    }

    /** After losing leadership, reopens the partition once pending disk work is done. */
    private void resign(Replica former) {
        LOG.info("partition {}: this node is no longer the leader", number);
        int next = former.leader(nowNs());
        detach(next < 0 ? "the leader has stepped down" : "node " + next + " is the leader");
        if (!leaving) {
            openAgain(Optional.empty(), false);
        }
    }

    /** Drops the replica and the engine, and sends the clients to another node. */
    private void detach(String why) {
        Replica former = replica;
        identity = Optional.empty();
        leading = false;
        isCopying = false;
        copies = Copies.UNKNOWN;
        replica = null;
        repair.onClosed();
        runner.abdicate(why);
        whenResigned.run();
        if (former != null) {
            tellReport(former);
        }
    }

    @Override
    public boolean recoversFrom(Throwable failure) {
        Optional<Damage> damage = repairable(failure);
        if (damage.isEmpty() || replica == null || leaving) {
            return false;
        }
        LOG.warn(
                "read failed, reopening as a follower: partition={} damage={}",
                number,
                damage.get().description());
        repair.onReadFailed(damage.get());
        standBackUntilNs = nowNs() + STAND_BACK_NS;
        detach("the replica on this node is being repaired");
        openAgain(Optional.empty(), false);
        return true;
    }

    private final class RepairOwner implements ReplicaRepair.Owner {
        @Override
        public void checkpoint() {
            runner.let(PartitionEngine::checkpoint);
        }

        @Override
        public void close() {
            detach("the replica on this node is being rebuilt");
        }

        @Override
        public void reopen(boolean rebuild) {
            disk.dropUnsaved();
            openAgain(Optional.empty(), rebuild);
        }

        @Override
        public void fail(IOException cause) {
            runner.failed(cause);
        }
    }

    /** Reopens the local log, or installs a received copy, once pending disk work is done. */
    private void openAgain(Optional<ReceivedCopy> instead, boolean rebuild) {
        PartitionLog old = log;
        disks.whenDone(() -> {
            try {
                if (old != null) {
                    old.close();
                }
                if (instead.isPresent()) {
                    instead.get().install();
                }
                if (rebuild) {
                    new Quarantine(files.promises()).begin();
                }
                open();
            } catch (RejectedExecutionException e) {
                LOG.debug("partition {}: the node has stopped", number, e);
            } catch (IOException | RuntimeException e) {
                disk.onLoop(() -> runner.failed(e));
            }
        });
    }

    // Outbox

    @Override
    public boolean owesResponses() {
        return leading && log != null && log.appliedPosition() < log.endPosition();
    }

    @Override
    public Optional<List<Integer>> assignedReplicas() {
        return isCertain
                ? Optional.of(Stream.concat(known.replicas().stream(), known.copies().voters().stream())
                        .toList())
                : Optional.empty();
    }

    @Override
    public int partitionNumber() {
        return number;
    }

    @Override
    public void send(int to, PeerMessage message) {
        monitor.peers.send(to, number, message);
    }

    @Override
    public void save(Promise promise) {
        Replica mine = replica;
        disk.save(
                promise,
                () -> {
                    if (mine == replica) {
                        let(same -> same.onSaved(promise, nowNs()));
                    }
                },
                runner::failed);
    }

    @Override
    public void read(ReadTask task) {
        Replica mine = replica;
        disk.read(Objects.requireNonNull(log, "the replica has no open log"), task, repair::onReadFailed, outcome -> {
            if (mine == replica) {
                let(same -> {
                    outcome.run();
                    same.onRead(task, nowNs());
                });
            }
        });
    }

    @Override
    public void run(DiskWork work) {
        Replica mine = replica;
        disks.read().submit(() -> {
            Runnable then = work.run();
            disk.onLoop(() -> {
                if (mine == replica) {
                    let(same -> then.run());
                }
            });
        });
    }

    @Override
    public void replace(ReceivedCopy copy) {
        detach("this node is installing a full copy of the log");
        openAgain(Optional.of(copy), false);
    }

    @Override
    public void onOutdated(long promisedEpoch) {
        outdatedEpoch = promisedEpoch;
    }

    @Override
    public void onBetter(int who) {
        if (better == ClusterImage.NOBODY) { // several replicas may be ahead, and each says so on every request
            LOG.info("partition {}: node {} is a better candidate for leader", number, who);
            better = who;
        }
    }

    // Replication

    @Override
    public long commitPosition() {
        return replica == null ? 0 : replica.commitPosition();
    }

    @Override
    public int level() {
        return level.get();
    }

    @Override
    public boolean mayHandOut() {
        return replica != null && replica.isServing(nowNs());
    }

    @Override
    public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
        return Optional.of(history.encode(appliedPosition, firstPosition));
    }

    private long nowNs() {
        return runner.loop().nowNs();
    }

    // For the node

    /** Whether the replica is copying another node's whole log. Any thread. */
    boolean isCopying() {
        return isCopying;
    }

    /** This node's report on the partition. Any thread. */
    OfReplica report() {
        return runner.failure().isEmpty()
                ? report
                : new OfReplica(number, report.promisedEpoch(), 0, 0, ClusterImage.NOBODY, Copies.UNKNOWN);
    }
}
