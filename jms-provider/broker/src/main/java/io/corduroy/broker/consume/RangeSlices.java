package io.corduroy.broker.consume;

import io.corduroy.broker.attachment.WorkQueue;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Cuts ranges into slices, each of which is a step of a {@link WorkQueue}. Together they cover the ranges, in order. */
final class RangeSlices {
    /** For ranges in which every message costs work. */
    static final Seek EVERY = (lane, from) -> from;

    private final WorkQueue work;
    private final Iterator<LaneRange> ranges;
    private final Seek seek;
    private final Consumer<List<LaneRange>> action;
    private @Nullable LaneRange rest;

    /** Skips the part of a long range that costs no work. */
    @FunctionalInterface
    interface Seek {
        /** The first sequence from one on that costs work; -1 if there is none. */
        long next(int lane, long from);
    }

    private RangeSlices(WorkQueue work, Iterator<LaneRange> ranges, Seek seek, Consumer<List<LaneRange>> action) {
        this.work = work;
        this.ranges = ranges;
        this.seek = seek;
        this.action = action;
    }

    /** Whether ranges name no more messages than one slice has. */
    static boolean fitOneSlice(WorkQueue work, List<LaneRange> ranges) {
        long left = work.sliceSize();
        for (int i = 0; i < ranges.size() && left >= 0; i++) {
            left -= Math.min(ranges.get(i).lastSequence() - ranges.get(i).firstSequence(), left) + 1;
        }
        return left >= 0;
    }

    /** Passes on the normalized form of a client's ranges. There is at least one slice, which may be empty. */
    static void ofRequest(WorkQueue work, List<LaneRange> ranges, Seek seek, Consumer<List<LaneRange>> action) {
        if (ranges.size() <= work.sliceSize()) {
            of(work, LaneRanges.normalized(ranges).iterator(), seek, action);
            return;
        }
        LaneRangeSet union = new LaneRangeSet();
        forEachChunk(work, ranges, union::addAll);
        work.then(() -> of(work, union.iterator(), seek, action));
    }

    /** Like {@link #ofRequest}, for normalized ranges. */
    static void of(WorkQueue work, Iterator<LaneRange> ranges, Seek seek, Consumer<List<LaneRange>> action) {
        work.repeat(new RangeSlices(work, ranges, seek, action)::step);
    }

    /** Passes on parts of a client's list, each normalized by itself, for work that is per range and not per message. */
    static void forEachChunk(WorkQueue work, List<LaneRange> ranges, Consumer<List<LaneRange>> action) {
        int[] next = {0};
        work.repeat(() -> {
            int count = Math.min(ranges.size() - next[0], work.allowance());
            action.accept(LaneRanges.normalized(ranges.subList(next[0], next[0] + count)));
            work.spend(count);
            next[0] += count;
            return next[0] == ranges.size();
        });
    }

    private boolean step() {
        List<LaneRange> slice = new ArrayList<>();
        int allowance = work.allowance();
        long left = allowance;
        int searchedLane = -1;
        long searched = 0;
        while (left > 0 && hasMore()) {
            LaneRange range = rest != null ? rest : ranges.next();
            rest = null;
            long from = range.firstSequence();
            if (range.count() > left) {
                if (searchedLane != range.lane() || searched < from) { // each gap is searched once
                    searchedLane = range.lane();
                    searched = seek.next(searchedLane, from);
                    searched = searched < 0 ? Long.MAX_VALUE : searched;
                }
                from = Math.min(searched, range.lastSequence());
            }
            long last = Math.min(range.lastSequence(), from + left - 1);
            if (last < range.lastSequence()) {
                rest = new LaneRange(range.lane(), last + 1, range.lastSequence());
                range = new LaneRange(range.lane(), range.firstSequence(), last);
            }
            slice.add(range);
            left -= last - from + 1;
        }
        action.accept(slice);
        work.spend(allowance - (int) left);
        return !hasMore();
    }

    private boolean hasMore() {
        return rest != null || ranges.hasNext();
    }
}
