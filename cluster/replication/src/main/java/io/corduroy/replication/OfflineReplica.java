package io.corduroy.replication;

import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * Offline access to a replica's log, to make it the partition's only replica without a quorum. Used when a standalone
 * node's log joins a cluster and when the other replicas are lost.
 *
 * <p>All methods block on the disk.
 */
public final class OfflineReplica {
    /** Enough for the few short records appended here. */
    private static final int ROOM_BYTES = 64 << 10;

    private final PartitionLog log;
    private final LogHistory history;

    private OfflineReplica(PartitionLog log, LogHistory history) {
        this.log = log;
        this.history = history;
    }

    /**
     * Reads the history of a log.
     *
     * @param self this node
     * @param opened the recovered log
     * @param kept receives the checkpoint's other entries
     * @param found receives every batch after the checkpoint
     */
    public static OfflineReplica read(
            int self, OpenedLog opened, OpenedLog.EntryConsumer kept, OpenedLog.BatchConsumer found)
            throws IOException {
        PartitionLog log = opened.log();
        LogHistory initial = LogHistory.behind(log.appliedPosition(), log.appliedEpoch(), Membership.of(self));
        return new OfflineReplica(log, LogHistory.read(opened, initial, kept, found));
    }

    /** The history, including what was appended since {@link #read}. */
    public LogHistory history() {
        return history;
    }

    /**
     * Makes this node the only voter by beginning an epoch with that membership. This commits the whole log,
     * acknowledged or not. The record is fsynced on return.
     *
     * @param disk a new disk ID, so that replicas that know the old one cannot count this node's vote
     * @param afterEpoch the highest epoch that other replicas may have reached
     * @return the vote record, which must be saved before the log is used
     */
    public StoredVote claim(int self, long disk, long afterEpoch) throws IOException {
        makeRoom();
        log.beginEpoch(Math.max(afterEpoch, log.epoch()) + 1);
        append(Membership.of(self).with(node -> disk).encode());
        return new StoredVote(disk, log.epoch(), disk);
    }

    /** Appends a record in a separate batch and fsyncs it. */
    public void append(ByteBuffer record) throws IOException {
        log.append(history.lastTimestampMs(), record, Durability.FSYNCED);
        log.sealForRead();
        history.add(Objects.requireNonNull(
                log.reader().cached(history.endPosition()), "a newly appended batch is not in the cache"));
        for (FlushTask task = log.takeFsyncFlush(); task != null; task = log.takeFsyncFlush()) {
            log.onFlushed(task.run());
        }
    }

    private void makeRoom() throws IOException {
        while (log.preparedBytes() < ROOM_BYTES) {
            MaintenanceTask task = log.takeMaintenance(history.lastTimestampMs());
            if (task == null) {
                return;
            }
            MaintenanceTask.Result result = task.run();
            log.onMaintained(result);
            if (result.failure().isPresent()) {
                throw result.failure().get();
            }
        }
    }
}
