package io.corduroy.broker.storage;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.log.FlushTask;
import io.corduroy.log.PartitionLog;

/**
 * Schedules writes and fsyncs with group commit: one flush per log at a time, and the next covers everything appended
 * meanwhile. Records that no caller waits for linger briefly.
 */
public final class FlushScheduler {
    /** Bounds how much a power failure can lose under the weaker durability policies. */
    private static final int FSYNC_INTERVAL_MS = 1_000;

    private final PartitionLogs logs;
    private final Journal journal;
    private final PartitionEffects shell;
    private long nextFsyncMs;
    private final boolean replicated;
    private final boolean fsyncRequired;
    private boolean following;

    /** The end of the last batch that was sealed because a quorum was faster than the local disk. */
    private long sealedForFollowers;

    /**
     * Creates an idle scheduler.
     *
     * @param replicated whether the log has other replicas
     * @param fsyncing whether only fsynced records count toward the quorum
     */
    public FlushScheduler(
            PartitionLogs logs, Journal journal, PartitionEffects shell, boolean replicated, boolean fsyncing) {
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
            FlushTask task = fsyncRequired || fsyncDue ? log.takeFsyncFlush() : log.takeFlush();
            if (task != null) {
                nextFsyncMs = fsyncDue ? journal.nowMs() + FSYNC_INTERVAL_MS : nextFsyncMs;
                shell.submitFlush(LogKind.DURABLE, task);
            }
            return;
        }
        beginDurable();
        FlushTask task = logs.transientLog().takeFlush();
        if (task != null) {
            shell.submitFlush(LogKind.TRANSIENT, task);
        }
    }

    private void beginDurable() {
        PartitionLog log = logs.durable();
        boolean fsyncDue = isFsyncDue(log);
        boolean fsync = fsyncDue || fsyncRequired;
        FlushTask task = null;
        if (log.writtenPosition() < sealedForFollowers) {
            // The disk catches up. That starts no new round, which would split the sends into more batches.
            sealIfQuorumWaits(log);
            task = log.takeFlushOfSealed(fsync);
        } else if (fsyncDue || mayEndInMembershipRecord(log) || journal.isFlushDue()) {
            task = fsync ? log.takeFsyncFlush() : log.takeFlush();
            sealIfQuorumWaits(log);
        }
        if (task != null) {
            journal.onFlushTaken(task.endPosition());
            nextFsyncMs = fsyncDue ? journal.nowMs() + FSYNC_INTERVAL_MS : nextFsyncMs;
            shell.submitFlush(LogKind.DURABLE, task);
        }
    }

    /** Followers that have committed every sealed batch get the next one without waiting for the leader's disk. */
    private void sealIfQuorumWaits(PartitionLog log) {
        if (replicated
                && log.appliedPosition() == log.sealedPosition()
                && log.sealedPosition() < log.endPosition()
                && journal.isFlushDue()) {
            journal.sealForFollowers();
            sealedForFollowers = log.sealedPosition();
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
        return log.fsyncedPosition() < log.writtenPosition() && journal.nowMs() >= nextFsyncMs;
    }

    /**
     * Whether the log may end in a membership record, which the journal does not know and would not flush. Earlier records
     * cannot commit without it.
     */
    private boolean mayEndInMembershipRecord(PartitionLog log) {
        return replicated && journal.flushDueMs() == Long.MAX_VALUE && log.writtenPosition() < log.endPosition();
    }
}
