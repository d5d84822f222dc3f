package io.corduroy.broker;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.command.CommandSizes;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.LogKind;
import io.corduroy.log.LogFullException;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;

/**
 * Runs the turn that ends each burst of events: continues waiting commands, runs each {@link LeaderTask}, starts a
 * flush, sets the timer and applies backpressure. Only the partition's thread uses it.
 */
final class TurnRunner implements LeaderTask.Conditions {

    /** How often to check whether waiting sends may continue. No event reports that the next segment is preallocated. */
    private static final int PACING_MS = 2;

    private final PartitionComponents parts;
    private final Journal journal;
    private final PartitionLog log;
    private final PartitionShell shell;
    private final ReplicationStatus replication;

    private boolean started;
    private boolean paused;
    private long wakeAskedForMs = Long.MAX_VALUE;

    TurnRunner(PartitionComponents parts, PartitionLog log, PartitionShell shell, ReplicationStatus replication) {
        this.parts = parts;
        this.journal = parts.journal;
        this.log = log;
        this.shell = shell;
        this.replication = replication;
    }

    /** Called when the first records of this leader's epoch are applied. */
    void start() {
        started = true;
    }

    boolean isStarted() {
        return started;
    }

    void execute(AttachedClient client, ClientFrame.Command command) {
        try {
            parts.router.route(client, command);
            CommandSizes.retainIfBusy(client, command);
        } catch (LogFullException e) {
            parts.router.refuse(client, command, ErrorCode.RESOURCE_EXHAUSTED, String.valueOf(e.getMessage()));
        }
    }

    void onRead(LogKind name, ReadTask.Result result) {
        parts.followerApplier.onRead(result.task().position());
        parts.maintenance.onRead(name, result);
        parts.dispatcher.onRead(name == LogKind.TRANSIENT, result.task().position());
    }

    private void endFailedDecodings() {
        if (parts.undecodable.nextDueMs() <= journal.nowMs()) {
            parts.undecodable.run(journal.nowMs(), result -> onRead(LogKind.DURABLE, result));
        }
    }

    void runAsFollower() {
        endFailedDecodings();
        parts.followerApplier.run();
        releaseLeftovers();
        parts.state.laneMemory().trim();
        parts.flushes.begin();
        parts.maintenance.consider(parts.heldBack.isBusy());
        shell.wakeAt(Math.min(parts.maintenance.nextRoundMs(), parts.undecodable.nextDueMs()));
    }

    void runAsLeader(long nowMs) {
        endFailedDecodings();
        releaseLeftovers();
        journal.drainOverflow();
        if (!journal.isWaitingForSpace()) {
            parts.slices.run();
        }
        boolean behind = log.isOutrunningPreallocation() || isPagingBehind();
        parts.heldBack.setBehind(behind);
        if (parts.heldBack.release(this::execute)) {
            shell.continueSoon();
        }
        if (mayWork()) {
            parts.router.runOperations(() -> !journal.isWaitingForSpace() && !parts.heldBack.isBusy());
        }
        journal.applyTransient();
        if (parts.heldBack.onTurnEnd()) {
            shell.continueSoon();
        }
        parts.limits.onTurnEnd();
        parts.sends.flushConfirmations();
        if (mayWork()) {
            journal.raiseLevel();
            runTasks();
        }
        if ((started && parts.streams.run(mayDispatch()))
                || (parts.slices.hasReady() && !journal.isWaitingForSpace())) {
            shell.continueSoon();
        }
        if (started && parts.maintenance.relocate()) {
            shell.continueSoon();
        }
        parts.state.laneMemory().trim();
        parts.flushes.begin();
        // A log that needs its next segment gets maintenance at once.
        parts.maintenance.consider(parts.heldBack.isBusy());
        wake(behind ? nowMs + PACING_MS : Long.MAX_VALUE);
        pause(parts.heldBack.isFull());
    }

    private void releaseLeftovers() {
        if (parts.state.hasLeftovers()) {
            parts.state.releaseSomeLeftovers();
            shell.continueSoon();
        }
    }

    /** Whether the epoch has started and the log has room for records. */
    private boolean mayWork() {
        return started && !journal.isWaitingForSpace();
    }

    private void runTasks() {
        boolean more = false;
        for (LeaderTask task : parts.leaderTasks) {
            more |= task.run(this);
        }
        // Dispatch runs last, and may have found expired messages.
        if (more || parts.timers.hasFound()) {
            shell.continueSoon();
        }
    }

    @Override
    public boolean isPagingBehind() {
        return parts.maintenance.isPagingBehind();
    }

    @Override
    public boolean mayDispatch() {
        return replication.mayDispatch();
    }

    void onTimer() {
        wakeAskedForMs = Long.MAX_VALUE;
        wake(Long.MAX_VALUE);
    }

    /** Sets the timer for the next deadline, unless it is set earlier. */
    private void wake(long latestMs) {
        long dueMs = Math.min(latestMs, nextDueMs());
        if (dueMs < wakeAskedForMs) {
            wakeAskedForMs = dueMs;
            shell.wakeAt(dueMs);
        }
    }

    /** Leaves out the deadlines of work that cannot run now, because they would wake the partition again and again. */
    private long nextDueMs() {
        long dueMs = Math.min(parts.maintenance.nextRoundMs(), journal.flushDueMs());
        dueMs = Math.min(dueMs, Math.min(parts.streams.nextDueMs(), parts.undecodable.nextDueMs()));
        dueMs = Math.min(dueMs, parts.heldBack.nextDueMs());
        if (started) {
            dueMs = Math.min(dueMs, parts.clients.nextDueMs());
        }
        if (mayWork()) {
            dueMs = Math.min(dueMs, Math.min(parts.router.nextDueMs(), parts.maintenance.nextRelocationMs()));
            for (LeaderTask task : parts.leaderTasks) {
                dueMs = Math.min(dueMs, task.nextDueMs());
            }
        }
        return dueMs;
    }

    private void pause(boolean pause) {
        if (pause != paused) {
            paused = pause;
            shell.pauseCommands(pause);
        }
    }
}
