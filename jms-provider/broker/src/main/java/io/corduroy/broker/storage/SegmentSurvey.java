package io.corduroy.broker.storage;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import io.corduroy.protocol.stream.Streams;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the segments that compaction has thinned out, by adding up the lengths of the messages that compacted streams
 * still have in each. The log's own count of live records is no measure for them: their messages stay indefinitely, and
 * many small ones can outnumber a few large dead ones.
 */
final class SegmentSurvey {
    /** A segment with a smaller share of live bytes is worth relocating. */
    private static final double MIN_LIVE_SHARE = 0.6;

    /** About what framing and relocation add to a record. With it, a segment of relocated records is never sparse. */
    private static final int OVERHEAD_BYTES = 16;

    private static final int MIN_PAUSE_MS = 1_000;
    /** Keeps surveys at a few percent of the partition's time. */
    private static final int PAUSE_MS_PER_CHUNK = 5;

    private final PartitionLog log;
    private final PartitionState state;
    /** Base positions of the segments found; never iterated. */
    private final Set<Long> sparse = new HashSet<>();

    private final ArrayDeque<Destination> streams = new ArrayDeque<>();
    private long sequence;
    private long chunks;
    private long notBeforeMs = Long.MIN_VALUE;
    private long surveyedProgress;
    /** The segment that was active at the last progress. It is surveyed once it is sealed. */
    private long unsealedBase = Long.MAX_VALUE;

    // By segment
    private long[] bases = {};
    private long[] counts = {};
    private long[] bytes = {};

    SegmentSurvey(PartitionLog log, PartitionState state) {
        this.log = log;
        this.state = state;
    }

    /** Begins a survey if its result could differ from the last one; returns whether it has. */
    boolean beginIfDue(long nowMs) {
        if (nowMs < notBeforeMs) {
            return false;
        }
        notBeforeMs = nowMs + MIN_PAUSE_MS;
        streams.clear();
        state.retention().destinations().forEach(each -> {
            if (each.settings().compacts() && each.laneIfPresent(Streams.LANE) != null) {
                streams.add(each);
            }
        });
        long progress = streams.stream().mapToLong(SegmentSurvey::progress).sum();
        List<SegmentInfo> segments = progress == 0 ? List.of() : log.segments();
        if (segments.size() < 2) {
            return false;
        }
        long activeBase = segments.get(segments.size() - 1).basePosition();
        if (progress == surveyedProgress && activeBase <= unsealedBase) {
            return false;
        }
        unsealedBase = progress == surveyedProgress ? Long.MAX_VALUE : activeBase;
        surveyedProgress = progress;
        bases = segments.stream().mapToLong(SegmentInfo::basePosition).toArray();
        counts = new long[bases.length];
        bytes = new long[bases.length];
        sequence = 0;
        chunks = 0;
        return true;
    }

    private static long compactedTo(Destination stream) {
        return stream.endOffset() - stream.uncompactedCount();
    }

    /** Grows when messages of a stream die, or compaction covers more of them. */
    private static long progress(Destination stream) {
        Lane lane = stream.laneIfPresent(Streams.LANE);
        return lane == null ? 0 : compactedTo(stream) + lane.nextSequence() - lane.liveCount();
    }

    /** Does a slice of the survey; returns whether it is complete. */
    boolean step(long nowMs) {
        for (int left = state.tuning().get(Threshold.SURVEYED_CHUNKS); left > 0 && !streams.isEmpty(); left--) {
            Destination stream = streams.element();
            Lane lane = stream.laneIfPresent(Streams.LANE);
            sequence = lane == null ? -1 : lane.visitLengths(sequence, compactedTo(stream), this::count);
            chunks++;
            if (sequence < 0) {
                streams.remove();
                sequence = 0;
            }
        }
        if (!streams.isEmpty()) {
            return false;
        }
        sparse.clear();
        for (SegmentInfo segment : log.segments()) {
            int i = Arrays.binarySearch(bases, segment.basePosition());
            if (i >= 0 && i < bases.length - 1 && counts[i] > 0 && isSparse(segment, counts[i], bytes[i])) {
                sparse.add(segment.basePosition());
            }
        }
        notBeforeMs = nowMs + MIN_PAUSE_MS + PAUSE_MS_PER_CHUNK * chunks;
        return true;
    }

    private void count(long position, long lengthBytes) {
        int found = Arrays.binarySearch(bases, position);
        int i = found >= 0 ? found : -found - 2;
        counts[i]++;
        bytes[i] += OVERHEAD_BYTES + lengthBytes;
    }

    /** Live records that were not counted are taken to be as long as the rest of the segment's records on average. */
    private static boolean isSparse(SegmentInfo segment, long count, long countedBytes) {
        long lengthBytes = segment.endPosition() - segment.basePosition();
        double othersShare = (double) Math.max(0, segment.liveRecords() - count)
                / (double) Math.max(1, segment.totalRecords() - count);
        return countedBytes + othersShare * (lengthBytes - countedBytes) < MIN_LIVE_SHARE * lengthBytes;
    }

    /** The segments that the last survey has found and that still have live records, oldest first. */
    List<SegmentInfo> candidates() {
        return sparse.isEmpty()
                ? List.of()
                : log.segments().stream()
                        .filter(each -> each.liveRecords() > 0 && sparse.contains(each.basePosition()))
                        .toList();
    }
}
