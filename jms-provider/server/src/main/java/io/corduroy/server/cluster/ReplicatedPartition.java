package io.corduroy.server.cluster;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.ReplicationStatus;
import io.corduroy.broker.state.AccessState;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.DiskCondition;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.LogHistory;
import io.corduroy.replication.Membership;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Release;
import io.corduroy.replication.Replica;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.ReplicaOutbox;
import io.corduroy.replication.StoredVote;
import io.corduroy.replication.StuckLeadership;
import io.corduroy.server.disk.DiskStalledException;
import io.corduroy.server.disk.DiskWatch;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.PartitionRunner.PartitionIdentity;
import io.corduroy.server.partition.ReplicaRole;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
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
final class ReplicatedPartition implements ReplicaOutbox, ReplicationStatus, ReplicaRole, ReplicaRepair.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedPartition.class);
    private static final int DELETE_AGAIN_MS = 1_000;
    private static final int TICK_MS = 25;

    private final int number;
    private final int node;
    private final Membership first;
    private final Opening opening;
    private final PartitionRunner runner;
    private final DiskThreads disks;
    private final DiskWatch diskWatch;
    private final StuckLeadership stuck;
    private final ReplicaFiles files;
    private final ReplicaDisk disk;
    private final ReplicaMonitor monitor;
    private final ReplicaRepair repair;
    private final ReplicaAgreement agreement;
    private final ClusterEnvironment around;
    private final IntSupplier copying;
    private final ReplicaAssignment assignment;
    private final ReplicaReporter reporter;
    private final Runnable whenGivenUp;
    private final ReplicaConfig config;

    // Owned by the partition's loop.
    private @Nullable Replica replica;
    private @Nullable PartitionLog log;
    private LogHistory history;
    private boolean givenUp;
    /** Whether the newest checkpoint was written by a standalone node. */
    private boolean wasStandalone;

    private boolean leading;
    private boolean leaving;

    /** The first nomination of a successor in an epoch waits for the clients of the previous epoch. */
    private boolean transferWaits;

    private long firstAskedEpoch;

    private Runnable whenResigned = () -> {};
    private volatile boolean isCopying;
    private final AtomicInteger level = new AtomicInteger(Release.LEVEL_FLOOR);

    /** Opens a partition's logs and creates its engine. */
    interface Opening {
        Cluster.Opened open(PartitionRunner runner, ReplicationStatus replication) throws IOException;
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
            DiskWatch diskWatch,
            ReplicaFiles files,
            ReplicaMonitor monitor,
            ClusterEnvironment around,
            IntSupplier copying,
            Runnable whenChanged,
            Runnable whenGivenUp) {
        this.number = runner.number();
        this.node = node;
        this.config = config;
        this.first = new Membership(known.founders(), List.of());
        this.opening = opening;
        this.runner = runner;
        this.disks = disks;
        this.diskWatch = diskWatch;
        this.files = files;
        this.disk = new ReplicaDisk(number, files.logDirectory(), around::newIdentity, disks, runner.loop());
        this.monitor = monitor;
        this.around = around;
        this.copying = copying;
        this.whenGivenUp = whenGivenUp;
        history = LogHistory.begin(first);
        stuck = new StuckLeadership(disk.nowNs());
        assignment = new ReplicaAssignment(node, known, disk.nowNs());
        repair = new ReplicaRepair(number, this, config, monitor, disk, files.logDirectory());
        agreement = new ReplicaAgreement(number, monitor, repair, disk, files.logDirectory());
        reporter = new ReplicaReporter(number, whenChanged);
    }

    // Opening

    /** Opens the log and begins to follow, or to repair it if it is damaged. Blocks on the disk. */
    @Override
    public void open() throws IOException {
        repair.beforeOpen();
        try {
            openLog();
        } catch (IOException | RuntimeException e) {
            Optional<DamageLocation> damage = assignment.repairable(e);
            if (damage.isEmpty()) {
                throw e;
            }
            disk.onLoop(() -> repair.onUnreadable(damage.get()));
        }
    }

    private void openLog() throws IOException {
        StoredVote vote = disk.readVote();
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
                        batch -> {
                            found[0].add(batch);
                            monitor.contact.onStored(batch.baseTimestampMs());
                            AccessState.policyIn(batch).ifPresent(runner::onPolicyFound);
                        },
                        around.nowMs());
        runner.onPolicyFound(opened.engine().state().access().policy());
        if (openedLog.endPosition() > 0 && found[0].membership().disks().isEmpty()) {
            throw new IOException("the log of partition " + number
                    + " contains no replica membership: it was written by a standalone node, or is damaged;"
                    + " start this node with an empty directory");
        }
        ReplicaAgreement.Marks marks =
                agreement.beforeFollowing(opened.engine().state().audit());
        runner.loop().execute(() -> {
            agreement.onOpened(marks);
            log = openedLog;
            history = found[0];
            wasStandalone = !isKept[0];
            replica = new Replica(node, config, openedLog, found[0], vote, this, nowNs());
            repair.onOpened(replica, openedLog);
            runner.follow(opened.engine(), openedLog, this);
            applyNomination();
        });
    }

    /** Starts to take part in elections. */
    void start() {
        monitor.register(number, repair);
        monitor.register(number, agreement);
        disk.onLoop(this::tick);
    }

    private void tick() {
        if (leading) {
            runner.let(this::onTurnEnding); // responds to what is committed before a transfer ends this epoch
        }
        withReplica(mine -> {
            if (leaving) {
                mine.resign(nowNs());
            }
            assignment.reassign(mine, nowNs());
            isCopying = mine.isCopying();
            if (isCopying) {
                mine.onCopying(copying.getAsInt());
            }
            mine.onTick(nowNs());
            stuck.check(mine, !isServing() && diskWatch.condition().state() == DiskCondition.State.STALLED, nowNs());
            if (leading) {
                reporter.updateMembership(mine, nowNs());
            }
            if (assignment.hasMovedAway(mine)) {
                deleteReplica();
            }
        });
        runner.let(engine -> {
            if (replica != null) {
                agreement.onTick(replica, engine.state(), appliedPosition());
            }
        });
        if (!givenUp) {
            disk.later(TICK_MS, this::tick);
            repair.onTick(runner.failure().isPresent());
        }
    }

    // Deleting the replica

    private void deleteReplica() {
        LOG.info("partition {} has moved to nodes {}; deleting the local replica", number, assignment.voters());
        givenUp = true;
        monitor.unregister(number);
        PartitionLog old = log;
        detach("the partition has moved to other nodes");
        disk.whenIdle(() -> delete(old, true));
    }

    /** Retries until it succeeds, because the partition cannot be assigned to this node again before. */
    private void delete(@Nullable PartitionLog old, boolean first) {
        try {
            if (old != null) {
                old.close();
            }
            files.deleteAll();
        } catch (IOException | RuntimeException e) {
            if (first) {
                LOG.error("partition {}: cannot delete the local replica; retrying every second", number, e);
            }
            disk.later(DELETE_AGAIN_MS, () -> disk.whenIdle(() -> delete(null, false)));
            return;
        }
        whenGivenUp.run();
    }

    /**
     * Runs a step on the replica, if it is open, and ends the engine's turn. If the step loses leadership, the engine
     * is dropped at once: a client command could follow in this turn, and nothing may be appended.
     */
    private void withReplica(Consumer<Replica> step) {
        Replica mine = replica;
        if (mine != null) {
            runner.let(engine -> {
                step.accept(mine);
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
    void onImage(Partition newer, boolean isCurrent) {
        disk.onLoop(() -> {
            if (assignment.onImage(newer, isCurrent)) {
                reporter.onNomination();
                applyNomination();
            }
        });
    }

    /** The cluster has committed a level. Any thread. */
    void onLevel(int committed) {
        level.accumulateAndGet(committed, Math::max);
    }

    private void applyNomination() {
        transferWaits = false;
        if (assignment.hasNominee() && !leaving && !(leading && agreement.outranks(assignment.nominee()))) {
            if (leading && replica != null && assignment.hasSuccessorOf(replica)) {
                if (firstAskedEpoch != replica.epoch()) { // the controller's next nomination does not wait
                    firstAskedEpoch = replica.epoch();
                    runner.let(engine -> transferWaits = engine.awaitsResumptions());
                }
                if (transferWaits) {
                    return;
                }
                runner.let(PartitionEngine::prepareTransfer);
            }
            withReplica(mine -> assignment.nominate(mine, repair.isRebuilding(), nowNs()));
        }
    }

    /** Handles a message from another replica. Any thread. */
    void onMessage(int from, PeerMessage message) {
        disk.onLoop(() -> {
            if (replica == null) {
                repair.onNoResponse(message);
            } else if (replica.isLeading()
                    && message instanceof PeerMessage.VoteRequest request
                    && assignment.onCandidate(from, request.epoch(), replica)) {
                applyNomination();
            }
            withReplica(mine -> mine.onMessage(from, message, nowNs()));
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
        if (transferWaits && !engine.awaitsResumptions()) {
            transferWaits = false;
            disk.onLoop(this::applyNomination);
        }
        if (replica != null) {
            replica.onAppended(nowNs());
            syncEngine(engine, replica);
        }
    }

    @Override
    public void beforeFlush() {
        if (replica != null) {
            replica.sendSealed(nowNs());
        }
    }

    @Override
    public void onFlushed(PartitionEngine engine) {
        if (replica != null) {
            replica.onFlushed(nowNs());
            syncEngine(engine, replica);
        }
    }

    @Override
    public boolean isServing() {
        return reporter.isServing();
    }

    /** Makes the engine follow the replica's role and commit position. */
    private void syncEngine(PartitionEngine engine, Replica mine) {
        if (!leading) {
            if (mine.isServing(nowNs()) && engine.isFullyApplied()) {
                leading = true;
                LOG.info("partition {}: this node leads, epoch {}", number, mine.epoch());
                engine.lead(around.newIdentity(), around.nowMs());
                if (wasStandalone) {
                    engine.checkpoint(); // so that a copy of the log includes the current membership
                    wasStandalone = false;
                }
                engine.whenDone(() -> {
                    reporter.onServing(new PartitionIdentity(
                            engine.state().epoch(), engine.state().logId()));
                    reporter.update(mine);
                    runner.welcome();
                });
            }
        } else if (!mine.isLeading()) {
            resign(mine);
        } else {
            applyCommitted(engine, mine);
        }
        reporter.update(mine);
    }

    private void applyCommitted(PartitionEngine engine, Replica mine) {
        if (mine.commitPosition() > appliedPosition()) {
            engine.onCommitted(around.nowMs());
        }
    }

    private long appliedPosition() {
        return log == null ? 0 : log.appliedPosition();
    }

    /** After losing leadership, reopens the partition once pending disk work is done. */
    private void resign(Replica former) {
        LOG.info("partition {}: this node is no longer the leader", number);
        diskWatch.onLeadershipEnded(number);
        int next = former.leader(nowNs());
        detach(next < 0 ? "the leader has stepped down" : "node " + next + " is the leader");
        if (!leaving) {
            repair.openAgain(Optional.empty(), false);
        }
    }

    /** Drops the replica and the engine, and sends the clients to another node. */
    private void detach(String why) {
        Replica former = replica;
        reporter.onClosed();
        leading = false;
        isCopying = false;
        replica = null;
        repair.onClosed();
        runner.abdicate(why);
        whenResigned.run();
        if (former != null) {
            reporter.update(former);
        }
    }

    @Override
    public boolean recoversFrom(Throwable failure) {
        if (replica != null && !leaving && DiskStalledException.isBehind(failure)) {
            LOG.warn("a read hangs, reopening as a follower: partition={}", number);
            if (leading) {
                diskWatch.onLeadershipEnded(number);
            }
            detach("the disk of this node hangs");
            repair.openAgain(Optional.empty(), false);
            return true;
        }
        Optional<DamageLocation> damage = assignment.repairable(failure);
        if (damage.isEmpty() || replica == null || leaving) {
            return false;
        }
        LOG.warn(
                "read failed, reopening as a follower: partition={} damage={}",
                number,
                damage.get().description());
        repair.onReadFailed(damage.get());
        assignment.standBack(nowNs());
        detach("the replica on this node is being repaired");
        repair.openAgain(Optional.empty(), false);
        return true;
    }

    // Repair

    @Override
    public void requestCheckpoint() {
        runner.let(PartitionEngine::checkpoint);
    }

    @Override
    public void withdraw() {
        detach("the replica on this node is being repaired");
    }

    @Override
    public void fail(Throwable cause) {
        runner.failed(cause);
    }

    // Outbox

    @Override
    public boolean owesResponses() {
        // Unwritten batches count too, so that a node which stops in order has all that it has confirmed.
        return leading && log != null && Math.min(log.appliedPosition(), log.writtenPosition()) < log.endPosition();
    }

    @Override
    public Optional<List<Integer>> assignedReplicas() {
        return assignment.replicas();
    }

    @Override
    public boolean repairsState() {
        return true;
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
    public void save(StoredVote vote) {
        Replica mine = replica;
        disk.save(
                vote,
                () -> {
                    if (mine == replica) {
                        withReplica(same -> same.onSaved(vote, nowNs()));
                    }
                },
                runner::failed);
    }

    @Override
    public void read(ReadTask task) {
        Replica mine = replica;
        disk.read(Objects.requireNonNull(log, "the replica has no open log"), task, repair::onReadFailed, outcome -> {
            if (mine == replica) {
                withReplica(same -> {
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
                    withReplica(same -> then.run());
                }
            });
        });
    }

    @Override
    public void replace(ReceivedCopy copy) {
        detach("this node is installing a full copy of the log");
        repair.openAgain(Optional.of(copy), false);
    }

    @Override
    public void onOutdated(long votedEpoch) {
        reporter.onOutdated(votedEpoch);
    }

    @Override
    public void onBetter(int who) {
        reporter.onBetter(who);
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
    public long roomEndPosition() {
        return replica == null ? Long.MAX_VALUE : replica.roomEndPosition();
    }

    @Override
    public boolean mayDispatch() {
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
        return reporter.report(runner.failure().isPresent());
    }
}
