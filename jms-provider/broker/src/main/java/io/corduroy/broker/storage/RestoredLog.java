package io.corduroy.broker.storage;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogFullException;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Marks an offline log as restored from a backup or promoted from a mirror, before any client can reach it (decisions/0041). */
public final class RestoredLog {
    private static final Logger LOG = LoggerFactory.getLogger(RestoredLog.class);
    private static final int ROOM_BYTES = 64 << 10;

    private RestoredLog() {}

    /**
     * Raises the log to cluster level 3 and appends the record, in a new epoch. Blocks until both are fsynced.
     * Repeating it is harmless.
     *
     * @param opened not read yet; the caller closes it
     * @param toRollBack prepared XA branches that this partition coordinates
     */
    public static void append(OpenedLog opened, Collection<BranchId> toRollBack, long nowMs) throws IOException {
        append(opened, nowMs, MetadataImage.SKIPPED_EPOCHS, List.of(write -> write.restored(nowMs)), toRollBack);
    }

    /** The same for a log that a power loss has shortened. Its mirror may have been promoted meanwhile, and stays the later history. */
    public static void appendAfterPowerLoss(OpenedLog opened, long nowMs) throws IOException {
        append(opened, nowMs, MetadataImage.FEW_SKIPPED_EPOCHS, List.of(write -> write.restored(nowMs)), List.of());
    }

    /** Appends records that include the restore, in a new epoch. Blocks until they are fsynced. */
    public static void appendRecords(OpenedLog opened, List<Function<RecordWriter, ByteBuffer>> records, long nowMs)
            throws IOException {
        append(opened, nowMs, MetadataImage.SKIPPED_EPOCHS, records, List.of());
    }

    /** Reads a log's state and writes nothing. The caller closes the log. */
    public static PartitionState read(int partition, OpenedLog opened, long laneMemoryBytes, int entriesPerChunk)
            throws IOException {
        return read(partition, opened, laneMemoryBytes, entriesPerChunk, Tuning.DEFAULTS);
    }

    /** The same for a log that was written with the given thresholds. */
    public static PartitionState read(
            int partition, OpenedLog opened, long laneMemoryBytes, int entriesPerChunk, Tuning tuning)
            throws IOException {
        PartitionLog log = opened.log();
        LiveRecordCounter live = new LogLiveness(log); // a log has no record of the transient one
        PartitionState state =
                new PartitionState(live, live, new LaneMemory(laneMemoryBytes, entriesPerChunk, tuning, log::read));
        new StateRecovery(partition, log, state).run(opened);
        return state;
    }

    /** Marks a mirror's log that is about to serve clients. */
    public static void promote(OpenedLog opened, PromotionKind kind, Collection<BranchId> toRollBack, long nowMs)
            throws IOException {
        List<Function<RecordWriter, ByteBuffer>> records = new ArrayList<>(List.of(RecordWriter::promoted));
        if (kind != PromotionKind.SWITCH) {
            records.add(write -> write.restored(nowMs));
        }
        int skippedEpochs =
                kind == PromotionKind.REHEARSAL ? MetadataImage.FEW_SKIPPED_EPOCHS : MetadataImage.SKIPPED_EPOCHS;
        append(opened, nowMs, skippedEpochs, records, toRollBack);
    }

    private static void append(
            OpenedLog opened,
            long nowMs,
            int skippedEpochs,
            List<Function<RecordWriter, ByteBuffer>> records,
            Collection<BranchId> toRollBack)
            throws IOException {
        PartitionLog log = opened.log();
        opened.restore(entry -> {});
        opened.inspect(batch -> {});
        makeRoom(log, nowMs);
        log.beginEpoch(log.epoch() + skippedEpochs);
        RecordWriter write = new RecordWriter();
        try {
            log.append(nowMs, write.levelRaised(ClusterLevel.L3), Durability.FSYNCED);
            for (Function<RecordWriter, ByteBuffer> record : records) {
                log.append(nowMs, record.apply(write), Durability.FSYNCED);
                makeRoom(log, nowMs);
            }
            for (BranchId branch : toRollBack) {
                LOG.warn("rolling back an XA branch that the copy has only in part: branch={}", branch);
                log.append(nowMs, write.branchDecided(BranchState.ROLLED_BACK, 0, branch), Durability.FSYNCED);
            }
        } catch (LogFullException e) {
            throw new IOException("cannot record the restore: " + e.getMessage(), e);
        }
        for (FlushTask task = log.takeFsyncFlush(); task != null; task = log.takeFsyncFlush()) {
            log.onFlushed(task.run());
        }
    }

    private static void makeRoom(PartitionLog log, long nowMs) throws IOException {
        boolean more = true;
        while (more && log.preparedBytes() < ROOM_BYTES) {
            more = maintain(log, nowMs);
        }
    }

    /** Deletes an offline log's dead segments, or prepares a new one. Returns false if there was nothing to do. */
    public static boolean maintain(PartitionLog log, long nowMs) throws IOException {
        MaintenanceTask task = log.takeMaintenance(nowMs);
        if (task == null) {
            return false;
        }
        MaintenanceTask.Result result = task.run();
        log.onMaintained(result);
        if (result.failure().isPresent()) {
            throw result.failure().get();
        }
        return true;
    }
}
