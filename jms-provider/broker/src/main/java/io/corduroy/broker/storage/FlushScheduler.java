package io.corduroy.broker.storage;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.Logs;
import io.corduroy.log.FlushTask;
import io.corduroy.log.PartitionLog;

/** Has what was appended written and forced: one flush per log at a time, everything that came meanwhile in the next; and none for what nobody waits for, for a moment. */
public final class FlushScheduler {
    /** What the weaker durability may cost when the power fails. */
    private static final int FORCE_INTERVAL_MS = 1_000;

    private final Logs logs;
    private final Journal journal;
    private final Effects shell;
    private long nextForceMs;
    private final boolean replicated;
    private final boolean forcing;
    private boolean following;

    /**
     * Begins with nothing under way.
     *
     * @param replicated whether the log has other replicas
     * @param forcing whether these count what is forced, and nothing else
     */
    public FlushScheduler(Logs logs, Journal journal, Effects shell, boolean replicated, boolean forcing) {
        this.replicated = replicated;
        this.forcing = forcing;
        this.logs = logs;
        this.journal = journal;
        this.shell = shell;
    }

    /** What another replica leads is written at once, whoever waits for it there: the leader counts it. */
    public void setFollowing(boolean isFollowing) {
        following = isFollowing;
    }

    /** Begins those that are due and not under way. */
    public void begin() {
        if (following) {
            PartitionLog log = logs.durable();
            boolean forceDue = isForceDue(log);
            FlushTask task = forcing || forceDue ? log.takeForcedFlush() : log.takeFlush();
            if (task != null) {
                nextForceMs = forceDue ? journal.nowMs() + FORCE_INTERVAL_MS : nextForceMs;
                shell.submitFlush(LogKind.DURABLE, task);
            }
            return;
        }
        begin(LogKind.DURABLE);
        begin(LogKind.TRANSIENT);
    }

    private void begin(LogKind name) {
        PartitionLog log = logs.of(name);
        boolean forceDue = name == LogKind.DURABLE && isForceDue(log);
        boolean dueAnyway = forceDue || isOfReplicas(log);
        if (name == LogKind.DURABLE && !dueAnyway && !journal.isFlushDue()) {
            return;
        }
        FlushTask task = forceDue || forcing ? log.takeForcedFlush() : log.takeFlush();
        if (task != null) {
            if (name == LogKind.DURABLE) {
                journal.onFlushTaken(task.endPosition());
            }
            nextForceMs = forceDue ? journal.nowMs() + FORCE_INTERVAL_MS : nextForceMs;
            shell.submitFlush(name, task);
        }
    }

    /** What is written and not forced does not stay so for long. */
    private boolean isForceDue(PartitionLog log) {
        return log.forcedPosition() < log.writtenPosition() && journal.nowMs() >= nextForceMs;
    }

    /**
     * Whether the log may end in a membership record, which the journal does not know and would not flush. Earlier records
     * cannot commit without it.
     */
    private boolean isOfReplicas(PartitionLog log) {
        return replicated
                && log == logs.durable()
                && journal.flushDueMs() == Long.MAX_VALUE
                && log.writtenPosition() < log.endPosition();
    }
}
