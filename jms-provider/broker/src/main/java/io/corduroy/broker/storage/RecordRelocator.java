package io.corduroy.broker.storage;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.MessageLog;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.Admission;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.SegmentInfo;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the old, mostly dead segments of one log, so that a few unconsumed messages do not pin a segment. It finds
 * the holders of live records, reads the records in position order and appends them again in lane order. A crash is
 * harmless: a holder keeps the old address until the new record is applied.
 *
 * <p>States: {@code IDLE} until a segment qualifies, {@code WALKING} the lanes to collect a round of holders,
 * {@code COPYING} their records, back to walking if lanes remain, else {@code SETTLING} until the new records are
 * applied. Work runs in slices and is throttled to the configured bytes per second. When no segment qualifies,
 * {@code SURVEYING} looks for those that compaction has thinned out.
 *
 * <p>On a full disk {@link SpaceRecovery} chooses the segments, and each is walked and read twice: first as a trial.
 */
final class RecordRelocator {
    private static final Logger LOG = LoggerFactory.getLogger(RecordRelocator.class);

    /** Generous overhead of a record that needs a new batch. */
    private static final int ROOM_BYTES = 256;

    /** What framing and the head add to most records of a shared batch. */
    private static final int OVERHEAD_BYTES = 32;

    private static final long THROTTLED_MS = 20;
    /** The newest segments are skipped: consumers usually drain them. */
    private static final int YOUNG_SEGMENTS = 2;

    private static final double MIN_SHARE_AFTER_SPLIT = 0.8;
    /** Delay before a segment is tried again. */
    private static final long RETRY_MS = 30_000;

    private enum Phase {
        IDLE,
        SURVEYING,
        WALKING,
        COPYING,
        SETTLING
    }

    /** A holder and the address of its record. */
    private record Found(int place, int holder, long owner, int part, long item, long position, int recordIndex) {}

    /** A record that was read and is not yet appended. */
    private record Copy(Found found, ByteBuffer record, long baseTimestampMs) {}

    private final int partition;
    private final LogKind name;
    private final PartitionLog log;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final long bytesPerSecond;
    private final int firstLane;
    private final int laneCount;
    private final SegmentSurvey survey;

    /** Null for the transient log, which has no reserve. */
    private final @Nullable SpaceRecovery recovery;
    /** Set while records are counted instead of appended. */
    private SpaceRecovery.@Nullable Trial trial;
    /** Whether a trial has shown that this segment's records fit into the reserve. */
    private boolean claimed;

    private Phase phase = Phase.IDLE;
    private long base;
    private long end;
    /** Earliest retry by segment base position. */
    private final Map<Long, Long> notBeforeMs = new HashMap<>();

    // Walk cursor: all destinations, then pending sends, then delayed messages.
    private long[] destinations = {};
    private int destinationIndex;
    private int laneIndex;
    private long sequence;
    /** −1 at the end of the walk. */
    private int scheduledSlot;

    private List<Found> found = new ArrayList<>();
    private int copyIndex;
    private final List<Copy> copies = new ArrayList<>();
    private int copiedBytes;
    /** Index into {@link #copies}; 0 until that list is complete and sorted. */
    private int appendIndex;

    private boolean reading;
    /** The streams of the Kafka batches that were copied from this segment, by their old positions. */
    private final Map<Long, Integer> wholeBatches = new HashMap<>();

    private long relocatedRecords;

    private long allowanceBytes;
    private long refilledMs = Long.MIN_VALUE;

    RecordRelocator(
            LogKind name,
            PartitionLog log,
            PartitionContext context,
            long bytesPerSecond,
            @Nullable SpaceRecovery recovery) {
        this.partition = context.partition();
        this.recovery = recovery;
        this.name = name;
        this.log = log;
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
        this.bytesPerSecond = bytesPerSecond;
        this.survey = new SegmentSurvey(log, state);
        this.firstLane = isTransient() ? LaneRange.FIRST_TRANSIENT : 0;
        this.laneCount = (isTransient() ? LaneRange.LANES : LaneRange.FIRST_TRANSIENT) - firstLane;
    }

    private boolean isTransient() {
        return name == LogKind.TRANSIENT;
    }

    /** Starts on the oldest eligible segment, if idle. */
    void consider() {
        if (phase != Phase.IDLE || bytesPerSecond == 0) {
            return;
        }
        trial = recovery == null ? null : recovery.next();
        if (trial != null) {
            begin(trial.segment);
        } else if (!isOnReserve()
                && !beginAny(log.relocationCandidates())
                && !beginAny(survey.candidates())
                && !beginAny(thinnedBySplit())
                && !isTransient()
                && survey.beginIfDue(journal.nowMs())) {
            phase = Phase.SURVEYING;
        }
    }

    /** Other partitions have the same segments, so the usual threshold would keep several copies of each message. */
    private List<SegmentInfo> thinnedBySplit() {
        long position = isTransient() ? 0 : state.split().position();
        return position == 0
                ? List.of()
                : log.segments().stream()
                        .filter(each -> each.basePosition() < position
                                && each.liveRecords() > 0
                                && each.liveShare() < MIN_SHARE_AFTER_SPLIT)
                        .toList();
    }

    private boolean beginAny(List<SegmentInfo> candidates) {
        for (SegmentInfo candidate : candidates) {
            boolean young = log.appliedPosition() - candidate.endPosition()
                    < YOUNG_SEGMENTS * log.config().segmentBytes();
            long notBefore = notBeforeMs.getOrDefault(candidate.basePosition(), 0L);
            if (!young && journal.nowMs() >= notBefore) {
                notBeforeMs.values().removeIf(timeMs -> timeMs <= journal.nowMs());
                notBeforeMs.put(candidate.basePosition(), journal.nowMs() + RETRY_MS);
                begin(candidate);
                return true;
            }
        }
        return false;
    }

    private void begin(SegmentInfo segment) {
        base = segment.basePosition();
        end = segment.endPosition();
        destinations = state.destinations().sortedKeys();
        destinationIndex = 0;
        laneIndex = 0;
        sequence = 0;
        scheduledSlot = 0;
        relocatedRecords = 0;
        wholeBatches.clear();
        phase = Phase.WALKING;
    }

    /**
     * Does a slice of work.
     *
     * @return whether there is more to do at once
     */
    boolean run() {
        if (phase == Phase.IDLE || phase == Phase.SETTLING || reading) {
            return false;
        }
        if (trial != null && trial.hasFailed()) {
            return endTrial(trial);
        }
        if (!continuesWith(0)) {
            return false;
        }
        return switch (phase) {
            case IDLE, SETTLING -> false;
            case SURVEYING -> survey();
            case WALKING -> walk();
            case COPYING -> copy();
        };
    }

    private boolean isOnReserve() {
        return !isTransient() && journal.space.isInUse();
    }

    /** Whether a record may be appended now. On a full disk, waiting would not help, so the segment is given up. */
    private boolean continuesWith(int recordBytes) {
        if (trial != null) {
            return true;
        }
        if (!isOnReserve() || log.admission() == Admission.BUSY) {
            return log.admission() == Admission.OPEN;
        }
        long batchBytes = Math.min(
                ROOM_BYTES + recordBytes + log.config().alignmentBytes(),
                log.config().reserveSegmentBytes());
        if (claimed && journal.space.admits(batchBytes) && log.fitsWithReserve(batchBytes)) {
            return true;
        }
        notBeforeMs.remove(base);
        reset();
        return false;
    }

    private void reset() {
        found = new ArrayList<>();
        copies.clear();
        copiedBytes = 0;
        appendIndex = 0;
        trial = null;
        if (claimed) {
            claimed = false;
            journal.space.claim(0);
        }
        phase = Phase.IDLE;
    }

    private boolean endTrial(SpaceRecovery.Trial ended) {
        reset();
        claimed = ended.end();
        if (claimed) {
            begin(ended.segment);
        } else {
            consider();
        }
        return phase != Phase.IDLE;
    }

    /** Accounts for a record; returns whether it is to be appended. */
    private boolean charge(long recordBytes) {
        // Each batch is padded, and two batches in a row hold more than the batch limit.
        long paddingBytes = log.config().alignmentBytes()
                * Math.min(2 * recordBytes, log.config().maxBatchBytes())
                / log.config().maxBatchBytes();
        long bytes = OVERHEAD_BYTES + recordBytes + paddingBytes;
        if (trial != null) {
            trial.add(bytes);
        } else if (claimed) {
            journal.space.useClaim(bytes);
        }
        return trial == null;
    }

    /** Whether {@link #run} has throttled work left. */
    private boolean isWaitingForTime() {
        return phase == Phase.SURVEYING || phase == Phase.WALKING || (phase == Phase.COPYING && !reading);
    }

    /** When to resume throttled work. */
    long nextDueMs() {
        return isWaitingForTime() ? journal.nowMs() + THROTTLED_MS : Long.MAX_VALUE;
    }

    // Finding

    private boolean survey() {
        if (survey.step(journal.nowMs())) {
            phase = Phase.IDLE;
            consider();
        }
        return phase != Phase.IDLE;
    }

    private boolean walk() {
        int chunksLeft = state.tuning().get(Threshold.RELOCATION_CHUNKS);
        int lanesLeft = state.tuning().get(Threshold.RELOCATION_LANES);
        while (found.size() < state.tuning().get(Threshold.RELOCATION_HOLDERS)
                && destinationIndex < destinations.length) {
            if (chunksLeft == 0 || lanesLeft == 0) {
                return true;
            }
            lanesLeft--;
            Destination destination = state.destination(destinations[destinationIndex]);
            Lane lane = destination == null ? null : destination.laneIfPresent(firstLane + laneIndex);
            if (destination == null || lane == null || lane.liveCount() == 0) {
                nextLane(destination == null);
                continue;
            }
            chunksLeft--;
            int number = firstLane + laneIndex;
            sequence = lane.visitBetween(
                    sequence,
                    base,
                    end,
                    (at, position, index) -> add(RelocatedRecord.ENTRY, destination.id(), number, at, position, index));
            if (sequence < 0) {
                nextLane(false);
            }
        }
        if (destinationIndex == destinations.length) {
            destinationIndex++;
            state.holders().visitPendingSends(isTransient(), base, end, this::add);
            state.holders().visitChunks(isTransient(), base, end, this::add);
        }
        if (destinationIndex > destinations.length
                && found.size() < state.tuning().get(Threshold.RELOCATION_HOLDERS)) {
            int room = state.tuning().get(Threshold.RELOCATION_HOLDERS) - found.size();
            scheduledSlot = state.holders().visitScheduled(isTransient(), scheduledSlot, base, end, room, this::add);
        }
        found.sort(Comparator.comparingLong(Found::position).thenComparingInt(Found::place));
        copyIndex = 0;
        phase = Phase.COPYING;
        return true;
    }

    private void nextLane(boolean wholeDestination) {
        sequence = 0;
        laneIndex++;
        if (wholeDestination || laneIndex == laneCount) {
            laneIndex = 0;
            destinationIndex++;
        }
    }

    private void add(int holder, long owner, int part, long item, long position, int recordIndex) {
        if (trial == null || !trial.omits(holder, owner, part, item)) {
            found.add(new Found(found.size(), holder, owner, part, item, position, recordIndex));
        }
    }

    // Copying

    private boolean copy() {
        if (appendIndex > 0) {
            return append();
        }
        refill();
        while (copyIndex < found.size() && copiedBytes < state.tuning().get(Threshold.RELOCATION_BYTES)) {
            Found next = found.get(copyIndex);
            if (!isNeeded(next)) {
                copyIndex++;
                continue;
            }
            if (allowanceBytes <= 0) {
                return false;
            }
            RecordBatch stored = log.reader().cached(next.position());
            Found ofStream = stored != null && KafkaBatchRecord.isIn(stored) ? entryOfWhole(stored) : null;
            if (stored != null && ofStream != null) {
                return appendWhole(ofStream, stored);
            }
            RecordBatch batch = MessageLog.cached(log, next.position());
            if (batch == null) {
                reading = true;
                shell.submitRead(name, MessageLog.read(log, next.position(), 1, partition, shell));
                return false;
            }
            copyFrom(batch);
        }
        if (!copies.isEmpty()) {
            return append();
        }
        found = new ArrayList<>();
        if (scheduledSlot >= 0) {
            phase = Phase.WALKING;
            return true;
        }
        if (trial != null) {
            return endTrial(trial);
        }
        settle();
        return false;
    }

    /** An entry of the Kafka batch that is next, if its stream still has all of its messages there; otherwise null. */
    private @Nullable Found entryOfWhole(RecordBatch stored) {
        KafkaBatchRecord batch = KafkaBatchRecord.of(stored);
        Destination stream = state.destination(batch.destination());
        Lane lane = stream == null ? null : stream.laneIfPresent(Streams.LANE);
        return found.subList(copyIndex, found.size()).stream()
                .takeWhile(it -> it.position() == stored.position())
                .filter(it -> isEntryOf(it, batch.destination()) && isNeeded(it))
                .findFirst()
                .filter(it -> lane != null
                        && lane.holdsRecords(firstOffsetOf(it), batch.count(), it.position(), KafkaBatchRecord.INDEX))
                .orElse(null);
    }

    private static boolean isEntryOf(Found it, int stream) {
        return it.holder() == RelocatedRecord.ENTRY && it.owner() == stream && it.part() == Streams.LANE;
    }

    private static long firstOffsetOf(Found it) {
        return it.item() - (it.recordIndex() - KafkaBatchRecord.INDEX);
    }

    /** Copies a Kafka batch as it is; its messages alone could fill the disk. Returns whether there was room. */
    private boolean appendWhole(Found it, RecordBatch stored) {
        KafkaBatchRecord batch = KafkaBatchRecord.of(stored);
        if (!continuesWith(batch.logBytes())) {
            return false;
        }
        if (charge(stored.lengthBytes())) {
            journal.appendKafkaBatch(
                    KafkaBatchRecord.relocation(firstOffsetOf(it)),
                    batch,
                    journal.durabilityOf(Objects.requireNonNull(state.destination(batch.destination()))
                            .settings()));
        }
        wholeBatches.put(it.position(), batch.destination());
        allowanceBytes -= stored.lengthBytes();
        relocatedRecords += batch.count();
        return true;
    }

    private boolean isNeeded(Found it) {
        Integer stream = wholeBatches.get(it.position());
        return (stream == null || !isEntryOf(it, stream))
                && state.holders().positionOf(isTransient(), it.holder(), it.owner(), it.part(), it.item())
                        == it.position();
    }

    private void refill() {
        long now = journal.nowMs();
        if (refilledMs == Long.MIN_VALUE) {
            refilledMs = now - THROTTLED_MS;
        }
        long most = Math.max(Threshold.RELOCATION_BYTES.standard(), bytesPerSecond / 10);
        long sinceMs = Math.min(10_000, now - refilledMs);
        allowanceBytes = Math.min(most, allowanceBytes + sinceMs * bytesPerSecond / 1_000);
        refilledMs = now;
    }

    private void copyFrom(RecordBatch batch) {
        allowanceBytes -= batch.lengthBytes();
        while (copyIndex < found.size() && found.get(copyIndex).position() == batch.position()) {
            Found each = found.get(copyIndex++);
            if (!isNeeded(each)) {
                continue;
            }
            ByteBuffer record = batch.record(each.recordIndex());
            long baseMs = batch.baseTimestampMs() + RelocatedRecord.skipHead(record);
            // A copy, so that one record does not keep its whole batch in memory.
            ByteBuffer copy =
                    ByteBuffer.allocate(record.remaining()).put(record).flip();
            copies.add(new Copy(each, copy, baseMs));
            copiedBytes += copy.remaining();
        }
    }

    /** Appends as many records as fit; the others wait for space. Returns whether there is more to do at once. */
    private boolean append() {
        if (appendIndex == 0) {
            copies.sort(Comparator.comparingInt(copy -> copy.found().place()));
        }
        while (appendIndex < copies.size()) {
            if (!continuesWith(copies.get(appendIndex).record().remaining())) {
                return false;
            }
            append(copies.get(appendIndex++));
        }
        copies.clear();
        copiedBytes = 0;
        appendIndex = 0;
        return true;
    }

    private void append(Copy each) {
        Found it = each.found();
        int length = RelocatedRecord.MAX_HEAD_BYTES + each.record().remaining();
        if (length > log.config().maxRecordBytes()) {
            if (trial != null) {
                trial.add(end - base); // it stays, and so does its segment
            }
        } else if (isNeeded(it) && charge(each.record().remaining())) {
            journal.appendRelocated(
                    name, it.holder(), it.owner(), it.part(), it.item(), each.record(), each.baseTimestampMs());
            relocatedRecords++;
        }
    }

    private void settle() {
        reset();
        phase = Phase.SETTLING;
        LOG.debug("relocated: directory={} segment={} records={}", name, base, relocatedRecords);
        Runnable settled = () -> {
            phase = Phase.IDLE;
            consider();
        };
        if (isTransient()) {
            settled.run(); // a record found again in this turn is harmlessly copied twice
        } else {
            journal.whenApplied(settled);
        }
    }

    /** A read has ended; its position shows whether this class requested it. */
    void onRead(ReadTask.Result result) {
        if (!reading
                || copyIndex >= found.size()
                || found.get(copyIndex).position() != result.task().position()) {
            return;
        }
        reading = false;
        if (!result.batches().isEmpty()
                && !KafkaBatchRecord.isIn(result.batches().get(0))) {
            copyFrom(result.batches().get(0));
        }
    }
}
