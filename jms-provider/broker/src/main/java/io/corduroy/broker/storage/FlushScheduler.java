package io.corduroy.broker.storage;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.Logs;
import io.corduroy.log.FlushTask;
import io.corduroy.log.PartitionLog;

/**
 * Schedules writes and fsyncs with group commit: one flush per log at a time, and the next covers everything appended
 * meanwhile. Records that no caller waits for linger briefly.
 */
public final class FlushScheduler {
    /** Bounds how much a power failure can lose under the weaker durability policies. */
    private static final int FSYNC_INTERVAL_MS = 1_000;

    private final Logs logs;
    private final Journal journal;
    private final Effects shell;
    private long nextFsyncMs;
    private final boolean replicated;
    private final boolean fsyncRequired;
    private boolean following;

    /**
     * Creates an idle scheduler.
     *
     * @param replicated whether the log has other replicas
     * @param fsyncing whether only fsynced records count toward the quorum
     */
    public FlushScheduler(Logs logs, Journal journal, Effects shell, boolean replicated, boolean fsyncing) {
        this.replicated = replicated;
        this.fsyncRequired = fsyncing;
        this.logs = logs;
        this.journal = journal;
        this.shell = shell;
    }

    /** A follower flushes without lingering, because the leader counts its progress toward the quorum. */
    public void setFollowing(boolean isFollowing) {
        following = isFollowing;
    }

    /** Starts the flushes that are due and not running. */
    public void begin() {
        if (following) {
            PartitionLog log = logs.durable();
            boolean fsyncDue = isFsyncDue(log);
            FlushTask task = fsyncRequired || fsyncDue ? log.takeForcedFlush() : log.takeFlush();
            if (task != null) {
                nextFsyncMs = fsyncDue ? journal.nowMs() + FSYNC_INTERVAL_MS : nextFsyncMs;
                shell.submitFlush(LogKind.DURABLE, task);
            }
            return;
        }
        begin(LogKind.DURABLE);
        begin(LogKind.TRANSIENT);
    }

    private void begin(LogKind name) {
        PartitionLog log = logs.of(name);
        boolean fsyncDue = name == LogKind.DURABLE && isFsyncDue(log);
        boolean dueAnyway = fsyncDue || mayEndInMembershipRecord(log);
        if (name == LogKind.DURABLE && !dueAnyway && !journal.isFlushDue()) {
            return;
        }
        FlushTask task = fsyncDue || fsyncRequired ? log.takeForcedFlush() : log.takeFlush();
        if (task != null) {
            if (name == LogKind.DURABLE) {
                journal.onFlushTaken(task.endPosition());
            }
            nextFsyncMs = fsyncDue ? journal.nowMs() + FSYNC_INTERVAL_MS : nextFsyncMs;
            shell.submitFlush(name, task);
        }
    }

    /** The leader's flush of the durable log has ended. */
    public void onFlushed() {
        if (!replicated) {
            journal.onFlushedAlone();
        }
    }

    /** Whether the periodic fsync is due. */
    private boolean isFsyncDue(PartitionLog log) {
        return log.forcedPosition() < log.writtenPosition() && journal.nowMs() >= nextFsyncMs;
    }

    /**
     * Whether the log may end in a membership record, which the journal does not know and would not flush. Earlier records
     * cannot commit without it.
     */
    private boolean mayEndInMembershipRecord(PartitionLog log) {
        return replicated
                && log == logs.durable()
                && journal.flushDueMs() == Long.MAX_VALUE
                && log.writtenPosition() < log.endPosition();
    }
}
