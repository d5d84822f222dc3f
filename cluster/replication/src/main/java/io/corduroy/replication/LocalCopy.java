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

/** This node's copy of the partition: its log, and what is known of it without reading. */
final class LocalCopy {
    private final PartitionLog log;
    private final LogHistory history;
    private final Rules rules;
    private final ReplicaConfig config;

    LocalCopy(PartitionLog log, LogHistory history, Rules rules, ReplicaConfig config) {
        this.log = log;
        this.history = history;
        this.rules = rules;
        this.config = config;
        if (history.endPosition() != log.endPosition()) {
            throw new IllegalArgumentException(
                    "the history ends at " + history.endPosition() + ", the log at " + log.endPosition());
        }
        onForcedEverywhere(0, Long.MAX_VALUE); // nobody knows yet
    }

    LogHistory history() {
        return history;
    }

    /** Behind the last batch that is complete. */
    long endPosition() {
        return history.endPosition();
    }

    /** Up to where a crash would leave it that this replica is to survive with its vote. */
    long durablePosition() {
        return config.vouchesForWritten() ? log.writtenPosition() : log.forcedPosition();
    }

    /** Up to where any crash would leave it. */
    long forcedPosition() {
        return log.forcedPosition();
    }

    // As a follower

    /**
     * Takes over the batches that are not there yet, and takes back what stands in their place.
     *
     * @param committed nothing below is ever taken back
     * @return up to where the log is the leader's now: less than the request's end if there is no room
     */
    long take(List<RecordBatch> batches, long position, long committed) {
        long equal = position;
        for (RecordBatch batch : batches) {
            if (!isHeld(batch)) {
                if (batch.position() < endPosition()) {
                    truncate(batch.position(), committed);
                }
                if (log.admission() != Admission.OPEN || !log.hasRoomFor(batch)) {
                    break;
                }
                log.appendCopy(batch);
                history.add(batch);
            }
            equal = batch.endPosition();
        }
        return equal;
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

    /** Begins a reign with a record of who has replicas; returns the position where it begins. */
    long beginReign(long epoch, Membership membership) {
        long start = endPosition();
        log.beginEpoch(epoch);
        append(membership);
        return start;
    }

    /** Appends a membership in a batch of its own; it counts from now on. */
    void append(Membership membership) {
        log.sealForRead();
        log.append(history.lastTimestampMs(), membership.encode(), Durability.FORCED);
        log.sealForRead();
        learnAppended();
    }

    /** Learns what the owner has appended and the log has sealed. */
    void learnAppended() {
        while (history.endPosition() < log.sealedPosition()) {
            RecordBatch batch = log.cached(history.endPosition());
            if (batch == null) {
                throw new IllegalStateException(
                        "a newly appended batch is not in the cache at position " + history.endPosition());
            }
            history.add(batch);
        }
    }

    /** Completes what the owner has appended. */
    void seal() {
        log.sealForRead();
    }

    /** Drops what the owner has appended and no other replica was sent. */
    void dropUnsealed() {
        log.truncate(endPosition(), history.lastEpoch());
    }

    /** Neighbouring batches from a position on: as many as are in memory and fit, the first one in any case; null if that one has to be read. */
    @Nullable
    List<RecordBatch> inMemory(long position, int maxBytes) {
        if (!history.isKnownFrom(position)) {
            return null;
        }
        List<RecordBatch> batches = new ArrayList<>();
        long next = position;
        while (next < endPosition() && next - position < maxBytes) {
            RecordBatch batch = log.cached(next);
            if (batch == null) {
                return batches.isEmpty() ? null : batches;
            }
            batches.add(batch);
            next = batch.endPosition();
        }
        return batches;
    }

    /** A task that reads them; empty if they were deleted, or nobody can compare them with what another replica has: a log that a node alone began is copied as files. */
    Optional<ReadTask> read(long position, int maxBytes) {
        if (!history.isKnownFrom(position)) {
            return Optional.empty();
        }
        try {
            return Optional.of(log.read(position, maxBytes));
        } catch (DeletedPositionException e) {
            return Optional.empty();
        }
    }

    /**
     * Everybody has forced what is below a position; what is behind it stays for those who have not, as far as that is not too much and there is room: rather may somebody
     * who is away have to copy everything than senders be refused.
     *
     * @param copiedTo behind this everything stays, for those who copy what comes before
     */
    void onForcedEverywhere(long position, long copiedTo) {
        log.onForcedElsewhere(position);
        long missed = isFull() ? endPosition() : Math.max(position, endPosition() - config.keepBytes());
        log.keepFrom(Math.min(copiedTo, missed));
    }

    // When a replica lacks what is deleted

    /** All that there is, held for a replica that copies it; null if there are too many of them. */
    @Nullable
    LogCopy holdCopy() {
        return log.copy();
    }

    void release(LogCopy copy) {
        log.release(copy);
    }

    /** Begins to take over another replica's files. Blocks on the disk, on any thread. */
    ReceivedCopy receive(List<CopiedFile> files) throws IOException {
        return log.receive(files);
    }

    /** Whether the disk has no room for anything but what frees some. */
    boolean isFull() {
        return log.admission() == Admission.RESERVE_ONLY;
    }
}
