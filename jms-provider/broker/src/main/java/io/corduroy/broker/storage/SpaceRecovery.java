package io.corduroy.broker.storage;

import io.corduroy.broker.journal.Journal;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the segment to free while the disk is full. A relocation that stopped halfway would pin the reserve and free
 * nothing, so {@link RecordRelocator} first makes a {@link Trial}, which only adds up what it would append.
 *
 * <p>A round tries a few segments: the sparsest, and the next ones of a walk through the whole log. If none can be freed
 * without loss, it tries the oldest again without the messages that are {@link EarlyDiscards}. The first success ends it.
 */
final class SpaceRecovery {
    private static final int SEGMENTS_PER_KIND = 4;
    /** A fuller segment frees too little. */
    private static final double MAX_LIVE_SHARE = 0.6;

    private static final long MIN_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 10_000;
    /** Time for other partitions to free space, and for freed space to be noticed, before messages are discarded. */
    private static final long DISCARD_DELAY_MS = 5_000;

    private final PartitionLog log;
    private final Journal journal;
    private final EarlyDiscards discards;
    private final ArrayDeque<Trial> round = new ArrayDeque<>();
    private long roundBegunMs;
    private long nextRoundMs = Long.MIN_VALUE;
    private long discardFromMs = Long.MAX_VALUE;
    private long walkedPosition;

    SpaceRecovery(PartitionLog log, Journal journal, EarlyDiscards discards) {
        this.log = log;
        this.journal = journal;
        this.discards = discards;
    }

    /** The segment to try next; null if none is due. */
    @Nullable
    Trial next() {
        long nowMs = journal.nowMs();
        if (!journal.space.needsSpaceFreed()) {
            round.clear();
            discardFromMs = Long.MAX_VALUE;
            return null;
        }
        boolean discarding = discards.isPending();
        if (discarding || discardFromMs == Long.MAX_VALUE || isSpaceReturning()) {
            discardFromMs = nowMs + DISCARD_DELAY_MS;
        }
        if (discarding || log.deadBytesAwaitingCheckpoints() > 0) {
            return null;
        }
        if (round.isEmpty() && nowMs >= nextRoundMs) {
            beginRound(nowMs);
        }
        discards.clear();
        return round.poll();
    }

    private Stream<SegmentInfo> sealed() {
        return log.segments().stream().filter(each -> each.sealed() && each.endPosition() <= log.appliedPosition());
    }

    /** Whether a segment other than those of the reserve waits for its deletion. */
    private boolean isSpaceReturning() {
        return sealed().anyMatch(each ->
                each.liveRecords() == 0 && each.sizeBytes() != log.config().reserveSegmentBytes());
    }

    private void beginRound(long nowMs) {
        roundBegunMs = nowMs;
        nextRoundMs = nowMs + MIN_PAUSE_MS;
        List<SegmentInfo> live = sealed().filter(each -> each.liveRecords() > 0).toList();
        List<SegmentInfo> walked = from(live, walkedPosition).toList();
        walkedPosition = walked.size() < SEGMENTS_PER_KIND
                ? 0
                : walked.get(walked.size() - 1).endPosition();
        long retainedPosition = nowMs < discardFromMs ? Long.MAX_VALUE : discards.oldestPosition();
        List<SegmentInfo> byAge = Stream.concat(from(live, retainedPosition), walked.stream())
                .distinct()
                .sorted(Comparator.comparingLong(SegmentInfo::basePosition))
                .toList();
        Stream<SegmentInfo> sparsest = live.stream()
                .sorted(Comparator.comparingDouble(SegmentInfo::liveShare))
                .limit(SEGMENTS_PER_KIND);
        Stream.concat(sparsest, byAge.stream()).distinct().forEach(each -> round.add(new Trial(each, false)));
        if (retainedPosition != Long.MAX_VALUE) {
            byAge.forEach(each -> round.add(new Trial(each, true)));
        }
    }

    private static Stream<SegmentInfo> from(List<SegmentInfo> segments, long position) {
        return segments.stream().filter(each -> each.endPosition() > position).limit(SEGMENTS_PER_KIND);
    }

    /** Adds up what relocating one segment would append. */
    final class Trial {
        final SegmentInfo segment;
        private final boolean discarding;
        private long bytes;
        private long longestBytes;

        private Trial(SegmentInfo segment, boolean discarding) {
            this.segment = segment;
            this.discarding = discarding;
        }

        /** Whether a holder's record would be discarded instead of relocated. */
        boolean omits(int holder, long owner, int part, long item) {
            return discarding && discards.plan(holder, owner, part, item);
        }

        void add(long recordBytes) {
            bytes += recordBytes;
            longestBytes = Math.max(longestBytes, recordBytes);
        }

        /** Includes the ends of segments that are too short for the next record. */
        private long neededBytes() {
            long usedPerSegment = Math.max(longestBytes, log.config().reserveSegmentBytes() - longestBytes);
            long beyondPrepared = bytes - log.preparedBytes();
            return beyondPrepared <= 0 ? bytes : bytes + longestBytes * (1 + beyondPrepared / usedPerSegment);
        }

        boolean hasFailed() {
            return bytes > MAX_LIVE_SHARE * (segment.endPosition() - segment.basePosition())
                    || (bytes > 0 && neededBytes() > journal.space.budgetBytes());
        }

        /** Acts on the result; returns whether the segment is to be relocated now, in room that is claimed for it. */
        boolean end() {
            long nowMs = journal.nowMs();
            if (hasFailed() || !(discarding ? mayDiscard() : bytes > 0)) {
                nextRoundMs = nowMs + Math.min(MAX_PAUSE_MS, MIN_PAUSE_MS + nowMs - roundBegunMs);
                return false;
            }
            round.clear();
            walkedPosition = segment.basePosition(); // for what a discard leaves, and because neighbours are alike
            if (discarding) {
                discards.confirm();
                return false;
            }
            journal.space.claim(neededBytes());
            return true;
        }

        /** A segment that has changed since the round began may by now be freed without loss. */
        private boolean mayDiscard() {
            return journal.nowMs() >= discardFromMs
                    && journal.space.needsSpaceFreed()
                    && log.segments().contains(segment);
        }
    }
}
