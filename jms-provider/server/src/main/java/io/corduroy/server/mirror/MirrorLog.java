package io.corduroy.server.mirror;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.ReplicationStatus;
import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.state.offline.OfflineLog;
import io.corduroy.log.BatchAssembler;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One log of a mirror. It is a follower whose commit position is the stored cut, so it writes checkpoints and deletes
 * segments like any replica. All methods block on the disk.
 */
final class MirrorLog implements ReplicationStatus {

    private static final int MAX_UNWRITTEN_BYTES = 4 << 20;

    final int partition;
    private final PartitionLog log;
    private final PartitionLog transients;
    private final FollowerShell shell;
    private final PartitionEngine engine;
    private long commitPosition;
    private @Nullable RecordBatch last;

    /** Whether the last batch was compared with the source's since the link was opened. */
    boolean isCompared;

    /** Takes over a log that ends at the stored cut. */
    MirrorLog(int partition, OpenedLog opened, Storage transientDirectory, LogSettings settings, long nowMs)
            throws IOException {
        this.partition = partition;
        log = opened.log();
        OpenedLog empty = PartitionLog.open(transientDirectory, settings.transients());
        empty.replay(batch -> {});
        transients = empty.log();
        shell = new FollowerShell(settings.kafkaDecoder());
        engine = new PartitionEngine(partition, settings.broker(), log, transients, shell, this);
        engine.follow(opened, history -> {}, batch -> last = batch, nowMs);
        log.evictUnapplied(); // a cut can be gigabytes ahead
        commitPosition = log.endPosition();
    }

    AccessPolicy policy() {
        return engine.state().access().policy();
    }

    long endPosition() {
        return log.endPosition();
    }

    /** Empty if the log ended at its checkpoint when it was opened, and nothing has been appended. */
    Optional<RecordBatch> lastBatch() {
        return Optional.ofNullable(last);
    }

    /** Whether the source has the same header, with the checksum and the epoch, where this log has its last batch. */
    boolean endsWith(ByteBuffer header) {
        return last != null && last.bytes().limit(BatchAssembler.HEADER_BYTES).equals(header);
    }

    /** Appends a batch; it is not applied before a cut that contains it is stored. */
    void append(RecordBatch batch, long nowMs) throws IOException, TransferException {
        while (!log.hasRoomFor(batch)) {
            MaintenanceTask task = log.takeMaintenance(nowMs);
            if (task == null) {
                throw new TransferException("the mirror's disk is full");
            }
            log.onMaintained(task.run());
        }
        log.appendCopy(batch);
        last = batch;
        if (log.endPosition() - log.writtenPosition() > MAX_UNWRITTEN_BYTES) {
            fsync();
        }
    }

    void fsync() throws IOException {
        for (FlushTask task = log.takeFsyncFlush(); task != null; task = log.takeFsyncFlush()) {
            log.onFlushed(task.run());
        }
    }

    /** The whole log is part of the stored cut. */
    void onCutStored() {
        commitPosition = log.endPosition();
    }

    /** Applies what is committed, and does the maintenance that is due. */
    void apply(long nowMs) throws IOException {
        shell.runUntilIdle(engine, nowMs);
    }

    /** The partition's state at the stored cut. */
    OfflineLog atCut(long nowMs) throws IOException {
        if (log.appliedPosition() < commitPosition) {
            apply(nowMs);
        }
        if (log.appliedPosition() < commitPosition) { // it waits for a checkpoint that has failed
            throw new IOException(
                    "partition " + partition + " cannot be applied up to the recovery point; free some disk space");
        }
        return new OfflineLog(engine.state(), log, Optional.empty());
    }

    /** Whether the files end at the stored cut, with nothing written after it. */
    boolean endsAtCut() {
        return log.endPosition() == commitPosition;
    }

    void close() throws IOException {
        log.close();
        transients.close();
    }

    @Override
    public long commitPosition() {
        return commitPosition;
    }

    @Override
    public boolean mayDispatch() {
        return false;
    }

    /** A promoted mirror is a standalone server, whose checkpoints have no replication history. */
    @Override
    public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
        return Optional.empty();
    }
}
