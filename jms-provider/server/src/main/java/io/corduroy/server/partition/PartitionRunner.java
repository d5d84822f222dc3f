package io.corduroy.server.partition;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.ClientInfo;
import io.corduroy.broker.LogName;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogCopy;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.server.metrics.DestinationSnapshot;
import io.corduroy.server.metrics.PartitionSnapshot;
import io.corduroy.transport.Cancellable;
import io.corduroy.transport.Loop;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one partition: connects its engine to the event loop, clock, disk threads and clients. A disk failure or an
 * internal error stops the partition, not the process. Owned by the loop, except where a method says otherwise.
 *
 * <p>In each turn of the loop the engine receives the inputs one by one. At the end of the turn it seals the batch,
 * starts a flush if none is running, applies and dispatches. Inputs that arrive together are thus written together,
 * without a timer.
 */
public final class PartitionRunner implements PartitionShell, PartitionDoor {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionRunner.class);
    private static final long NEVER = Long.MAX_VALUE;
    private static final int LONGEST_WAIT_MS = 2_000;

    private final int number;
    private final Loop loop;
    private final DiskThreads disks;
    private final Neighbours neighbours;
    private final LongSupplier clockMs;
    private volatile long servingSinceMs = Long.MIN_VALUE;
    private final EngineDisk disk;

    // Owned by the loop, once it has been started.
    private final Map<ClientInstanceId, ClientPort> ports = new HashMap<>();
    private final TrafficRates traffic = new TrafficRates();
    private final TrafficCounters counters = new TrafficCounters();
    private final SendTimer sends = new SendTimer();
    private @Nullable PartitionEngine engine;
    private @Nullable BrokerConfig fitted;
    private @Nullable ReplicaSide replica;
    private @Nullable PartitionLog log;
    private @Nullable Cancellable timer;
    private long timerAtMs = NEVER;
    private final Queue<EngineDisk.Step> atNextTurnEnd = new ArrayDeque<>();
    private Consumer<Throwable> whenFailed = cause -> {};
    private boolean alone;
    private boolean ledElsewhere;
    private final WaitingRoom waiting = new WaitingRoom();
    private final Silence silence = new Silence();
    private boolean endOfTurnAsked;
    private boolean commandsPaused;
    private final Set<ClientInstanceId> pausedClients = new HashSet<>();
    private final CompletableFuture<Throwable> failed = new CompletableFuture<>();
    private volatile @Nullable Throwable failure;
    private volatile long recoveryMs;

    /**
     * Creates a runner without an engine, whose constructor needs the runner.
     *
     * @param number of the partition
     * @param loop owns the partition
     * @param neighbours the router that it joins when started
     * @param clockMs wall clock
     */
    public PartitionRunner(int number, Loop loop, DiskThreads disks, Neighbours neighbours, LongSupplier clockMs) {
        this.number = number;
        this.loop = loop;
        this.disks = disks;
        this.neighbours = neighbours;
        this.clockMs = clockMs;
        this.disk = new EngineDisk(loop, disks, new DiskTurns());
    }

    /**
     * Starts a standalone partition with a recovered engine. Any thread.
     *
     * @param recoveredLog the engine's log, for metrics
     * @return completes when the partition is ready for clients; fails if it stops first
     */
    public CompletableFuture<PartitionIdentity> start(PartitionEngine recovered, PartitionLog recoveredLog) {
        CompletableFuture<PartitionIdentity> ready = new CompletableFuture<>();
        neighbours.enter(this);
        loop.execute(() -> {
            whenFailed = ready::completeExceptionally;
            engine = recovered;
            applyMemoryLimits();
            log = recoveredLog;
            alone = true;
            guarded(running -> {
                running.onTimer(clockMs.getAsLong());
                running.whenDone(() -> ready.complete(new PartitionIdentity(
                        running.state().epoch(), running.state().logId())));
            });
        });
        return ready;
    }

    // Replication

    /** The replica beside the engine; it decides whether this partition leads. Called on the loop. */
    public interface ReplicaSide {
        /** Called before the engine ends its turn, so that it can dispatch what is committed by now. */
        void onTurnEnding(PartitionEngine running);

        /** Called after the engine has ended its turn. */
        void onTurnEnd(PartitionEngine running);

        /** Called after the engine has handled a flush of the durable log. */
        void onFlushed(PartitionEngine running);

        /** Whether this node leads the partition and can accept clients. */
        boolean isServing();

        /** Whether it is certain that no other node has become leader. */
        boolean mayHandOut();

        /** Offers a failure to the replica. If it returns true, it has dropped the engine and will open a new one. */
        default boolean recoversFrom(Throwable failure) {
            return false;
        }
    }

    /** Starts as a follower. On the loop. */
    public void follow(PartitionEngine following, PartitionLog openedLog, ReplicaSide side) {
        neighbours.enter(this);
        engine = following;
        applyMemoryLimits();
        log = openedLog;
        replica = side;
        askForEndOfTurn();
    }

    /** Runs a step on the engine, unless there is none or it has failed. On the loop. */
    public void let(Consumer<PartitionEngine> step) {
        guarded(step::accept);
    }

    /** Steps down: drops the engine and rejects its clients with NOT_LEADER. On the loop. */
    public void abdicate(String why) {
        engine = null;
        log = null;
        commandsPaused = false;
        pausedClients.clear();
        disk.endCheckpoint();
        List.copyOf(ports.values()).forEach(port -> port.refuse(ErrorCode.NOT_LEADER, why));
        ports.clear();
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
     * @return completes when the checkpoint is on disk or the partition has failed
     */
    public CompletableFuture<Void> stop() {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        later(() -> {
            if (failure != null || engine == null) {
                stopped.complete(null);
                return;
            }
            whenFailed = cause -> stopped.complete(null);
            if (alone) {
                guarded(PartitionEngine::prepareStop); // a replica does so while its peers can still commit
            }
            whenAnswered(
                    PartitionEngine::whenDone,
                    () -> disk.checkpointAll(() -> guarded(PartitionEngine::checkpoint), () -> stopped.complete(null)));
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
        if (failure == null && !alone && (replica == null || !replica.isServing())) {
            askToWait(client, port);
            return;
        }
        if (engine != null && !engine.admits(client.instance(), client.vouchedUser())) {
            port.refuse(ErrorCode.NOT_AUTHORIZED, "this connection belongs to another user");
            return;
        }
        ports.put(client.instance(), port);
        if (commandsPaused || pausedClients.contains(client.instance())) {
            port.pauseReading(number);
        }
        ClientInfo info = new ClientInfo(
                client.resumable(),
                client.clientId(),
                client.vouchedUser(),
                client.userIdRequired(),
                client.protocolVersion(),
                neighbours.access().subjectOf(client.identity()));
        guarded(running -> running.onConnected(client.instance(), info));
    }

    private void askToWait(ClientLogin client, ClientPort port) {
        if (ledElsewhere) {
            port.refuse(ErrorCode.NOT_LEADER, "another node leads partition " + number);
            return;
        }
        if (waiting.isEmpty()) {
            loop.schedule(
                    LONGEST_WAIT_MS, () -> waiting.sendAway("timed out waiting for a leader of partition " + number));
        }
        waiting.enter(client, port);
    }

    /** Sets whether another node is known to lead; if so, waiting clients are redirected. Any thread. */
    public void onLeader(boolean isAnotherNode) {
        later(() -> {
            ledElsewhere = isAnotherNode;
            if (isAnotherNode) {
                waiting.sendAway("another node leads partition " + number);
            }
        });
    }

    /** Attaches the waiting clients, now that this node leads. On the loop. */
    public void welcome() {
        for (WaitingRoom.Visitor visitor : waiting.letIn()) {
            connect(visitor.client(), visitor.port());
            visitor.commands().forEach(command -> execute(visitor.client().instance(), command));
        }
    }

    @Override
    public void execute(ClientInstanceId client, ClientFrame.Command command) {
        if (!waiting.isEmpty() && waiting.take(client, command)) {
            return;
        }
        if (failure != null) {
            ClientPort port = ports.get(client);
            if (port != null) {
                FailedPartition.answer(command, port);
            }
            return;
        }
        if (command instanceof ClientFrame.Send send) {
            sends.onSend(send.producer(), send.sequence(), loop.nowNs());
        }
        guarded(running -> running.onCommand(client, command, clockMs.getAsLong()));
    }

    @Override
    public void onWritable(ClientInstanceId client) {
        guarded(running -> running.onWritable(client));
    }

    @Override
    public void disconnect(ClientInstanceId client, ClientPort port, boolean orderly) {
        if (waiting.leave(client, port) || failure != null) {
            ports.remove(client, port);
            if (orderly) {
                port.onFarewell(number);
            }
            return;
        }
        if (orderly) {
            // Its sessions end only after the responses to all its earlier commands.
            whenAnswered((running, task) -> running.whenDone(client, task), () -> leave(client, port));
        } else if (ports.remove(client, port)) { // otherwise it has already attached on a newer link
            guarded(running -> running.onDisconnected(client, false, clockMs.getAsLong()));
        }
    }

    private void leave(ClientInstanceId client, ClientPort port) {
        if (ports.get(client) != port) {
            sayFarewell(port);
            return;
        }
        guarded(
                running -> { // if the partition stops meanwhile, refuse() completes the Bye
                    running.onDisconnected(client, true, clockMs.getAsLong());
                    running.whenGone(client, () -> {
                        ports.remove(client, port);
                        sayFarewell(port);
                    });
                });
    }

    private void sayFarewell(ClientPort port) {
        if (silence.isOn()) {
            silence.keep(() -> port.onFarewell(number));
        } else {
            port.onFarewell(number);
        }
    }

    // Messages between partitions

    @Override
    public void toPartition(int partition, PartitionMessage message) {
        if (silence.isOn()) {
            silence.keep(() -> toPartition(partition, message));
            return;
        }
        neighbours.tell(partition, message);
    }

    @Override
    public int partitionOf(DestinationName destination) {
        return neighbours.partitionOf(destination);
    }

    @Override
    public long servingSinceMs() {
        return servingSinceMs;
    }

    /** Suspends or starts the grace periods of clients that were connected before a restart. Any thread. */
    public void setServing(boolean serving) {
        servingSinceMs = serving ? clockMs.getAsLong() : Long.MAX_VALUE;
    }

    @Override
    public int partitionCount() {
        return neighbours.counts().active();
    }

    @Override
    public int hashModulus() {
        return neighbours.counts().hashModulus();
    }

    @Override
    public int createdPartitionCount() {
        return neighbours.counts().created();
    }

    /** Gives the access policy, or empty if this node does not lead the partition or it is not active yet. Any thread. */
    public void currentPolicy(Consumer<Optional<AccessPolicy>> then) {
        try {
            loop.execute(() -> then.accept(Optional.ofNullable(engine)
                    .filter(running -> number <= partitionCount() && (alone || isInOffice()))
                    .map(running -> running.state().access().policy())));
        } catch (RejectedExecutionException e) {
            then.accept(Optional.empty());
        }
    }

    /** Always deferred to a later turn, even if the sender is on the same loop. */
    void onPartitionMessage(PartitionMessage message) {
        tell(running -> running.onPartitionMessage(message, clockMs.getAsLong()));
    }

    // Requests from the engine

    @Override
    public void submitFlush(LogName name, FlushTask task) {
        disk.flush(name, task);
    }

    @Override
    public void submitRead(LogName name, ReadTask task) {
        disk.read(name, task);
    }

    @Override
    public void submitCheckpoint(CheckpointTask task) {
        disk.checkpoint(task);
    }

    @Override
    public void submitMaintenance(LogName name, MaintenanceTask task) {
        disk.maintain(name, task);
    }

    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        if (silence.isOn()) {
            silence.keep(() -> send(client, frame));
            return;
        }
        if (frame instanceof ServerFrame.SendConfirmed confirmed) {
            sends.onConfirmed(confirmed.producer(), confirmed.firstSequence(), confirmed.lastSequence(), loop.nowNs());
        } else if (frame instanceof ServerFrame.SendRejected rejected) {
            sends.release(rejected.producer(), rejected.sequence());
        }
        ClientPort port = ports.get(client);
        if (port != null) {
            port.send(frame);
        }
    }

    @Override
    public boolean isWritable(ClientInstanceId client) {
        ClientPort port = ports.get(client);
        return port != null && port.isWritable();
    }

    @Override
    public void wakeAt(long timeMs) {
        if (timeMs >= timerAtMs) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerAtMs = timeMs;
        timer = loop.schedule(Math.max(0, timeMs - clockMs.getAsLong()), this::onTimer);
    }

    @Override
    public void continueSoon() {
        later(this::askForEndOfTurn);
    }

    @Override
    public void pauseCommands(boolean paused) {
        commandsPaused = paused;
        List.copyOf(ports.keySet()).forEach(this::updateReading);
    }

    @Override
    public void pauseCommands(ClientInstanceId client, boolean paused) {
        if (paused) {
            pausedClients.add(client);
        } else {
            pausedClients.remove(client);
        }
        updateReading(client);
    }

    private void updateReading(ClientInstanceId client) {
        ClientPort port = ports.get(client);
        if (port != null && (commandsPaused || pausedClients.contains(client))) {
            port.pauseReading(number);
        } else if (port != null) {
            port.resumeReading(number);
        }
    }

    @Override
    public Optional<Forwarder> forwarder() {
        PartitionEngine asking = engine;
        return Optional.of(new PartitionForwarder(
                neighbours.forwarder,
                callback -> tell(running -> {
                    if (running == asking) {
                        callback.run();
                    }
                })));
    }

    @Override
    public void backUp(String label, BackupOutcome outcome) {
        Thread writer = new Thread(() -> writeBackup(label, outcome), "corduroy-backup");
        writer.setDaemon(true);
        writer.start();
    }

    private void writeBackup(String label, BackupOutcome outcome) {
        try {
            Backups.Written written = neighbours.backUp(label);
            tell(running -> outcome.done(written.location(), written.endPositions()));
        } catch (IOException | RuntimeException e) {
            LOG.warn("backup failed: name={}", label, e);
            tell(running -> outcome.failed("backup failed: " + e.getMessage()));
        }
    }

    /** Pins the log for a backup and holds back all output until {@link #speak}. On the loop. */
    LogCopy holdInSilence() throws IOException {
        LogCopy copy = log == null || !isInOffice() || silence.isOn() ? null : log.copy();
        if (copy == null) {
            throw new IOException("partition " + number
                    + " is offline on this node, has another leader, or has too many backups in progress");
        }
        silence.begin(copy, loop);
        return copy;
    }

    /** Sends the held output. Returns whether the hold lasted until now and this node is still leader. On the loop. */
    boolean speak(LogCopy since) {
        return silence.end(since) && isInOffice();
    }

    private boolean isInOffice() {
        PartitionEngine running = engine;
        return running != null && failure == null && running.isLeading() && (replica == null || replica.mayHandOut());
    }

    /** The read threads. */
    DiskTasks readers() {
        return disks.read();
    }

    /** Unpins a completed or abandoned copy. On the loop. */
    void release(LogCopy copy) {
        if (log != null) {
            log.release(copy);
        }
    }

    @Override
    public void failed(Throwable why) {
        fail(why);
    }

    // Turns

    /** Runs a step on the engine and schedules the end of the turn. An exception stops the partition. */
    private void guarded(EngineDisk.Step step) {
        PartitionEngine running = engine;
        if (failure != null || running == null) {
            return;
        }
        try {
            step.run(running);
            askForEndOfTurn();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void askForEndOfTurn() {
        if (!endOfTurnAsked) {
            endOfTurnAsked = true;
            loop.atEndOfTurn(this::endTurn);
        }
    }

    private void endTurn() {
        endOfTurnAsked = false;
        PartitionEngine running = engine;
        if (failure != null || running == null) {
            return;
        }
        try {
            if (replica != null) {
                replica.onTurnEnding(running);
            }
            running.onTurnEnd(clockMs.getAsLong());
            neighbours.access().offer(running.state().access().policy());
            if (replica != null) {
                replica.onTurnEnd(running);
            }
            while (!atNextTurnEnd.isEmpty()) {
                atNextTurnEnd.remove().run(running);
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    /** Runs a task once all earlier commands are applied and the end of that turn has sent their confirmations. */
    private void whenAnswered(BiConsumer<PartitionEngine, Runnable> whenDone, Runnable task) {
        atNextTurnEnd.add(running -> whenDone.accept(running, () -> atNextTurnEnd.add(later -> task.run())));
        askForEndOfTurn();
    }

    private void onTimer() {
        timer = null;
        timerAtMs = NEVER;
        guarded(running -> running.onTimer(clockMs.getAsLong()));
    }

    /** Sets the memory limits of the engine, also of one that is being opened with former ones. Any thread. */
    public void resizeMemory(BrokerConfig config) {
        later(() -> {
            fitted = config;
            applyMemoryLimits();
        });
    }

    private void applyMemoryLimits() {
        if (engine != null && fitted != null) {
            engine.resizeMemory(fitted);
        }
    }

    /** Queues a step from another thread or partition. */
    private void tell(EngineDisk.Step step) {
        later(() -> guarded(step));
    }

    private void later(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug(
                    "partition {}: event loop stopped; discarding a task result",
                    number,
                    e); // as in a crash; recovery handles it
        }
    }

    private final class DiskTurns implements EngineDisk.Turns {
        @Override
        public @Nullable PartitionEngine asking() {
            return engine;
        }

        @Override
        public void now(@Nullable PartitionEngine asking, EngineDisk.Step step) {
            if (asking == null || asking == engine) {
                guarded(step);
            }
        }

        @Override
        public void soon(@Nullable PartitionEngine asking, EngineDisk.Step step) {
            later(() -> now(asking, step));
        }

        @Override
        public void soon(Runnable task) {
            later(task);
        }

        @Override
        public void onFlushed(PartitionEngine running, LogName name, FlushTask.Result result) {
            running.onFlushed(name, result, clockMs.getAsLong());
            if (replica != null && name == LogName.DURABLE) {
                replica.onFlushed(running);
            }
        }
    }

    // Failure and metrics

    /** Why the partition stopped, if it did. Any thread. */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Records the recovery time, for metrics. */
    public void onRecovered(long tookMs) {
        recoveryMs = tookMs;
    }

    /**
     * Samples the partition's metrics on its loop. Any thread.
     *
     * @param maxDestinations how many destinations are reported individually
     */
    public CompletableFuture<PartitionSnapshot> snapshot(int maxDestinations) {
        CompletableFuture<PartitionSnapshot> taken = new CompletableFuture<>();
        try {
            loop.execute(() -> {
                PartitionEngine running = engine;
                PartitionLog of = log;
                if (running == null || of == null) {
                    taken.completeExceptionally(new IllegalStateException("partition " + number + " is being opened"));
                } else {
                    taken.complete(look(running, of, maxDestinations));
                }
            });
        } catch (RejectedExecutionException e) {
            taken.completeExceptionally(e);
        }
        return taken;
    }

    private PartitionSnapshot look(PartitionEngine running, PartitionLog of, int maxDestinations) {
        DestinationRanking ranking = new DestinationRanking(running, traffic, clockMs.getAsLong());
        List<DestinationSnapshot> deepest = ranking.deepest(maxDestinations, counters);
        return new PartitionSnapshot(
                number,
                failure != null,
                running.state().epoch(),
                of.endPosition(),
                of.appliedPosition(),
                of.endPosition() - of.writtenPosition(),
                of.segments().size(),
                running.state().destinations().size(),
                running.state().clients().size(),
                ranking.messages(),
                ranking.rates(),
                recoveryMs,
                disk.durableFlushes(),
                deepest,
                running.isLeading() && failure == null,
                counters.total(),
                sends.latency,
                ranking.deepestSubscriptions(maxDestinations));
    }

    private void fail(Throwable why) {
        if (failure != null || (replica != null && replica.recoversFrom(why))) {
            return;
        }
        failure = why;
        whenFailed.accept(why);
        failed.complete(why);
        LOG.error(
                "PARTITION {} HAS STOPPED on this node and rejects requests until the server restarts; other partitions"
                        + " are not affected",
                number,
                why);
        if (timer != null) {
            timer.cancel();
        }
        // Pending responses will never be sent, so detach the clients; they can retry.
        List.copyOf(ports.values())
                .forEach(port -> port.refuse(
                        ErrorCode.PARTITION_FAILED,
                        "partition " + number + " has stopped: " + Objects.toString(why.getMessage(), why.toString())));
    }
}
