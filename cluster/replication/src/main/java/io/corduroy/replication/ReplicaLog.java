package io.corduroy.replication;

import io.corduroy.log.Admission;
import io.corduroy.log.CopiedFile;
import io.corduroy.log.DeletedPositionException;
import io.corduroy.log.Durability;
import io.corduroy.log.LogCopy;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This replica's log and its {@link LogHistory}. */
final class ReplicaLog {
    /** A follower leaves this part of the reserve unused, so that it can still begin an epoch. */
    private static final int EPOCH_PART = 32;

    private final PartitionLog log;
    private final LogHistory history;
    private final SafetyRules rules;
    private final ReplicaConfig config;
    /** Length of the last batch that the leader sent and this log did not have. */
    private int offeredBytes;

    ReplicaLog(PartitionLog log, LogHistory history, SafetyRules rules, ReplicaConfig config) {
        this.log = log;
        this.history = history;
        this.rules = rules;
        this.config = config;
        if (history.endPosition() != log.endPosition()) {
            throw new IllegalArgumentException(
                    "the history ends at " + history.endPosition() + ", the log at " + log.endPosition());
        }
        onFsyncedEverywhere(0, Long.MAX_VALUE); // the other replicas' positions are not known yet
    }

    LogHistory history() {
        return history;
    }

    /** End of the last sealed batch. */
    long endPosition() {
        return history.endPosition();
    }

    /** The position that this replica may acknowledge: fsynced or, if so configured, written. */
    long durablePosition() {
        return config.acknowledgesWritten() ? log.writtenPosition() : log.fsyncedPosition();
    }

    /** The fsynced position. */
    long fsyncedPosition() {
        return log.fsyncedPosition();
    }

    // As a follower

    /**
     * Appends the batches that are missing and truncates conflicting ones.
     *
     * @param committed nothing below this is truncated
     * @return the position up to which the log matches the leader's; below the request's end if there is no room
     */
    long take(List<RecordBatch> batches, long position, long committed) {
        long equal = position;
        for (RecordBatch batch : batches) {
            if (!isHeld(batch)) {
                if (batch.position() < endPosition()) {
                    truncate(batch.position(), committed);
                }
                offeredBytes = batch.lengthBytes();
                if (!isOpen() || !(isFull() || log.hasRoomFor(batch))) {
                    break;
                }
                log.appendCopy(batch);
                history.add(batch);
            }
            equal = batch.endPosition();
        }
        return equal;
    }

    /**
     * Whether the log accepts batches: flushes and segment preparation keep up. On a full disk it uses its reserve,
     * because only the leader's records can free space.
     */
    boolean isOpen() {
        return switch (log.admission()) {
            case OPEN -> true;
            case BUSY -> false;
            case RESERVE_ONLY ->
                log.fitsWithReserve(offeredBytes)
                        && log.roomBytes() - offeredBytes >= log.config().reserveBytes() / EPOCH_PART;
        };
    }

    /** The position at which the reserve is used up; 0 unless the disk is out of space. */
    long roomEndPosition() {
        return log.space().isOutOfSpace() ? Math.max(1, endPosition() + log.roomBytes()) : 0;
    }

    private boolean isHeld(RecordBatch batch) {
        long end = batch.endPosition();
        return end <= history.knownFrom()
                || (end <= endPosition() && rules.isHeld(history.epochAt(end), batch.epoch()));
    }

    private void truncate(long position, long committed) {
        if (position < committed) {
            throw new IllegalStateException("the leader's log conflicts with data committed up to " + committed
                    + ", from position " + position + " on");
        }
        log.truncate(position, history.epochAt(position));
        history.truncate(position);
    }

    // As a leader

    /** Begins an epoch with a membership record and returns the epoch's start position. */
    long beginEpoch(long epoch, Membership membership) {
        long start = endPosition();
        log.beginEpoch(epoch);
        append(membership);
        return start;
    }

    /** Appends a membership in a separate batch. It takes effect immediately. */
    void append(Membership membership) {
        log.sealForRead();
        log.append(history.lastTimestampMs(), membership.encode(), Durability.FSYNCED);
        log.sealForRead();
        indexSealedBatches();
    }

    /** Adds newly sealed batches to the history. */
    void indexSealedBatches() {
        while (history.endPosition() < log.sealedPosition()) {
            RecordBatch batch = log.reader().cached(history.endPosition());
            if (batch == null) {
                throw new IllegalStateException(
                        "a newly appended batch is not in the cache at position " + history.endPosition());
            }
            history.add(batch);
        }
    }

    /** Seals the open batch. */
    void seal() {
        log.sealForRead();
    }

    /** Drops the appended records that were not sent to any follower. */
    void dropUnsealed() {
        log.truncate(endPosition(), history.lastEpoch());
    }

    /**
     * Consecutive cached batches from a position, up to about {@code maxBytes} and at least one. Returns null if the
     * first is not cached.
     */
    @Nullable
    List<RecordBatch> inMemory(long position, int maxBytes) {
        if (!history.isKnownFrom(position)) {
            return null;
        }
        List<RecordBatch> batches = new ArrayList<>();
        long next = position;
        while (next < endPosition() && next - position < maxBytes) {
            RecordBatch batch = log.reader().cached(next);
            if (batch == null) {
                return batches.isEmpty() ? null : batches;
            }
            batches.add(batch);
            next = batch.endPosition();
        }
        return batches;
    }

    /**
     * A task that reads batches from a position. Empty if they were deleted or their epochs are unknown, as in a log
     * that a standalone node began; the follower then needs a full copy.
     */
    Optional<ReadTask> read(long position, int maxBytes) {
        if (!history.isKnownFrom(position)) {
            return Optional.empty();
        }
        try {
            return Optional.of(log.reader().read(position, maxBytes));
        } catch (DeletedPositionException e) {
            return Optional.empty();
        }
    }

    /**
     * Records the position that all replicas have fsynced. The log after it is retained for lagging replicas, up to
     * {@code keepBytes} and only while the disk has room: a full copy is better than rejected sends.
     *
     * @param copiedTo the log after this position is always retained, for followers that are copying
     */
    void onFsyncedEverywhere(long position, long copiedTo) {
        log.onFsyncedElsewhere(position);
        long missed = isFull() || log.space().isShort()
                ? endPosition()
                : Math.max(position, endPosition() - config.keepBytes());
        log.keepFrom(Math.min(copiedTo, missed));
    }

    // Full copies

    /** Takes a snapshot of the log for a follower; null if too many are held. */
    @Nullable
    LogCopy holdCopy() {
        return log.copy();
    }

    void release(LogCopy copy) {
        log.release(copy);
    }

    /** Begins receiving the leader's files. Blocks on the disk and may be called on any thread. */
    ReceivedCopy receive(List<CopiedFile> files) throws IOException {
        return log.receive(files);
    }

    /** Whether the disk is full. */
    boolean isFull() {
        return log.admission() == Admission.RESERVE_ONLY;
    }

    boolean hasCheckpoint() {
        return log.checkpointPosition() > 0;
    }
}
