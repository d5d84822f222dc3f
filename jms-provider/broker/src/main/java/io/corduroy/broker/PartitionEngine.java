package io.corduroy.broker;

import io.corduroy.broker.admin.OldestMessages;
import io.corduroy.broker.admin.RuleStanding;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.command.DeferredCommands;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.MessageLog;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.storage.LogMaintenance;
import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.broker.storage.MirrorRetention;
import io.corduroy.broker.storage.StateRecovery;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The engine of one log partition: its two logs, state machine and dispatch. It owns no thread, clock or file.
 *
 * <p>Create it, call {@link #recover}, then pass it events. After each burst of events, call {@link #onTurnEnd}, which
 * applies the transient log, dispatches, and starts a flush if none is running. Responses that require durability
 * follow {@link #onFlushed}, in command order. Only the partition's thread may call it. Times are milliseconds since
 * 1970 and must not go back noticeably.
 *
 * <p>After {@link PartitionShell#failed}, it only rejects commands with {@link ErrorCode#PARTITION_FAILED}.
 */
public final class PartitionEngine {
    private final int partition;
    private final BrokerConfig config;
    private final PartitionLogs logs;
    private final PartitionShell shell;
    final PartitionComponents parts;
    private final TurnRunner turns;
    private final PartitionState state;
    final Journal journal;
    private final AttachedClients clients;
    private final DeferredCommands deferred;
    private final LogMaintenance maintenance;

    private boolean following;
    private @Nullable Throwable failure;

    /**
     * Creates a standalone partition.
     *
     * @param partition its number, 1 or more
     * @param log as opened, not replayed yet
     * @param transientLog replayed (it is empty) and without an epoch
     * @throws IllegalArgumentException if the largest allowed message does not fit into a log record
     */
    public PartitionEngine(
            int partition, BrokerConfig config, PartitionLog log, PartitionLog transientLog, PartitionShell shell) {
        this(partition, config, log, transientLog, shell, new Standalone(log, shell));
    }

    /** Creates a replicated partition; call {@link #follow} next, not {@link #recover}. */
    public PartitionEngine(
            int partition,
            BrokerConfig config,
            PartitionLog log,
            PartitionLog transientLog,
            PartitionShell shell,
            ReplicationStatus replication) {
        config.requireFit(log.config());
        config.requireFit(transientLog.config());
        this.partition = partition;
        this.config = config;
        this.logs = new PartitionLogs(log, transientLog);
        this.shell = shell;
        parts = new PartitionComponents(
                partition, config, logs, shell, replication, !(replication instanceof Standalone));
        turns = new TurnRunner(parts, logs.durable(), shell, replication);
        state = parts.state;
        journal = parts.journal;
        clients = parts.clients;
        deferred = parts.heldBack;
        maintenance = parts.maintenance;
    }

    // Start-up

    /**
     * Rebuilds the state from the log and begins a new epoch. Blocks on the disk; call it before the loop runs.
     *
     * @param opened the log passed to the constructor
     * @param newLogId random identity for a log that is empty; ignored otherwise
     * @throws IOException if the log cannot be read
     */
    public void recover(OpenedLog opened, long newLogId, long wallClockMs) throws IOException {
        journal.setNow(wallClockMs);
        new StateRecovery(partition, logs.durable(), state).run(opened);
        requireKafkaDecoder();
        logs.durable().beginEpoch(Math.max(logs.durable().epoch(), state.epoch()) + 1);
        begin(newLogId);
    }

    /**
     * Starts as a follower: loads the newest checkpoint and applies only records known to be committed. Blocks on the
     * disk; call it before the loop runs.
     *
     * @param opened the log passed to the constructor
     * @param replicas receives the checkpoint's data for {@link ReplicationStatus}, if any
     * @param found receives every batch after the checkpoint
     * @throws IOException if the log cannot be read
     */
    public void follow(OpenedLog opened, Consumer<ByteBuffer> replicas, OpenedLog.BatchConsumer found, long wallClockMs)
            throws IOException {
        journal.setNow(wallClockMs);
        following = true;
        parts.flushes.setFollowing(true);
        new StateRecovery(partition, logs.durable(), state).restore(opened, replicas);
        requireKafkaDecoder();
        opened.inspect(found);
        maintenance.runSoon();
    }

    private void requireKafkaDecoder() throws IOException {
        if (state.batches().hasHadKafkaBatches() && shell.kafkaDecoder().isEmpty()) {
            throw MessageLog.missingKafkaDecoder(partition);
        }
    }

    /** Whether it has begun an epoch and accepts commands; every confirmed record is then applied. */
    public boolean isLeading() {
        return turns.isStarted() && !following;
    }

    /** Whether everything in the log is applied: only then can it {@link #lead}. */
    public boolean isFullyApplied() {
        return logs.durable().appliedPosition() == logs.durable().endPosition();
    }

    /**
     * Makes this replica the leader. Its log must have begun the epoch and be fully committed and applied. A leader
     * cannot become a follower again; the partition is reopened instead.
     *
     * @param newLogId random identity for a log that is new
     */
    public void lead(long newLogId, long wallClockMs) {
        if (!following || !isFullyApplied()) {
            throw new IllegalStateException(
                    "partition " + partition + " is not a follower, or has not applied all of its log");
        }
        journal.setNow(wallClockMs);
        following = false;
        parts.flushes.setFollowing(false);
        begin(newLogId);
    }

    private void begin(long newLogId) {
        state.uses().onEpochStarted();
        state.listen(new LeaderListener(parts.sends, parts.transactions, parts.redelivery, parts.dispatcher));
        parts.redelivery.onRecovered();
        parts.transactions.onEpochStarted();
        parts.outcomes.onEpochStarted(config.graceMs());
        parts.deliveries.onEpochStarted();
        parts.groups.onEpochStarted();
        parts.kafka.onEpochStarted();
        beginEpoch(newLogId);
        maintenance.runSoon();
    }

    private void beginEpoch(long newLogId) {
        long epoch = logs.durable().epoch();
        logs.transientLog().beginEpoch(Math.max(epoch, logs.transientLog().epoch() + 1));
        if (state.logId() == 0) {
            journal.append(journal.write.partitionCreated(newLogId));
        }
        journal.append(journal.write.epochStarted(epoch));
        journal.raiseLevel();
        List<ClientState> earlier = clients.attached();
        journal.whenApplied(() -> {
            turns.start();
            clients.onEpochStarted(earlier);
            parts.rules.compareAll(parts.tasks);
        });
        parts.awaited.onEpochStarting();
    }

    /** How this partition's destinations compare with the configuration. */
    public RuleStanding ruleStanding() {
        return isLeading() ? parts.rules.standing() : RuleStanding.UNKNOWN;
    }

    /** Whether a transfer now would flag unseen messages, because clients have not yet resumed after the previous one. */
    public boolean awaitsResumptions() {
        return isLeading() && failure == null && parts.awaited.mayLowerMarks();
    }

    /** Leadership is about to be transferred: the next leader need not flag unseen messages as redelivered. */
    public void prepareTransfer() {
        if (isLeading() && failure == null) {
            onEpochEnding();
            parts.awaited.onEpochEnding();
        }
    }

    /**
     * Prepares a shutdown: stops dispatch and logs what is in flight. Use {@link #whenDone} to wait for the records.
     */
    public void prepareStop() {
        if (isLeading() && failure == null) {
            onEpochEnding();
            parts.awaited.onStopping();
        }
    }

    /** After a planned end, a message that has no delivery count and is not claimed is taken for unseen. */
    private void onEpochEnding() {
        parts.deliveries.receipts.settleAll();
        parts.redelivery.countAll();
        parts.slices.stop();
        parts.awaited.unregisterIdle(parts.clients.all());
    }

    // Clients

    /** False if the instance belongs to another user; then {@link #onConnected} must not be called. */
    public boolean admits(ClientInstanceId client, String user) {
        return clients.admits(client, user);
    }

    /** Registers a client's link, replacing any earlier link of the same instance. */
    public void onConnected(ClientInstanceId client, ClientIdentity info) {
        clients.onConnected(client, info);
    }

    /** Handles a client command. Payloads need to be valid only during the call. */
    public void onCommand(ClientInstanceId instance, ClientFrame.Command command, long wallClockMs) {
        journal.setNow(wallClockMs);
        AttachedClient client = clients.find(instance);
        if (command instanceof ClientFrame.SendRun run) {
            onRun(client, run);
        } else {
            onCommand(client, command);
        }
    }

    private void onRun(@Nullable AttachedClient client, ClientFrame.SendRun run) {
        List<ClientFrame.Send> sends = run.sends();
        long recordsBefore = journal.appendedRecords();
        onCommand(client, sends.get(0));

        int together =
                client != null && deferred.admitsRestOf(run) ? parts.router.routeRest(client, run, recordsBefore) : 0;
        for (int i = 1 + together; i < sends.size(); i++) {
            onCommand(client, sends.get(i));
        }
    }

    private void onCommand(@Nullable AttachedClient client, ClientFrame.Command command) {
        if (client == null || !client.connected) {
            return; // it is gone already, or was not admitted
        }
        if (failure != null) {
            parts.router.refuse(
                    client,
                    command,
                    ErrorCode.PARTITION_FAILED,
                    "the disk of partition " + partition + " failed (" + failure.getMessage()
                            + "); see the server's log");
            return;
        }
        if (!deferred.keep(client, command)) {
            turns.execute(client, command);
        }
    }

    /**
     * Handles the end of a client's link.
     *
     * @param orderly whether the client sent Bye and will not return
     */
    public void onDisconnected(ClientInstanceId instance, boolean orderly, long wallClockMs) {
        journal.setNow(wallClockMs);
        AttachedClient client = clients.find(instance);
        if (client != null && failure == null) {
            deferred.endLink(client, orderly || state.mirrors().isFenced(), turns::execute, () -> {
                parts.deliveries.receipts.settleAll();
                clients.onDisconnected(client, orderly);
            });
        }
    }

    /**
     * Runs a task once all pending work is applied, which may be immediately. Pending responses are sent by the end of
     * that turn.
     */
    public void whenDone(Runnable task) {
        deferred.whenEmpty(() -> {
            if (parts.slices.finishAll()) {
                whenDone(task); // commands may have waited for them
            } else {
                journal.whenApplied(task);
            }
        });
    }

    /** Like {@link #whenDone(Runnable)} for one client; it does not wait for the sliced work of others. */
    public void whenDone(ClientInstanceId instance, Runnable task) {
        AttachedClient client = clients.find(instance);
        if (client == null) {
            journal.whenApplied(task);
        } else {
            deferred.whenEmpty(client, () -> {
                if (clients.isIdle(client)) {
                    task.run();
                } else {
                    journal.whenApplied(task);
                }
            });
        }
    }

    /** Runs a task once the sessions of an orderly disconnected client are closed, usually immediately. */
    public void whenGone(ClientInstanceId instance, Runnable task) {
        AttachedClient client = clients.find(instance);
        if (client == null) {
            task.run();
        } else {
            client.work.whenIdle(task);
        }
    }

    /** Handles a message from another partition, or drops it if that is not possible now; the sender retries. */
    public void onPartitionMessage(PartitionMessage message, long wallClockMs) {
        journal.setNow(wallClockMs);
        if (turns.isStarted() && failure == null && !journal.isWaitingForSpace()) {
            if (message instanceof PartitionMessage.Policy policy) {
                parts.policies.onMessage(policy.from(), policy.version(), policy.text());
            } else if (message instanceof PartitionMessage.Wildcard wildcard) {
                parts.wildcardCopies.onMessage(wildcard.from(), wildcard.version(), wildcard.copy());
            } else if (message instanceof PartitionMessage.Kafka kafka) {
                parts.kafka.onStep(kafka.from(), kafka.step());
            } else if (message instanceof PartitionMessage.Topics topics) {
                parts.deletedTopics.onNotice(topics.from(), topics.notice());
            } else if (message instanceof PartitionMessage.AskOutcome ask) {
                parts.outcomes.onAskOutcome(ask);
            } else if (message instanceof PartitionMessage.TellOutcome told) {
                parts.outcomes.onTellOutcome(told);
            } else {
                parts.outcomes.onConfirmOutcome((PartitionMessage.ConfirmOutcome) message);
            }
        }
    }

    /** Resumes deliveries on a link that is writable again. */
    public void onWritable(ClientInstanceId client) {
        clients.onWritable(client);
        parts.streams.onWritable(client);
    }

    // Mirrors

    /** Records how far a mirror has come, so that every replica keeps the rest. Requires a leader. */
    public void onMirrorAt(long mirror, long position, long wallClockMs) {
        journal.setNow(wallClockMs);
        if (!journal.isWaitingForSpace()
                && MirrorRetention.isWorthRecording(logs.durable(), state.mirrors(), mirror, position)) {
            journal.append(journal.write.mirrorPosition(mirror, position));
        }
    }

    /** What this leader has heard from its mirrors. */
    public MirrorContacts mirrorContacts() {
        return parts.administration.mirrorContacts();
    }

    /**
     * Changes the {@link io.corduroy.protocol.mirror.Fence} if it has the expected value. The shell refuses the clients of
     * a fenced partition. Requires a leader.
     */
    public void changeFence(long expected, long next, long wallClockMs, Runnable whenApplied) {
        journal.setNow(wallClockMs);
        journal.append(journal.write.fenceChanged(expected, next));
        journal.whenApplied(whenApplied);
    }

    // Turns and time

    /** Ends a burst of events. */
    public void onTurnEnd(long wallClockMs) {
        journal.setNow(wallClockMs);
        if (failure != null) {
            return;
        }
        if (following) {
            turns.runAsFollower();
        } else {
            turns.runAsLeader(journal.nowMs());
        }
    }

    /**
     * Starts a checkpoint of everything that is applied, unless one is running. Before an orderly stop call it once
     * {@link #isSettled}: the next start then has nothing to replay.
     */
    public void checkpoint() {
        maintenance.checkpoint();
    }

    /** Whether everything appended is durable and applied. */
    public boolean isSettled() {
        return journal.pendingBytes() == 0;
    }

    /** Handles the timer set by {@link PartitionShell#wakeAt}. */
    public void onTimer(long wallClockMs) {
        journal.setNow(wallClockMs);
        if (failure == null && turns.isStarted()) {
            clients.onTimer();
        }
        turns.onTimer();
    }

    // Tasks

    /** Applies the records that a flush made durable, and sends their responses. */
    public void onFlushed(LogKind name, FlushTask.Result result, long wallClockMs) {
        journal.setNow(wallClockMs);
        if (failure != null) {
            return;
        }
        logs.of(name).onFlushed(result);
        if (name == LogKind.DURABLE && !following) {
            parts.tables.onFlushed(result.fsynced());
            parts.flushes.onFlushed();
            journal.applyCommitted();
            confirm();
        }
    }

    /** Applies the records that replication has committed, and sends their responses. */
    public void onCommitted(long wallClockMs) {
        journal.setNow(wallClockMs);
        if (failure == null && !following) {
            journal.applyCommitted();
            confirm();
        }
    }

    private void confirm() {
        parts.sends.flushConfirmations(); // first, so that blocked producers continue while other responses are sent
        journal.completePending();
    }

    /** A flush failed: the partition stops, unless it was the transient log's and the disk was merely full. */
    public void onFlushFailed(LogKind name, IOException cause) {
        logs.of(name).onFlushFailed(cause);
        if (logs.of(name).isFailed()) {
            fail(cause);
        }
    }

    private void fail(Throwable why) {
        if (failure == null) {
            failure = why;
            journal.drop();
            parts.sends.drop();
            shell.failed(why);
        }
    }

    /** Notifies every possible requester of a read, in every role: metrics read on followers too. */
    public void onRead(LogKind name, ReadTask.Result result) {
        logs.of(name).reader().onRead(result);
        if (result.task().transfers()) {
            parts.streams.onTransferred(result.task());
            return;
        }
        turns.onRead(name, result);
    }

    /** Stops the partition after a failed read, because confirmed data is unavailable. A failed decoding affects only its readers. */
    public void onReadFailed(LogKind name, ReadTask task, IOException cause) {
        logs.of(name).reader().onReadFailed(task);
        if (task.decodes()) {
            parts.undecodable.add(task, cause, parts.journal.nowMs());
        } else {
            fail(cause);
        }
    }

    /** Handles a completed or failed checkpoint. */
    public void onCheckpointed(CheckpointTask.Result result) {
        maintenance.onCheckpointed(result);
        if (failure == null && logs.durable().isFailed()) {
            fail(result.failure().orElseThrow());
        }
        maintenance.runSoon();
    }

    /** Maintenance has ended. */
    public void onMaintained(LogKind name, MaintenanceTask.Result result) {
        logs.of(name).onMaintained(result);
        maintenance.runSoon();
    }

    // Queries

    /**
     * The arrival time of a destination's oldest unconsumed message. It is meant to be polled every few seconds: it
     * neither scans nor blocks, and may lag by one or two calls.
     *
     * @return milliseconds since 1970, by the leader's clock; empty if there is none, or it is not known yet
     */
    public OptionalLong oldestMessageMs(Destination destination) {
        long cameMs = failure == null ? parts.oldest.arrivalMs(destination) : OldestMessages.NONE;
        return cameMs == OldestMessages.NONE ? OptionalLong.empty() : OptionalLong.of(cameMs);
    }

    /** The applied state; use it only on the partition's thread. */
    public PartitionState state() {
        return state;
    }

    /** Whether the partition has stopped. */
    public boolean isFailed() {
        return failure != null;
    }

    /**
     * Checks the invariants that hold between events.
     *
     * @throws IllegalStateException if one is violated
     */
    public void assertInvariants() {
        state.assertInvariants();
        state.subscriptions()
                .forEach(subscription -> parts.dispatcher.of(subscription).assertInvariants());
    }

    /** On the leader of partition 1: how many partitions have the state that an added one needs before it becomes active. */
    public int preparedPartitionCount() {
        return Math.min(parts.policies.preparedPartitionCount(), parts.wildcardCopies.preparedPartitionCount());
    }

    /** Takes over the memory limits of another configuration, after the heap was divided among more partitions. */
    public void resizeMemory(BrokerConfig fitted) {
        parts.resizeMemory(fitted);
    }

    /** A standalone log: a record is committed once it is flushed with the durability that it requires. */
    private record Standalone(PartitionLog log, PartitionShell shell) implements ReplicationStatus {
        @Override
        public int level() {
            return shell.standaloneLevel();
        }

        @Override
        public long commitPosition() {
            return log.writtenPosition();
        }

        @Override
        public boolean isStandalone() {
            return true;
        }

        @Override
        public boolean mayDispatch() {
            return true;
        }

        @Override
        public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
            return Optional.empty();
        }
    }
}
