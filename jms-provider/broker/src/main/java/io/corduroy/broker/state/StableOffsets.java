package io.corduroy.broker.state;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.kafka.OffsetRanges;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Keeps each stream partition's stable offset at its lowest unsettled offset, and settles decided records: aborted ones are
 * discarded, and committed ones enter the wildcard topics. A transaction can have millions, so a log batch settles a portion.
 */
public final class StableOffsets {

    /** The gap before a range counts as entries too, up to this many: the range may need another index page in memory. */
    private static final int MAX_GAP_ENTRIES = 2_048;

    public record Decided(OffsetRanges ranges, boolean committed) {}

    /** In the order of the decisions. */
    public final ArrayDeque<Decided> decided = new ArrayDeque<>();

    private final PartitionState state;

    /** By stream, the first offset of each unsettled transaction. For look-ups only. */
    private final Map<Integer, TreeSet<Long>> firstOffsets = new HashMap<>();

    private long budget;

    StableOffsets(PartitionState state) {
        this.state = state;
    }

    void onBatch() {
        budget = state.tuning().get(Threshold.SETTLED_PER_BATCH);
    }

    /** Withholds a stream's records from the first of the ranges on. */
    void hold(OffsetRanges ranges) {
        TreeSet<Long> firsts = firstOffsets.computeIfAbsent(ranges.stream, id -> new TreeSet<>());
        firsts.add(ranges.first());
        Destination stream = state.destination(ranges.stream);
        if (stream != null) {
            stream.lane(Streams.LANE, 0).withholdFrom(firsts.first());
        }
    }

    /** Settles decided records, as far as the current log batch may. */
    void settle() {
        while (budget > 0 && !decided.isEmpty()) {
            Decided next = decided.element();
            OffsetRanges ranges = next.ranges;
            Destination stream = state.destination(ranges.stream);
            long first = ranges.first();
            budget--;
            if (stream == null
                    || (next.committed && state.routes().wildcardsOf(stream).isEmpty())) {
                ranges.clear();
            }
            while (stream != null && budget >= 0 && !ranges.isEmpty()) {
                settleSome(stream, ranges, next.committed);
            }
            if (ranges.isEmpty()) {
                decided.remove();
            }
            advance(ranges, first);
        }
    }

    private void settleSome(Destination stream, OffsetRanges ranges, boolean committed) {
        List<Destination> wildcards = committed ? state.routes().wildcardsOf(stream) : List.of();
        int cost = Math.max(1, wildcards.size());
        long first = ranges.first();
        long end = Math.min(ranges.endOfFirstRange(), first + 1 + budget / cost);
        if (committed) {
            for (long offset = first; offset < end; offset++) {
                state.lanes.enqueuer.enqueueToWildcards(stream, offset);
            }
        } else {
            state.lanes.discard(stream, new LaneRange(Streams.LANE, first, end - 1));
        }
        ranges.removeBelow(end);
        long gap = ranges.isEmpty() ? 0 : Math.min(MAX_GAP_ENTRIES, ranges.first() - end);
        budget -= (end - first) * cost + gap;
    }

    /** The ranges no longer begin at {@code oldFirst}. */
    private void advance(OffsetRanges ranges, long oldFirst) {
        TreeSet<Long> firsts = firstOffsets.computeIfAbsent(ranges.stream, id -> new TreeSet<>());
        firsts.remove(oldFirst);
        if (!ranges.isEmpty()) {
            firsts.add(ranges.first());
        }
        if (firsts.isEmpty()) {
            firstOffsets.remove(ranges.stream);
        }
        Destination stream = state.destination(ranges.stream);
        if (stream != null && stream.stableOffset() == oldFirst) {
            stream.lane(Streams.LANE, 0).withholdFrom(firsts.isEmpty() ? Lane.NEVER : firsts.first());
            state.lanes.enqueuer.onStable(stream);
        }
    }
}
