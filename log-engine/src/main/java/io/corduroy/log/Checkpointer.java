package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares checkpoints, one at a time, and records their outcome. */
final class Checkpointer {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpointer.class);

    private final Storage storage;
    private final LogConfig config;
    private final SegmentTable segments;
    private final FlushQueue flushes;
    private final CheckpointTracker checkpoints;
    private final CopyRegistry copies;
    private final KeptEntries kept;
    private boolean checkpointing;
    private @Nullable Begun begun;

    /** A checkpoint that has no task yet. */
    private record Begun(CheckpointHeader header, CheckpointState state) {}

    Checkpointer(
            Storage storage,
            LogConfig config,
            SegmentTable segments,
            FlushQueue flushes,
            CheckpointTracker checkpoints,
            CopyRegistry copies,
            KeptEntries kept) {
        this.storage = storage;
        this.config = config;
        this.segments = segments;
        this.flushes = flushes;
        this.checkpoints = checkpoints;
        this.copies = copies;
        this.kept = kept;
    }

    boolean isWriting() {
        return checkpointing;
    }

    /** See {@link PartitionLog#beginCheckpoint}. */
    boolean begin(CheckpointState state, long appliedPosition, long appliedEpoch, boolean replicated) {
        if (config.isTransient()) {
            throw new IllegalStateException("a transient log has no checkpoints");
        }
        if (checkpointing || flushes.isTruncationPending()) {
            return false;
        }
        checkpointing = true;
        List<SegmentInfo> mustExist = segments.all().stream()
                .filter(s -> s.base < appliedPosition || (s.placed && s.base == appliedPosition))
                .filter(s -> !s.isDead(appliedPosition))
                .map(Segment::info)
                .toList();
        long fsynced = replicated // uncommitted batches may still be truncated
                ? appliedPosition
                : Math.max(flushes.fsyncedPosition(), appliedPosition);
        CheckpointHeader header = new CheckpointHeader(
                checkpoints.nextGeneration(), appliedPosition, fsynced, appliedEpoch, mustExist, state.references());
        begun = new Begun(header, state);
        return true;
    }

    /** See {@link PartitionLog#takeCheckpoint}. */
    @Nullable
    CheckpointTask take() {
        Begun next = begun;
        if (next == null || next.header.appliedPosition() > flushes.writtenPosition()) {
            return null;
        }
        begun = null;
        return new CheckpointTask(
                storage,
                next.header,
                next.state,
                flushes.dirtyBelow(next.header.appliedPosition()),
                checkpoints.obsolete(copies),
                CheckpointReserve.of(storage, config),
                config.tuning());
    }

    void end(CheckpointTask.Result result) {
        if (!checkpointing) {
            throw new IllegalStateException("no checkpoint is being written");
        }
        checkpointing = false;
        if (result.logFsyncFailed()) {
            return; // the log fails and reports it
        }
        if (result.failure().isPresent()) {
            LOG.warn(
                    "no checkpoint could be written: directory={}",
                    storage.location(),
                    result.failure().get());
        } else {
            checkpoints.onWritten(result.header(), result.deleted());
            flushes.onFsynced(result.appliedPosition());
            closeUnused();
        }
    }

    private void closeUnused() {
        try {
            kept.closeAllBut(checkpoints.inUse());
        } catch (IOException e) {
            LOG.warn("an old checkpoint could not be closed: directory={}", storage.location(), e);
        }
    }
}
