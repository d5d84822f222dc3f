package io.corduroy.server.partition;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.admin.RuleStanding;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogCopy;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.metrics.PartitionSnapshot;
import io.corduroy.server.partition.EngineTurns.FixedRole;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.SharedThread;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one partition: connects its engine to the event loop, clock, disk threads and clients. A disk failure or an
 * internal error stops the partition, not the process. Owned by the loop, except where a method says otherwise.
 */
public final class PartitionRunner implements PartitionShell, PartitionAcceptor {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionRunner.class);

    private final int number;
    private final Loop loop;
    private final DiskThreads disks;
    private final PartitionRouter router;
    private final EngineTurns turns;
    private final EngineDisk disk;
    private final PartitionClients clients;
    private final PartitionMetrics metrics;
    private final CompletableFuture<Throwable> failed = new CompletableFuture<>();
    final BackupHold backupHold;
    final MirroredPartition mirrored;

    private volatile long servingSinceMs = Long.MIN_VALUE;
    private volatile long followsFromPosition = -1;
    private @Nullable BrokerConfig fitted;
    private Consumer<Throwable> whenFailed = cause -> {};
    private Runnable whenAbdicated = () -> {};

    /**
     * Creates a runner without an engine, whose constructor needs the runner.
     *
     * @param number of the partition
     * @param loop owns the partition
     * @param router the router that it joins when started
     * @param clockMs the wall clock, or both clocks as a {@link NodeClock}
     */
    public PartitionRunner(int number, Loop loop, DiskThreads disks, PartitionRouter router, LongSupplier clockMs) {
        this.number = number;
        this.loop = loop;
        this.disks = disks;
        this.router = router;
        this.turns = new EngineTurns(loop, clockMs, router.access(), router.stalls(), this::failed);
        this.metrics = new PartitionMetrics(number, turns);
        this.backupHold = new BackupHold(number, turns);
        this.clients = new PartitionClients(number, turns, router.access(), backupHold, metrics.sends);
        this.disk = new EngineDisk(number, disks, turns, metrics.durableFlushes, router.mirrorBudget());
        this.mirrored = new MirroredPartition(number, turns, clients, disks.read(), router.fence());
    }

    /**
     * Starts a standalone partition with a recovered engine. Any thread.
     *
     * @param recoveredLog the engine's log, for metrics
     * @return completes when the partition is ready for clients; fails if it stops first
     */
    public CompletableFuture<PartitionIdentity> start(PartitionEngine recovered, PartitionLog recoveredLog) {
        CompletableFuture<PartitionIdentity> ready = new CompletableFuture<>();
        router.enter(this);
        loop.execute(() -> {
            whenFailed = ready::completeExceptionally;
            open(recovered, recoveredLog, FixedRole.STANDALONE);
            turns.guarded(running -> {
                running.onTimer(turns.clock.wallClockMs());
                running.whenDone(() -> turns.queue(same -> mirrored.enforceFence()));
                running.whenDone(() -> ready.complete(new PartitionIdentity(
                        running.state().epoch(), running.state().logId())));
            });
        });
        return ready;
    }

    // Replication

    /** Starts as a follower. On the loop. */
    public void follow(PartitionEngine following, PartitionLog openedLog, ReplicaRole role) {
        router.enter(this);
        followsFromPosition = openedLog.appliedPosition();
        open(following, openedLog, role);
        turns.askForEndOfTurn();
    }

    /** Passes on a policy that a replica has on its disk, committed or not. Any thread. */
    public void onPolicyFound(AccessPolicy stored) {
        router.access().onFound(stored);
    }

    /** Whether a snapshot shows only the checkpoint of a longer log, which a follower applies once it has a leader. Any thread. */
    public boolean isOfCheckpoint(PartitionSnapshot taken) {
        return taken.commitPosition() == followsFromPosition && taken.endPosition() > followsFromPosition;
    }

    private void open(PartitionEngine engine, PartitionLog log, ReplicaRole role) {
        turns.engine = engine;
        turns.log = log;
        turns.role = role;
        applyMemoryLimits();
    }

    /** Runs a step on the engine, unless there is none or it has failed. On the loop. */
    public void let(Consumer<PartitionEngine> step) {
        turns.guarded(step::accept);
    }

    /** Steps down: drops the engine and rejects its clients with NOT_LEADER. On the loop. */
    public void abdicate(String why) {
        turns.engine = null;
        turns.log = null;
        turns.rules = RuleStanding.UNKNOWN;
        disk.endCheckpoint();
        clients.redirectAll(why);
        whenAbdicated.run();
    }

    /**
     * Identifies a recovered partition.
     *
     * @param epoch the new epoch
     * @param logId random identity of its log
     */
    public record PartitionIdentity(long epoch, long logId) {}

    /**
     * Completes and flushes all earlier commands, and writes a checkpoint. Any thread.
     *
     * @return completes when the checkpoint is on disk, the partition has failed, or its leader has stepped down
     */
    public CompletableFuture<Void> stop() {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        LoopTasks.queue(loop, () -> {
            if (turns.failure() != null || turns.engine == null) {
                stopped.complete(null);
                return;
            }
            whenFailed = cause -> stopped.complete(null);
            whenAbdicated = () -> stopped.complete(null); // the callbacks below are dropped with the engine
            if (turns.role == FixedRole.STANDALONE) {
                turns.guarded(PartitionEngine::prepareStop); // a replica does so while its peers can still commit
            }
            turns.whenConfirmed(
                    PartitionEngine::whenDone,
                    () -> disk.checkpointAll(
                            () -> turns.guarded(PartitionEngine::checkpoint), () -> stopped.complete(null)));
        });
        return stopped;
    }

    /**
     * Reports that a disk failure or an internal error has stopped the partition. Any thread.
     *
     * @return completes with the cause, never exceptionally
     */
    public CompletableFuture<Throwable> whenFailed() {
        return failed.copy();
    }

    // Input from links

    @Override
    public int number() {
        return number;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void connect(ClientLogin client, ClientPort port) {
        clients.connect(client, port);
    }

    /** Sets whether another node is known to lead; if so, waiting clients are redirected. Any thread. */
    public void onLeader(boolean isAnotherNode) {
        LoopTasks.queue(loop, () -> clients.waiting.onLeader(isAnotherNode));
    }

    /** Attaches the waiting clients, now that this node leads. On the loop. */
    public void welcome() {
        clients.connectWaiting();
        turns.queue(running -> mirrored.enforceFence());
    }

    @Override
    public void execute(ClientInstanceId client, ClientFrame.Command command) {
        clients.execute(client, command);
    }

    @Override
    public void onWritable(ClientInstanceId client) {
        turns.guarded(running -> running.onWritable(client));
    }

    @Override
    public void disconnect(ClientInstanceId client, ClientPort port, boolean orderly) {
        clients.disconnect(client, port, orderly);
    }

    // Messages between partitions

    @Override
    public void toPartition(int partition, PartitionMessage message) {
        backupHold.emit(() -> router.tell(partition, message));
    }

    @Override
    public int partitionOf(DestinationName destination) {
        return router.partitionOf(destination);
    }

    @Override
    public long monotonicMs(long wallClockMs) {
        return turns.clock.monotonicMs();
    }

    @Override
    public long servingSinceMs() {
        return servingSinceMs;
    }

    /** Suspends or starts the grace periods of clients that were connected before a restart. Any thread. */
    public void setServing(boolean serving) {
        servingSinceMs = serving ? turns.clock.monotonicMs() : Long.MAX_VALUE;
    }

    @Override
    public int partitionCount() {
        return router.counts().active();
    }

    @Override
    public int hashModulus() {
        return router.counts().hashModulus();
    }

    @Override
    public int createdPartitionCount() {
        return router.counts().created();
    }

    /** Gives the access policy, or empty if this node does not lead the partition or it is not active yet. Any thread. */
    public void currentPolicy(Consumer<Optional<AccessPolicy>> then) {
        try {
            loop.execute(() -> then.accept(Optional.ofNullable(turns.engine)
                    .filter(running -> number <= partitionCount()
                            && (turns.role == FixedRole.STANDALONE || turns.isConfirmedLeader()))
                    .map(running -> running.state().access().policy())));
        } catch (RejectedExecutionException e) {
            then.accept(Optional.empty());
        }
    }

    /** Always deferred to a later turn, even if the sender is on the same loop. */
    void onPartitionMessage(PartitionMessage message) {
        turns.queue(running -> running.onPartitionMessage(message, turns.clock.wallClockMs()));
    }

    // Requests from the engine

    @Override
    public void submitFlush(LogKind name, FlushTask task) {
        disk.flush(name, task);
    }

    @Override
    public void submitRead(LogKind name, ReadTask task) {
        disk.read(name, task);
    }

    @Override
    public Optional<KafkaBatchDecoder> kafkaDecoder() {
        return installedKafkaDecoder();
    }

    /** The decoder of the Kafka module, if that is on the class path. */
    public static Optional<KafkaBatchDecoder> installedKafkaDecoder() {
        return KafkaModule.DECODER;
    }

    /** Looked up at the first use, which most nodes never make. */
    private static final class KafkaModule {
        static final Optional<KafkaBatchDecoder> DECODER = ServiceLoader.load(
                        KafkaBatchDecoder.class, PartitionRunner.class.getClassLoader())
                .findFirst();
    }

    @Override
    public void submitCheckpoint(CheckpointTask task) {
        disk.checkpoint(task);
    }

    @Override
    public void submitMaintenance(LogKind name, MaintenanceTask task) {
        disk.maintain(name, task);
    }

    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        clients.send(client, frame);
    }

    @Override
    public boolean isWritable(ClientInstanceId client) {
        return clients.isWritable(client);
    }

    @Override
    public boolean hasRoomFor(ClientInstanceId client, int bytes, boolean chunk) {
        return clients.hasRoomFor(client, bytes, chunk);
    }

    @Override
    public void wakeAt(long timeMs) {
        turns.wakeAt(timeMs);
    }

    @Override
    public void continueSoon() {
        LoopTasks.queue(loop, turns::askForEndOfTurn);
    }

    @Override
    public void pauseCommands(boolean paused) {
        clients.pauseCommands(paused);
    }

    @Override
    public void pauseCommands(ClientInstanceId client, boolean paused) {
        clients.pauseCommands(client, paused);
    }

    @Override
    public Optional<Forwarder> forwarder() {
        PartitionEngine asking = turns.engine;
        return Optional.of(new PartitionForwarder(
                router.forwarder,
                backupHold,
                callback -> turns.queue(running -> {
                    if (running == asking) {
                        callback.run();
                    }
                })));
    }

    @Override
    public void backUp(String label, BackupOutcome outcome) {
        SharedThread.of(() -> writeBackup(label, outcome), "corduroy-backup").start();
    }

    private void writeBackup(String label, BackupOutcome outcome) {
        try {
            BackupWriter.Written written = router.backUp(label);
            turns.queue(running -> outcome.done(written.location(), written.endPositions()));
        } catch (IOException | RuntimeException | Error e) {
            turns.queue(running -> outcome.failed("backup failed: " + e.getMessage()));
            LOG.warn("backup failed: name={}", label, e);
        }
    }

    @Override
    public boolean isOutOfSpace() {
        return router.mirrorBudget().isOutOfSpace(turns.clock.monotonicMs());
    }

    @Override
    public Map<AdminColumn, String> busyTimes() {
        return metrics.busyTimes(router.nodeCells());
    }

    @Override
    public boolean isSpaceScarce() {
        return router.disk().isSpaceScarce();
    }

    @Override
    public long mirrorKeepBytes() {
        return router.mirrorBudget().keepBytes(turns.clock.monotonicMs());
    }

    /** Whether any log of the node has just found the disk full, or nearly so. */
    boolean isDiskFull() {
        return router.mirrorBudget().isDiskFull(turns.clock.monotonicMs());
    }

    /** The mirrors as of the previous call; empty unless this node leads. Any thread; does not block. */
    public List<MirrorContacts.Status> mirrors() {
        return mirrored.mirrors();
    }

    /** Releases a completed or abandoned copy of the log. On the loop. */
    void unpin(LogCopy copy) {
        if (turns.log != null) {
            turns.log.release(copy);
        }
    }

    /** The read threads. */
    DiskTasks readers() {
        return disks.read();
    }

    /** Sets the memory limits of the engine, also of one that is being opened with former ones. Any thread. */
    public void resizeMemory(BrokerConfig config) {
        LoopTasks.queue(loop, () -> {
            fitted = config;
            applyMemoryLimits();
        });
    }

    private void applyMemoryLimits() {
        if (turns.engine != null && fitted != null) {
            turns.engine.resizeMemory(fitted);
        }
    }

    // Failure and metrics

    /** Why the partition stopped, if it did. Any thread. */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(turns.failure());
    }

    /** Whether its stored state has needed a repair since the node started. Any thread. */
    public boolean hasRepairedState() {
        return turns.hasRepairedState();
    }

    /** How its destinations compare with this node's configuration. Any thread. */
    public RuleStanding ruleStanding() {
        return turns.failure() == null ? turns.rules : RuleStanding.UNKNOWN;
    }

    /** Records the recovery time, for metrics. */
    public void onRecovered(long tookMs) {
        metrics.recoveryMs = tookMs;
    }

    /**
     * Samples the partition's metrics on its loop. Any thread.
     *
     * @param maxDestinations how many destinations are reported individually
     */
    public CompletableFuture<PartitionSnapshot> snapshot(int maxDestinations) {
        return metrics.snapshot(maxDestinations);
    }

    @Override
    public void failed(Throwable why) {
        if (turns.failure() != null || turns.role.recoversFrom(why)) {
            return;
        }
        turns.stop(why);
        whenFailed.accept(why);
        failed.complete(why);
        LOG.error(
                "PARTITION {} HAS STOPPED on this node and rejects requests until the server restarts; other partitions"
                        + " are not affected",
                number,
                why);
        // Pending responses will never be sent, so detach the clients; they can retry.
        clients.refuseAll(
                ErrorCode.PARTITION_FAILED,
                "partition " + number + " has stopped: " + Objects.toString(why.getMessage(), why.toString()));
    }
}
