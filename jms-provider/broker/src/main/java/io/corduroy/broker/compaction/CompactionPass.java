package io.corduroy.broker.compaction;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.Compaction;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageKey;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * One pass over a stream partition. It reads each message once, from the start up to the first one that is not
 * {@linkplain PassSchedule#isEligible eligible}. It never removes a key's newest value, nor a tombstone before the values
 * that it deletes, so it can be given up at any step.
 *
 * <p>Phases: {@code SCANNING}; then {@code MERGING} and both {@code REMOVING} phases if the keys did not fit in memory;
 * {@code ENDING} until the last removals are applied.
 */
final class CompactionPass {
    /** Hashing this many key bytes counts as examining one more message. */
    private static final int KEY_BYTES_PER_WORK = 256;

    private enum Phase {
        SCANNING,
        MERGING,
        REMOVING_VALUES,
        REMOVING_TOMBSTONES,
        ENDING
    }

    final Destination stream;
    final long begunMs;
    private final long begunWallClockMs;

    private final CompactionWorkspace workspace;
    private final Lane lane;
    private final Compaction settings;
    private final CompactionMark before;
    private final boolean removesTombstones;
    private final BatchSource source;
    private final KeyHash hash;
    private final NewestOffsets newest;
    private final OffsetRangeSorter values;
    private final OffsetRangeSorter tombstones;
    private final RemovalWriter removals;
    private final MessageRecord record = new MessageRecord();
    private final EncodedMessage message = new EncodedMessage();

    private Phase phase = Phase.SCANNING;
    private long nextOffset;
    private long endOffset;
    private long scannedBytes;
    private boolean keepsTombstones;

    CompactionPass(CompactionWorkspace workspace, Destination stream, Lane lane) {
        this.workspace = workspace;
        this.stream = stream;
        this.lane = lane;
        begunMs = workspace.journal().nowMs();
        begunWallClockMs = workspace.wallClockMs();
        settings = stream.settings().compaction();
        before = stream.compactionMark();
        removesTombstones = before.hasDueTombstones(settings.tombstoneRetentionMs(), begunWallClockMs);
        endOffset = stream.stableOffset();
        long messages = lane.liveCount();
        source = workspace.durableSource();
        hash = new KeyHash(31 * workspace.journal().endPosition() + begunWallClockMs);
        newest = new NewestOffsets(workspace, messages);
        values = new OffsetRangeSorter(workspace, messages);
        tombstones = new OffsetRangeSorter(workspace, messages);
        removals = new RemovalWriter(workspace, stream, lane, messages);
    }

    /** Whether what the pass has found so far may no longer be removed. */
    boolean isObsolete() {
        return stream.isDeleted() || !stream.settings().compaction().equals(settings) || removals.isOvertaken();
    }

    /** Does a step, which may append a record of about the given size. */
    StepResult step(long roomBytes) {
        if (removals.isFull() || phase == Phase.ENDING) {
            StepResult flushed = removals.flush(roomBytes);
            return flushed == StepResult.DONE && phase != Phase.ENDING ? StepResult.MORE : flushed;
        }
        StepResult progress = switch (phase) {
            case SCANNING -> scan();
            case MERGING -> newest.merge(() -> values.makeRoom() && tombstones.makeRoom(), this::defer);
            case REMOVING_VALUES -> values.moveTo(removals);
            case REMOVING_TOMBSTONES -> tombstones.moveTo(removals);
            case ENDING -> throw new IllegalStateException("the pass is ending");
        };
        if (progress != StepResult.DONE) {
            return progress;
        }
        phase = switch (phase) {
            case SCANNING -> newest.hasSpilled() && !newest.isLost() ? Phase.MERGING : Phase.ENDING;
            case MERGING -> Phase.REMOVING_VALUES;
            case REMOVING_VALUES -> lackedSpace() ? Phase.ENDING : Phase.REMOVING_TOMBSTONES;
            case REMOVING_TOMBSTONES, ENDING -> Phase.ENDING;
        };
        return StepResult.MORE;
    }

    private StepResult scan() {
        for (long work = 0; work < workspace.perStep() && !removals.isFull(); ) {
            if (!newest.makeRoom() || !tombstones.makeRoom()) {
                return StepResult.WAITING;
            }
            long offset = lane.nextRetained(nextOffset);
            if (offset < 0 || offset >= endOffset) {
                return StepResult.DONE;
            }
            if (!PassSchedule.isEligible(lane, offset, settings, begunWallClockMs)) {
                endOffset = offset;
                return StepResult.DONE;
            }
            RecordBatch batch = source.get(lane.positionOf(offset));
            if (batch == null) {
                return StepResult.WAITING;
            }
            record.read(batch.record(lane.recordIndexOf(offset)), batch.baseTimestampMs());
            int keyBytes = examine(offset);
            workspace.throttle().charge(CompactionRate.MESSAGE_BYTES + keyBytes);
            work += CompactionWorkspace.workOf(offset, nextOffset - 1) + keyBytes / KEY_BYTES_PER_WORK;
            nextOffset = offset + 1;
        }
        return StepResult.MORE;
    }

    /** Examines the current record, and returns the length of the key that it has hashed. */
    private int examine(long offset) {
        values.onScanned(offset);
        tombstones.onScanned(offset);
        scannedBytes += lane.lengthOf(offset);
        Optional<ByteBuffer> key = MessageKey.of(message.wrap(record.message()));
        if (key.isEmpty()) {
            return 0; // it arrived before the stream was compacted
        }
        boolean isTombstone = MessageKey.isTombstone(message);
        // As in Kafka, the last record stays. Only a control record takes every client over a gap at the end, and some
        // pass that to the application. The next message causes another pass.
        if (isTombstone && offset + 1 < stream.stableOffset()) {
            if (removesTombstones && offset < before.tombstonesBelow()) {
                removals.add(offset); // an earlier pass has removed all older values
                return 0;
            }
            keepsTombstones = true;
        }
        int keyBytes = key.get().remaining();
        hash.of(key.get());
        long older = newest.add(hash.high(), hash.low(), KeyTable.version(offset, isTombstone));
        if (older == KeyTable.NONE) {
            return keyBytes;
        }
        if (KeyTable.isTombstone(older) && newest.hasSpilled()) {
            defer(older); // a spilled table may hold a value that it deletes
        } else {
            removals.add(KeyTable.offsetOf(older));
        }
        return keyBytes;
    }

    /** Keeps a superseded message for the phases after the merge. */
    private void defer(long version) {
        (KeyTable.isTombstone(version) ? tombstones : values).add(KeyTable.offsetOf(version));
    }

    /** Whether superseded messages may remain because the disk had no room for spilling. */
    boolean lackedSpace() {
        return newest.isLost() || values.isLost() || tombstones.isLost();
    }

    /** The mark to log once the pass is done; empty if it has not covered as much as the previous one. */
    Optional<CompactionMark> result() {
        if (lackedSpace() || endOffset < before.compactedTo()) {
            return Optional.empty();
        }
        long wallClockMs = workspace.wallClockMs();
        long bytes = scannedBytes - removals.removedBytes();
        if (before.tombstonesBelow() > 0 && !removesTombstones) {
            // Newer tombstones start to wait when the pass that removes the older ones has ended.
            return Optional.of(new CompactionMark(
                    endOffset, bytes, wallClockMs, before.tombstonesBelow(), before.tombstonesSinceMs()));
        }
        return Optional.of(new CompactionMark(
                endOffset, bytes, wallClockMs, keepsTombstones ? endOffset : 0, keepsTombstones ? wallClockMs : 0));
    }

    /** Frees the disk space that the pass has spilled to. */
    void release() {
        newest.release();
        values.release();
        tombstones.release();
    }
}
