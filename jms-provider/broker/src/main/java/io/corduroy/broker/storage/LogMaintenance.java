package io.corduroy.broker.storage;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.broker.port.ReplicaView;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.ReadTask;

/** Schedules checkpoints, relocation, and segment preparation and deletion. */
public final class LogMaintenance {
    private static final int INTERVAL_MS = 1_000;
    /** A fast log fills several segments within the interval, and must not wait for the next one to be prepared. */
    private static final long INTERVAL_BYTES = 4 << 20;
    /** A reserve segment has to be recycled before the next one is full. */
    private static final int ROUNDS_PER_RESERVE_SEGMENT = 8;

    private final PartitionLogs logs;
    private final Journal journal;
    private final MirrorRetention mirrors;
    private final PartitionEffects shell;
    private final CheckpointScheduler checkpointing;
    private final RecordRelocator relocation;
    private final RecordRelocator transientRelocation;
    private long nextRoundMs;
    private long nextRoundBytes;

    public LogMaintenance(
            PartitionContext context, PartitionLogs logs, ReplicaView replication, EarlyDiscards discards) {
        this.logs = logs;
        this.journal = context.journal();
        mirrors = new MirrorRetention(logs.durable(), context.state().mirrors(), context.shell());
        this.shell = context.shell();
        checkpointing = new CheckpointScheduler(context.config(), logs.durable(), context.state(), shell, replication);
        long pace = context.config().relocationBytesPerSecond();
        SpaceRecovery recovery = new SpaceRecovery(logs.durable(), journal, discards);
        relocation = new RecordRelocator(LogKind.DURABLE, logs.durable(), context, pace, recovery);
        transientRelocation = new RecordRelocator(LogKind.TRANSIENT, logs.transientLog(), context, pace, null);
    }

    /**
     * Relocates a slice of records.
     *
     * @return whether there is more to do at once
     */
    public boolean relocate() {
        boolean more = !journal.isWaitingForSpace() && !isPagingBehind() && relocation.run();
        return transientRelocation.run() || more;
    }

    /** When to relocate the next portion. */
    public long nextRelocationMs() {
        return Math.min(relocation.nextDueMs(), transientRelocation.nextDueMs());
    }

    /** Makes the next round due now. */
    public void runSoon() {
        nextRoundMs = journal.nowMs();
    }

    public long nextRoundMs() {
        return nextRoundMs;
    }

    /** Starts maintenance if a round is due or a log is waiting for its next segment. */
    public void consider(boolean urgent) {
        checkpointing.submitIfWritten();
        checkpointing.considerPaging(journal.nowMs());
        long bytes = logs.durable().endPosition() + logs.transientLog().endPosition();
        if (journal.nowMs() < nextRoundMs && bytes < nextRoundBytes && !urgent) {
            return;
        }
        nextRoundBytes = bytes
                + (journal.space.isInUse()
                        ? Math.min(
                                INTERVAL_BYTES,
                                logs.durable().config().reserveSegmentBytes() / ROUNDS_PER_RESERVE_SEGMENT)
                        : INTERVAL_BYTES);
        nextRoundMs = journal.nowMs() + INTERVAL_MS;
        logs.durable().space().setWantedElsewhere(shell.isOutOfSpace());
        logs.durable().space().setScarce(shell.isSpaceScarce());
        checkpointing.consider(journal.nowMs(), journal.space.isInUse() || journal.space.needsSpaceFreed());
        mirrors.update();
        begin(LogKind.DURABLE);
        begin(LogKind.TRANSIENT);
        relocation.consider();
        transientRelocation.consider();
    }

    /** Whether clients have to wait for the running checkpoint to free memory. */
    public boolean isPagingBehind() {
        return checkpointing.isPagingBehind();
    }

    /** Like {@link #isPagingBehind}, but first begins a checkpoint if memory needs one. */
    boolean mustWaitForPaging() {
        checkpointing.considerPaging(journal.nowMs());
        return isPagingBehind();
    }

    private void begin(LogKind name) {
        MaintenanceTask task = logs.of(name).takeMaintenance(journal.nowMs());
        if (task != null) {
            shell.submitMaintenance(name, task);
        }
    }

    /** Begins a checkpoint of the applied state, unless one is running. */
    public void checkpoint() {
        checkpointing.begin();
    }

    public void onRead(LogKind name, ReadTask.Result result) {
        (name == LogKind.DURABLE ? relocation : transientRelocation).onRead(result);
    }

    public void onCheckpointed(CheckpointTask.Result result) {
        checkpointing.onEnded(result, journal.nowMs());
    }

    /** Adapts paging to a new heap share. */
    public void resize(long memoryBytes) {
        checkpointing.resize(memoryBytes);
    }
}
