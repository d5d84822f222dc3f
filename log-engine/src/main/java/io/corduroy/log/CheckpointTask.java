package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one checkpoint. Run it once on the background thread and pass the result to
 * {@link PartitionLog#onCheckpointed} on the owner's thread. An {@link IOException} is reported in the result.
 *
 * @param fsyncFirst segments with applied records that may not be fsynced yet
 * @param obsolete older checkpoints that neither this one nor its predecessor needs
 */
public record CheckpointTask(
        Storage storage,
        CheckpointHeader header,
        CheckpointState state,
        List<SegmentFile> fsyncFirst,
        List<String> obsolete,
        CheckpointReserve reserve,
        LogTuning tuning) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointTask.class);
    /** Longest entry of a {@link CheckpointState}. */
    public static final int MAX_ENTRY_BYTES = 16 << 20;

    /**
     * The outcome of the task.
     *
     * @param failure the error, if the checkpoint failed. The previous checkpoint then remains valid
     * @param deleted the older checkpoints that were deleted on success
     */
    public record Result(
            CheckpointHeader header, Optional<IOException> failure, boolean logFsyncFailed, List<String> deleted) {
        /** Everything below this position need not be replayed, if the checkpoint succeeded. */
        public long appliedPosition() {
            return header.appliedPosition();
        }
    }

    /** Writes, fsyncs and renames the file. Blocks on the disk. */
    public Result run() {
        try {
            for (SegmentFile file : fsyncFirst) { // after a power loss the state must not be ahead of the log
                file.open().fsync();
            }
        } catch (IOException e) {
            return new Result(header, Optional.of(e), true, List.of());
        }
        try {
            long ownBytes = writeMakingRoom();
            deleteObsolete();
            reserve.ensure(ownBytes);
            return new Result(header, Optional.empty(), false, obsolete);
        } catch (IOException e) {
            reserve.ensure(0); // it may have been released in vain
            return new Result(header, Optional.of(e), false, List.of());
        }
    }

    private long writeMakingRoom() throws IOException {
        try {
            return write();
        } catch (DiskFullException e) {
            LOG.debug("disk full, deleting the oldest checkpoint to write a new one: {}", header, e);
            deleteObsolete(); // without a checkpoint no segment can be deleted, so the disk would stay full
            return writeFromReserve();
        }
    }

    private long writeFromReserve() throws IOException {
        try {
            return write();
        } catch (DiskFullException e) {
            LOG.debug("disk full, using the reserved space for a checkpoint: {}", header, e);
            reserve.release();
            return write();
        }
    }

    /** Returns the file size without the entries copied from older checkpoints. */
    private long write() throws IOException {
        String name = FileNames.checkpoint(header.generation());
        String temporary = name + FileNames.TEMPORARY;
        storage.delete(temporary); // left by a failed attempt
        long ownBytes;
        try (LogFile file = storage.create(temporary);
                KeptEntries older = new KeptEntries(storage)) {
            CheckpointWriter writer = new CheckpointWriter(file, header.generation(), older, tuning);
            writer.write(header, state);
            file.fsync();
            ownBytes = file.size() - writer.copiedBytes();
        } catch (IOException e) {
            MaintenanceTask.deletePartial(storage, temporary, e);
            throw e;
        }
        storage.rename(temporary, name);
        storage.fsyncDirectory();
        return ownBytes;
    }

    private void deleteObsolete() throws IOException {
        for (String name : obsolete) {
            storage.delete(name);
        }
    }
}
