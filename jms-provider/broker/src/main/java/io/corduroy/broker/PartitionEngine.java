package io.corduroy.broker;

import io.corduroy.broker.admin.AdminTables;
import io.corduroy.broker.admin.Administration;
import io.corduroy.broker.admin.IncrementalTasks;
import io.corduroy.broker.admin.OldestMessages;
import io.corduroy.broker.admin.PolicyReplication;
import io.corduroy.broker.admin.TransactionTable;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.WorkScheduler;
import io.corduroy.broker.command.CommandRouter;
import io.corduroy.broker.command.CommandSizes;
import io.corduroy.broker.command.DeferredCommands;
import io.corduroy.broker.command.FrameRules;
import io.corduroy.broker.command.RequestLimits;
import io.corduroy.broker.command.Revocations;
import io.corduroy.broker.command.SessionCleanup;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.connection.AwaitedClients;
import io.corduroy.broker.consume.Deliveries;
import io.corduroy.broker.consume.PartitionDeliveryPort;
import io.corduroy.broker.consume.Subscriptions;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.BoundQueueDepths;
import io.corduroy.broker.destination.DeadLetterCopies;
import io.corduroy.broker.destination.DeadLetterRouter;
import io.corduroy.broker.destination.Deletions;
import io.corduroy.broker.destination.LayoutFence;
import io.corduroy.broker.destination.Outboxes;
import io.corduroy.broker.destination.Placement;
import io.corduroy.broker.destination.Quotas;
import io.corduroy.broker.destination.VirtualTopics;
import io.corduroy.broker.destination.WildcardReplication;
import io.corduroy.broker.destination.WildcardTopics;
import io.corduroy.broker.group.GroupCoordinator;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.port.Logs;
import io.corduroy.broker.port.ReplicaView;
import io.corduroy.broker.replay.ReplayService;
import io.corduroy.broker.send.Sends;
import io.corduroy.broker.state.Client;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.Liveness;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.storage.FlushScheduler;
import io.corduroy.broker.storage.FollowerApplier;
import io.corduroy.broker.storage.LogMaintenance;
import io.corduroy.broker.storage.StateRecovery;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.broker.timer.DropOldest;
import io.corduroy.broker.timer.Expiry;
import io.corduroy.broker.timer.PartitionTimers;
import io.corduroy.broker.timer.Redelivery;
import io.corduroy.broker.timer.RetentionMeasure;
import io.corduroy.broker.timer.RetentionSweep;
import io.corduroy.broker.timer.SelectorSweep;
import io.corduroy.broker.transaction.InDoubtTransactions;
import io.corduroy.broker.transaction.TransactionCoordinator;
import io.corduroy.broker.transaction.Transactions;
import io.corduroy.broker.transaction.XABranches;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogFullException;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One partition: its two logs, its state machine and its deliveries, composed without a thread, a clock or a file.
 *
 * <p>Life: make it, {@link #recover}, then tell it what happens. After every burst of events (one is enough) call
 * {@link #onTurnEnd}: it applies what came to the transient log, dispatches, and starts a flush if none runs. Answers to
 * what has to be durable come after {@link #onFlushed}, in the order of the commands. All methods are for the one
 * thread that owns the partition; times are milliseconds since 1970 and never run backwards by more than a client
 * may notice.
 *
 * <p>After {@link PartitionShell#failed} it answers every command with {@link ErrorCode#PARTITION_FAILED} and does nothing else.
 */
public final class PartitionEngine {
    private static final int TURNS_PER_RUN = 64;

    private final int partition;
    private final BrokerConfig config;
    private final Logs logs;
    private final PartitionShell shell;
    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final AttachedClients clients;
    private final AwaitedClients awaited;
    private final Transactions transactions;
    private final InDoubtTransactions inDoubt;
    private final Agreement agreement;
    private final Sends sends;
    private final GroupCoordinator groups;
    private final StreamReads streams;
    private final RequestLimits limits;
    private final Deliveries deliveries;
    private final CommandRouter router;
    private final DeferredCommands heldBack;
    private final WorkScheduler slices;
    private final IncrementalTasks chores = new IncrementalTasks();
    private final ReplayService replays;
    private final AdminTables tables;
    private final PartitionTimers clockwork;
    private final Outboxes outboxes;
    private final VirtualTopics virtualTopics;
    private final WildcardTopics wildcards;
    private final WildcardReplication wildcardCopies;
    private final LayoutFence fence;
    private final DeadLetterCopies copies;
    private final PolicyReplication policies;
    private final Redelivery redelivery;
    private final OldestMessages oldest;
    private final FlushScheduler flushes;
    private final LogMaintenance maintenance;
    private final FollowerApplier folding;
    private final Replication replication;

    private boolean started;
    private boolean following;
    private @Nullable Throwable failure;
    private boolean paused;
    private long wakeAskedForMs = Long.MAX_VALUE;

    /**
     * Composes a partition.
     *
     * @param partition its number, 1 or more
     * @param log as opened, not replayed yet
     * @param transientLog replayed (it is empty) and without an epoch
     * @throws IllegalArgumentException if a log has no room for the messages that the configuration lets in
     */
    public PartitionEngine(
            int partition, BrokerConfig config, PartitionLog log, PartitionLog transientLog, PartitionShell shell) {
        this(partition, config, log, transientLog, shell, new Alone(log, shell));
    }

    /** Composes a partition whose log has other replicas; {@link #follow} comes next, not {@link #recover}. */
    public PartitionEngine(
            int partition,
            BrokerConfig config,
            PartitionLog log,
            PartitionLog transientLog,
            PartitionShell shell,
            Replication replication) {
        config.requireFit(log.config());
        config.requireFit(transientLog.config());
        this.partition = partition;
        this.config = config;
        this.logs = new Logs(log, transientLog);
        this.shell = shell;
        Effects effects = new ShellEffects(partition, shell);
        ReplicaView replica = new ReplicationAdapter(replication);
        LaneMemory lanes = new LaneMemory(config.laneMemoryBytes(), config.entriesPerChunk(), log::read);
        state = new PartitionState(new LogLiveness(log), new LogLiveness(transientLog), lanes);
        journal = new Journal(log, transientLog, state, config, replica, effects);
        heldBack = new DeferredCommands(log, transientLog, journal);
        slices = new WorkScheduler(shell.messagesPerSlice(), config.memoryBytes(), journal::whenApplied);
        PartitionDeliveryPort port = new PartitionDeliveryPort(partition, config, logs, state, journal, effects);
        dispatcher = new Dispatcher(port, config.memoryBytes());
        awaited = new AwaitedClients(state, journal, dispatcher);
        oldest = new OldestMessages(state, port, dispatcher);
        Placement placement = new Placement(partition, effects);
        fence = new LayoutFence(state, journal, placement, effects);
        Deletions deletions = new Deletions(state, journal, dispatcher, fence);
        outboxes = new Outboxes(partition, state, journal, placement, deletions, effects);
        BoundQueueDepths depths = new BoundQueueDepths(state, journal, outboxes, effects);
        virtualTopics = new VirtualTopics(state, journal, outboxes, depths);
        wildcards = new WildcardTopics(partition, config, state, journal);
        wildcardCopies = new WildcardReplication(
                partition,
                state,
                journal,
                effects,
                (to, version, copy) -> shell.toPartition(to, new PartitionMessage.Wildcard(partition, version, copy)));
        copies = new DeadLetterCopies(logs, state, journal, dispatcher, outboxes);
        DeadLetterRouter removals = new DeadLetterRouter(state, journal, placement, outboxes, copies);
        redelivery = new Redelivery(state, journal, removals, dispatcher, config.memoryBytes());
        inDoubt = new InDoubtTransactions(state, journal, effects);
        TransactionCoordinator decider = new TransactionCoordinator(state.preparations(), journal, effects);
        transactions = new Transactions(partition, state, journal, inDoubt, decider, redelivery);
        clients = new AttachedClients(partition, config, state, journal, awaited, effects, slices);
        XABranches branches = new XABranches(partition, state, journal, clients, transactions, inDoubt, decider);
        agreement = new Agreement(partition, state, journal, clients, transactions, inDoubt, decider);
        limits = new RequestLimits(partition, config, state, journal, clients);
        Quotas quotas = new Quotas(state, journal, depths);
        sends = new Sends(
                partition, config, state, journal, deletions, placement, quotas, transactions, clients, limits.memory);
        SelectorSweep selectors = new SelectorSweep(state, journal, port, dispatcher);
        Expiry expiry = new Expiry(state, journal, dispatcher, removals, selectors);
        port.use(expiry);
        deliveries = new Deliveries(state, journal, dispatcher, transactions, redelivery, clients);
        Subscriptions subscriptions = new Subscriptions(state, journal, deliveries, transactions);
        RetentionSweep retention = new RetentionSweep(partition, state, journal);
        RetentionMeasure measure = new RetentionMeasure(state, journal, port, dispatcher);
        DropOldest dropOldest = new DropOldest(state, journal, dispatcher, quotas, removals, selectors);
        clockwork = new PartitionTimers(state, journal, redelivery, selectors, expiry, dropOldest, retention, measure);
        replays = new ReplayService(state, journal, dispatcher, port, log);
        tables = new AdminTables(partition, state, dispatcher, log);
        TransactionTable transactionTable = new TransactionTable(partition, state, inDoubt);
        FrameRules rules = new FrameRules(config, state, placement, branches);
        streams = new StreamReads(partition, config, state, journal, log, dispatcher, rules::denialToRead);
        Revocations revocations = new Revocations(partition, journal, clients, deliveries, rules);
        policies = new PolicyReplication(partition, config, state, journal, effects, revocations::onPolicyApplied);
        Administration administration = new Administration(
                partition,
                config,
                state,
                journal,
                clients,
                dispatcher,
                port,
                chores,
                tables,
                transactionTable,
                branches,
                placement,
                deletions,
                fence,
                outboxes,
                policies,
                streams,
                replays,
                effects);
        groups = new GroupCoordinator(partition, config, state, journal, placement, replication::mayHandOut);
        router = new CommandRouter(
                partition,
                config,
                state,
                journal,
                clients,
                sends,
                groups,
                streams,
                limits,
                transactions,
                branches,
                deliveries,
                subscriptions,
                administration,
                placement,
                fence,
                wildcards,
                rules);
        clients.use(new SessionCleanup(sends, transactions, inDoubt, deliveries));
        boolean replicated = !(replication instanceof Alone);
        flushes = new FlushScheduler(
                logs, journal, effects, replicated, replicated && config.durability() == Durability.FORCED);
        maintenance = new LogMaintenance(config, logs, state, journal, effects, replica);
        this.replication = replication;
        folding = new FollowerApplier(log, state, replica, effects);
    }

    // Beginning

    /**
     * Rebuilds the state from the log and begins a new epoch. Blocks on the disk; call it before the loop runs.
     *
     * @param opened the log that this was made with
     * @param newLogId random identity for a log that is empty; ignored otherwise
     * @throws IOException if the log cannot be read
     */
    public void recover(OpenedLog opened, long newLogId, long nowMs) throws IOException {
        journal.setNow(nowMs);
        new StateRecovery(partition, logs.durable(), state).run(opened);
        logs.durable().beginEpoch(Math.max(logs.durable().epoch(), state.epoch()) + 1);
        begin(newLogId);
    }

    /**
     * Begins as a replica that does not lead: takes the state from the newest checkpoint and applies no more than is known to be committed. Blocks on the disk; call it before
     * the loop runs.
     *
     * @param opened the log that this was made with
     * @param replicas takes what the checkpoint keeps for {@link Replication}, if there is one
     * @param found takes every batch behind the checkpoint
     * @throws IOException if the log cannot be read
     */
    public void follow(OpenedLog opened, Consumer<ByteBuffer> replicas, OpenedLog.BatchConsumer found, long nowMs)
            throws IOException {
        journal.setNow(nowMs);
        following = true;
        flushes.setFollowing(true);
        new StateRecovery(partition, logs.durable(), state).restore(opened, replicas);
        opened.inspect(found);
        maintenance.hurry();
    }

    /** Whether it has begun an epoch and takes commands: what it has applied is all that was ever confirmed. */
    public boolean isLeading() {
        return started && !following;
    }

    /** Whether everything in the log is applied: only then can it {@link #lead}. */
    public boolean isFolded() {
        return logs.durable().appliedPosition() == logs.durable().endPosition();
    }

    /**
     * This replica leads from now on. Its log has begun the epoch, and all in it is committed and applied. There is no way back: a partition that leads no more is opened
     * again.
     *
     * @param newLogId random identity for a log that is new
     */
    public void lead(long newLogId, long nowMs) {
        if (!following || !isFolded()) {
            throw new IllegalStateException(
                    "partition " + partition + " is not a follower, or has not applied all of its log");
        }
        journal.setNow(nowMs);
        following = false;
        flushes.setFollowing(false);
        begin(newLogId);
    }

    private void begin(long newLogId) {
        state.listen(new LeaderListener(sends, transactions, redelivery, dispatcher));
        redelivery.onRecovered();
        transactions.onEpochStarted();
        agreement.onEpochStarted(config.graceMs());
        deliveries.onEpochStarted();
        groups.onEpochStarted();
        beginEpoch(newLogId);
        maintenance.hurry();
    }

    private void beginEpoch(long newLogId) {
        long epoch = logs.durable().epoch();
        logs.transientLog().beginEpoch(Math.max(epoch, logs.transientLog().epoch() + 1));
        if (state.logId() == 0) {
            journal.append(journal.write.partitionCreated(newLogId));
        }
        journal.append(journal.write.epochStarted(epoch));
        journal.raiseLevel();
        List<Client> earlier = clients.attached();
        journal.whenApplied(() -> {
            started = true;
            clients.onEpochStarted(earlier);
        });
        awaited.onEpochStarting();
    }

    /** Leadership is about to be transferred: the next leader need not flag unseen messages as redelivered. */
    public void prepareTransfer() {
        if (isLeading() && failure == null) {
            onEpochEnding();
            awaited.onEpochEnding();
        }
    }

    /** The node shuts down: dispatch stops for good, and the log records what is in flight. {@link #whenDone} tells when it does. */
    public void prepareStop() {
        if (isLeading() && failure == null) {
            onEpochEnding();
            awaited.onStopping();
        }
    }

    /** After a planned end, a message that has no delivery count and is not claimed is taken for unseen. */
    private void onEpochEnding() {
        redelivery.countAll();
        slices.stop();
    }

    // Clients

    /** False if the instance belongs to another user; then {@link #onConnected} must not be called. */
    public boolean admits(ClientInstanceId client, String user) {
        return clients.admits(client, user);
    }

    /** A link of a client is up; a second one of the same instance takes the first one's place. */
    public void onConnected(ClientInstanceId client, ClientInfo info) {
        clients.onConnected(client, info.identity());
    }

    /** A client commands something; payloads need to be valid only during the call. */
    public void onCommand(ClientInstanceId instance, ClientFrame.Command command, long nowMs) {
        journal.setNow(nowMs);
        AttachedClient client = clients.find(instance);
        if (client == null || !client.connected) {
            return; // it is gone already, or was not admitted
        }
        if (failure != null) {
            router.refuse(
                    client,
                    command,
                    ErrorCode.PARTITION_FAILED,
                    "the disk of partition " + partition + " failed (" + failure.getMessage()
                            + "); see the server's log");
            return;
        }
        if (heldBack.mustWait(client, command)) {
            heldBack.add(client, command);
        } else {
            execute(client, command);
        }
    }

    private void execute(AttachedClient client, ClientFrame.Command command) {
        try {
            router.route(client, command);
            CommandSizes.retainIfBusy(client, command);
        } catch (LogFullException e) {
            router.refuse(client, command, ErrorCode.RESOURCE_EXHAUSTED, String.valueOf(e.getMessage()));
        }
    }

    /**
     * A client's link is down.
     *
     * @param orderly it said Bye and will not come back
     */
    public void onDisconnected(ClientInstanceId instance, boolean orderly, long nowMs) {
        journal.setNow(nowMs);
        AttachedClient client = clients.find(instance);
        if (client != null && failure == null) {
            clients.onDisconnected(client, orderly);
        }
    }

    /**
     * Runs a task when everything that was decided so far is applied, at once if nothing is pending. What had to be
     * answered is answered by the end of that turn.
     */
    public void whenDone(Runnable task) {
        heldBack.whenEmpty(() -> {
            if (slices.finishAll()) {
                whenDone(task); // commands may have waited for them
            } else {
                journal.whenApplied(task);
            }
        });
    }

    /** The same for the commands of one client: it does not wait for the slices of others. */
    public void whenDone(ClientInstanceId instance, Runnable task) {
        AttachedClient client = clients.find(instance);
        if (client == null) {
            journal.whenApplied(task);
        } else {
            heldBack.whenEmpty(client, () -> journal.whenApplied(task));
        }
    }

    /** Runs a task when a client that has disconnected in order has no sessions any more, which is usually at once. */
    public void whenGone(ClientInstanceId instance, Runnable task) {
        AttachedClient client = clients.find(instance);
        if (client == null) {
            task.run();
        } else {
            client.work.whenIdle(task);
        }
    }

    /** Another partition says something; what cannot be answered now is dropped, for it will be said again. */
    public void onPartitionMessage(PartitionMessage message, long nowMs) {
        journal.setNow(nowMs);
        if (started && failure == null && !journal.isStuck()) {
            if (message instanceof PartitionMessage.Policy policy) {
                policies.onMessage(policy.from(), policy.version(), policy.text());
            } else if (message instanceof PartitionMessage.Wildcard wildcard) {
                wildcardCopies.onMessage(wildcard.from(), wildcard.version(), wildcard.copy());
            } else {
                agreement.onMessage(message);
            }
        }
    }

    /** The client's link takes deliveries again. */
    public void onWritable(ClientInstanceId client) {
        clients.onWritable(client);
        streams.onWritable(client);
    }

    // Turns and time

    /** A burst of events is over. */
    public void onTurnEnd(long nowMs) {
        journal.setNow(nowMs);
        if (failure != null) {
            return;
        }
        if (following) {
            folding.run();
            state.laneMemory().trim();
            flushes.begin();
            maintenance.consider(heldBack.isBusy());
            shell.wakeAt(maintenance.nextRoundMs());
            return;
        }
        if (!journal.isStuck()) {
            slices.run();
        }
        heldBack.release(this::execute);
        if (started && !journal.isStuck()) {
            router.runOperations(() -> !journal.isStuck() && !heldBack.isBusy());
        }
        journal.applyTransient();
        limits.onTurnEnd();
        sends.flushConfirmations();
        if (started && !journal.isStuck()) {
            journal.raiseLevel();
            agreement.run();
            policies.run();
            wildcardCopies.run();
            outboxes.run();
            fence.run();
            groups.run();
            wildcards.sweep();
            boolean more = clockwork.run();
            more |= virtualTopics.run();
            sends.unblock();
            more |= chores.run();
            more |= replays.run(maintenance.isPagingBehind());
            more |= copies.run();
            more |= replication.mayHandOut() && dispatcher.run(TURNS_PER_RUN);
            if (more || clockwork.hasFound()) {
                shell.continueSoon();
            }
        }
        if ((started && streams.run(replication.mayHandOut())) || (slices.hasReady() && !journal.isStuck())) {
            shell.continueSoon();
        }
        relocate();
        state.laneMemory().trim();
        flushes.begin();
        maintenance.consider(heldBack.isBusy()); // a log that waits for its next segment is looked after at once
        wake();
        pause(journal.isStuck()
                || heldBack.isBusy()
                || !heldBack.isEmpty()
                || maintenance.isPagingBehind()
                || journal.pendingBytes() > config.maxPendingBytes());
    }

    private void relocate() {
        if (started && maintenance.relocate()) {
            shell.continueSoon();
        } else if (maintenance.isWaitingForTime()) {
            shell.wakeAt(nextDueMs());
        }
    }

    /** Asks to be woken when something is due next, unless it will be woken earlier anyway. */
    private void wake() {
        long dueMs = Math.min(nextDueMs(), streams.nextDueMs());
        if (started && !journal.isStuck()) {
            dueMs = Math.min(Math.min(dueMs, clockwork.nextDueMs()), dispatcher.nextDueMs());
            dueMs = Math.min(dueMs, Math.min(groups.nextDueMs(), sends.nextDueMs()));
        }
        dueMs = Math.min(dueMs, journal.flushDueMs());
        if (dueMs < wakeAskedForMs) {
            wakeAskedForMs = dueMs;
            shell.wakeAt(dueMs);
        }
    }

    /**
     * Starts a checkpoint of everything that is applied, unless one is under way. Before an orderly stop call it once
     * {@link #isSettled}: the next start then has nothing to replay.
     */
    public void checkpoint() {
        maintenance.checkpoint();
    }

    /** Whether everything appended is durable and applied. */
    public boolean isSettled() {
        return journal.pendingBytes() == 0;
    }

    private long nextDueMs() {
        if (!started || journal.isStuck()) { // whatever else is due waits as well
            return started ? Math.min(maintenance.nextRoundMs(), clients.nextDueMs()) : maintenance.nextRoundMs();
        }
        long othersMs = Math.min(Math.min(clients.nextDueMs(), agreement.nextDueMs()), policies.nextDueMs());
        othersMs = Math.min(othersMs, wildcardCopies.nextDueMs());
        othersMs = Math.min(othersMs, router.nextDueMs());
        return Math.min(Math.min(maintenance.nextRoundMs(), othersMs), maintenance.nextRelocationMs());
    }

    private void pause(boolean pause) {
        if (pause != paused) {
            paused = pause;
            shell.pauseCommands(pause);
        }
    }

    /** It is as late as {@link PartitionShell#wakeAt} asked for, or later. */
    public void onTimer(long nowMs) {
        journal.setNow(nowMs);
        if (failure == null && started) {
            clients.onTimer();
        }
        wakeAskedForMs = Long.MAX_VALUE;
        wake();
    }

    // Tasks

    /** A flush has ended: what it made durable is applied and answered. */
    public void onFlushed(LogName name, FlushTask.Result result, long nowMs) {
        journal.setNow(nowMs);
        if (failure != null) {
            return;
        }
        logs.of(name.kind()).onFlushed(result);
        if (name == LogName.DURABLE && !following) {
            tables.onFlushed(result.forced());
            journal.applyCommitted();
            confirm();
        }
    }

    /** Replicas have more of the log: what is committed by that is applied and answered. */
    public void onCommitted(long nowMs) {
        journal.setNow(nowMs);
        if (failure == null && !following) {
            journal.applyCommitted();
            confirm();
        }
    }

    private void confirm() {
        sends.flushConfirmations(); // first, so that who waits goes on while the others are told
        journal.answer();
    }

    /** A flush failed: the partition stops, unless it was the transient log's and the disk was merely full. */
    public void onFlushFailed(LogName name, IOException cause) {
        logs.of(name.kind()).onFlushFailed(cause);
        if (logs.of(name.kind()).isFailed()) {
            fail(cause);
        }
    }

    private void fail(Throwable why) {
        if (failure == null) {
            failure = why;
            journal.drop();
            sends.drop();
            shell.failed(why);
        }
    }

    /** A read has ended. Every possible requester is told in every role: metrics read on followers too. */
    public void onRead(LogName name, ReadTask.Result result) {
        logs.of(name.kind()).onRead(result);
        folding.onRead(result.task().position());
        maintenance.onRead(name.kind(), result);
        dispatcher.onRead(name == LogName.TRANSIENT, result.task().position());
    }

    /** A read failed: bytes that were once confirmed cannot be had, so the partition stops. */
    public void onReadFailed(LogName name, ReadTask task, IOException cause) {
        logs.of(name.kind()).onReadFailed(task);
        fail(cause);
    }

    /** A checkpoint was written, or not. */
    public void onCheckpointed(CheckpointTask.Result result) {
        maintenance.onCheckpointed(result);
        if (failure == null && logs.durable().isFailed()) {
            fail(result.failure().orElseThrow());
        }
        maintenance.hurry();
    }

    /** Maintenance has ended. */
    public void onMaintained(LogName name, MaintenanceTask.Result result) {
        logs.of(name.kind()).onMaintained(result);
        if (failure == null) {
            journal.goOn();
        }
        maintenance.hurry();
    }

    // Looking

    /**
     * When the oldest message of a destination came that is still to be consumed; asked every few seconds, it costs no
     * scan and waits for no disk, and may lag behind by one or two askings.
     *
     * @return milliseconds since 1970, by the leader's clock; empty if there is none, or it is not known yet
     */
    public OptionalLong oldestMessageMs(Destination destination) {
        long cameMs = failure == null ? oldest.cameMs(destination) : OldestMessages.NONE;
        return cameMs == OldestMessages.NONE ? OptionalLong.empty() : OptionalLong.of(cameMs);
    }

    /** The folded state, for those who look at it on the partition's thread. */
    public PartitionState state() {
        return state;
    }

    /** Whether the partition has stopped. */
    public boolean isFailed() {
        return failure != null;
    }

    /**
     * Checks what must hold between events.
     *
     * @throws IllegalStateException if it does not
     */
    public void assertInvariants() {
        state.assertInvariants();
        state.subscriptions()
                .forEach(subscription -> dispatcher.of(subscription).assertInvariants());
    }

    /** A log without other replicas: each record is as durable as it asked to be once a flush has ended. */
    private record Alone(PartitionLog log, PartitionShell shell) implements Replication {
        @Override
        public int level() {
            return shell.standaloneLevel();
        }

        @Override
        public long commitPosition() {
            return log.writtenPosition();
        }

        @Override
        public boolean mayHandOut() {
            return true;
        }

        @Override
        public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
            return Optional.empty();
        }
    }

    private record LogLiveness(PartitionLog log) implements Liveness {
        @Override
        public void addLive(long batchPosition) {
            log.addLive(batchPosition);
        }

        @Override
        public void removeLive(long batchPosition) {
            log.removeLive(batchPosition);
        }

        @Override
        public boolean removeLive(long lowestPosition, long highestPosition, long count) {
            return log.removeLive(lowestPosition, highestPosition, count);
        }
    }

    /** On the leader of partition 1: how many partitions have the state that an added one needs before it becomes active. */
    public int preparedPartitionCount() {
        return Math.min(policies.preparedPartitionCount(), wildcardCopies.preparedPartitionCount());
    }

    /** Takes over the memory limits of another configuration, after the heap was divided among more partitions. */
    public void resizeMemory(BrokerConfig fitted) {
        limits.memory.resize(fitted.memoryBytes());
        dispatcher.resize(fitted.memoryBytes());
        redelivery.resize(fitted.memoryBytes());
        maintenance.resize(fitted.memoryBytes());
        state.laneMemory().setAllowedBytes(fitted.laneMemoryBytes());
    }
}
