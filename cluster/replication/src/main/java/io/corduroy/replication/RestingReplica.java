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
 * A partition's log while no node is at work on it, for what no majority can decide: that this copy is the partition from now on, whatever others have or had. A log needs that which a
 * node alone has written, and one whose other copies are lost.
 *
 * <p>All methods block on the disk.
 */
public final class RestingReplica {
    /** What is appended here is short. */
    private static final int ROOM_BYTES = 64 << 10;

    private final PartitionLog log;
    private final LogHistory history;

    private RestingReplica(PartitionLog log, LogHistory history) {
        this.log = log;
        this.history = history;
    }

    /**
     * Reads what a replica has to know of its log.
     *
     * @param self this node
     * @param opened the log as it was recovered
     * @param kept takes what else the checkpoint has
     * @param found takes every batch behind the checkpoint
     */
    public static RestingReplica read(
            int self, OpenedLog opened, OpenedLog.EntryConsumer kept, OpenedLog.BatchConsumer found)
            throws IOException {
        PartitionLog log = opened.log();
        LogHistory[] known = {LogHistory.behind(log.appliedPosition(), log.appliedEpoch(), Membership.of(self))};
        opened.restore(entry -> {
            if (entry.hasRemaining() && entry.get(entry.position()) == 0) {
                known[0] = LogHistory.decode(entry);
            } else {
                kept.accept(entry);
            }
        });
        opened.inspect(batch -> {
            known[0].add(batch);
            found.accept(batch);
        });
        return new RestingReplica(log, known[0]);
    }

    /** What was read, and what was appended since. */
    public LogHistory history() {
        return history;
    }

    /**
     * Lets this node be the only one that has the partition: a reign of its own, which begins by saying so. All that is in the log is committed by that, whoever had confirmed it. On return it is on the device.
     *
     * @param disk a new one: whoever knows this node with its former disk gets no vote of it any more
     * @param afterEpoch others may have led up to here without this copy
     * @return to be saved before anything else is done with the log
     */
    public Promise claim(int self, long disk, long afterEpoch) throws IOException {
        makeRoom();
        log.beginEpoch(Math.max(afterEpoch, log.epoch()) + 1);
        append(Membership.of(self).with(node -> disk).encode());
        return new Promise(disk, log.epoch(), disk);
    }

    /** Appends a record in a batch of its own, and forces it. */
    public void append(ByteBuffer record) throws IOException {
        log.append(history.lastTimestampMs(), record, Durability.FORCED);
        log.sealForRead();
        history.add(Objects.requireNonNull(
                log.cached(history.endPosition()), "a newly appended batch is not in the cache"));
        for (FlushTask task = log.takeForcedFlush(); task != null; task = log.takeForcedFlush()) {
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
