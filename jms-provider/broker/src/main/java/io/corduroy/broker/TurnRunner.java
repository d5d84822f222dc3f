package io.corduroy.broker;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.command.CommandSizes;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.LogFullException;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame;

/**
 * Runs the turn that ends each burst of events: gives every component time to work, starts a flush, sets the timer
 * and applies backpressure. Only the partition's thread uses it.
 */
final class TurnRunner {

    /** How often waiting sends look at the preallocation, whose progress no event reports. */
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

    void onRead(LogName name, ReadTask.Result result) {
        parts.followerApplier.onRead(result.task().position());
        parts.maintenance.onRead(name.kind(), result);
        parts.dispatcher.onRead(name == LogName.TRANSIENT, result.task().position());
    }

    private void endFailedDecodings() {
        if (parts.undecodable.nextDueMs() <= journal.nowMs()) {
            parts.undecodable.run(journal.nowMs(), result -> onRead(LogName.DURABLE, result));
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
        boolean behind = log.isOutrunningPreallocation() || parts.maintenance.isPagingBehind();
        parts.heldBack.setBehind(behind);
        if (parts.heldBack.release(this::execute)) {
            shell.continueSoon();
        }
        if (started && !journal.isWaitingForSpace()) {
            parts.router.runOperations(() -> !journal.isWaitingForSpace() && !parts.heldBack.isBusy());
        }
        journal.applyTransient();
        if (parts.heldBack.onTurnEnd()) {
            shell.continueSoon();
        }
        parts.limits.onTurnEnd();
        parts.sends.flushConfirmations();
        if (started && !journal.isWaitingForSpace()) {
            journal.raiseLevel();
            parts.deliveries.receipts.run();
            parts.outcomes.run();
            parts.policies.run();
            parts.wildcardCopies.run();
            parts.outboxes.run();
            parts.fence.run();
            parts.groups.run();
            parts.kafka.run(parts.maintenance.isPagingBehind());
            parts.wildcards.sweep();
            parts.moves.run();
            parts.idle.run();
            boolean more = parts.timers.run();
            more |= parts.virtualTopics.run();
            parts.relays.run();
            parts.sends.unblock();
            more |= parts.tasks.run();
            more |= parts.replays.run(parts.maintenance.isPagingBehind()
                    || parts.state.retention().isEnding());
            more |= parts.compactor.run(parts.maintenance.isPagingBehind());
            more |= parts.copies.run();
            more |= replication.mayHandOut()
                    && parts.dispatcher.run(journal.tuning().get(Threshold.DISPATCH_TURNS));
            if (more || parts.timers.hasFound()) {
                shell.continueSoon();
            }
        }
        if ((started && parts.streams.run(replication.mayHandOut()))
                || (parts.slices.hasReady() && !journal.isWaitingForSpace())) {
            shell.continueSoon();
        }
        relocate();
        parts.state.laneMemory().trim();
        parts.flushes.begin();
        parts.maintenance.consider(
                parts.heldBack.isBusy()); // a log that needs its next segment gets maintenance at once
        wake(behind ? nowMs + PACING_MS : Long.MAX_VALUE);
        pause(parts.heldBack.isFull());
    }

    private void releaseLeftovers() {
        if (parts.state.hasLeftovers()) {
            parts.state.releaseSomeLeftovers();
            shell.continueSoon();
        }
    }

    private void relocate() {
        if (started && parts.maintenance.relocate()) {
            shell.continueSoon();
        } else if (parts.maintenance.isWaitingForTime()) {
            shell.wakeAt(nextDueMs());
        }
    }

    /** Sets the timer for the next deadline, unless it is set earlier. */
    private void wake(long latestMs) {
        long dueMs = Math.min(latestMs, Math.min(nextDueMs(), parts.streams.nextDueMs()));
        if (started && !journal.isWaitingForSpace()) {
            dueMs = Math.min(Math.min(dueMs, parts.timers.nextDueMs()), parts.dispatcher.nextDueMs());
            dueMs = Math.min(dueMs, Math.min(parts.groups.nextDueMs(), parts.sends.nextDueMs()));
            dueMs = Math.min(dueMs, parts.compactor.nextDueMs());
            dueMs = Math.min(dueMs, Math.min(parts.idle.nextDueMs(), parts.virtualTopics.nextDueMs()));
            dueMs = Math.min(dueMs, Math.min(parts.kafka.nextDueMs(), parts.relays.nextDueMs()));
            dueMs = Math.min(dueMs, parts.deliveries.receipts.nextDueMs());
        }
        dueMs = Math.min(dueMs, Math.min(journal.flushDueMs(), parts.heldBack.nextDueMs()));
        dueMs = Math.min(dueMs, parts.undecodable.nextDueMs());
        if (dueMs < wakeAskedForMs) {
            wakeAskedForMs = dueMs;
            shell.wakeAt(dueMs);
        }
    }

    void onTimer() {
        wakeAskedForMs = Long.MAX_VALUE;
        wake(Long.MAX_VALUE);
    }

    private long nextDueMs() {
        if (!started || journal.isWaitingForSpace()) { // whatever else is due waits as well
            return started
                    ? Math.min(parts.maintenance.nextRoundMs(), parts.clients.nextDueMs())
                    : parts.maintenance.nextRoundMs();
        }
        long othersMs =
                Math.min(Math.min(parts.clients.nextDueMs(), parts.outcomes.nextDueMs()), parts.policies.nextDueMs());
        othersMs = Math.min(othersMs, parts.wildcardCopies.nextDueMs());
        othersMs = Math.min(othersMs, parts.moves.nextDueMs());
        othersMs = Math.min(othersMs, parts.router.nextDueMs());
        return Math.min(Math.min(parts.maintenance.nextRoundMs(), othersMs), parts.maintenance.nextRelocationMs());
    }

    private void pause(boolean pause) {
        if (pause != paused) {
            paused = pause;
            shell.pauseCommands(pause);
        }
    }
}
