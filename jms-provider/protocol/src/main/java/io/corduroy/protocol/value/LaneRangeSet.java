package io.corduroy.protocol.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A set of messages of one destination, stored as ranges per lane. Compact while the sequences are contiguous. */
public class LaneRangeSet {

    /** Never written. An idle consumer has about 20 sets that stay empty, and they share it. */
    private static final @Nullable Lane[] NO_LANES = new @Nullable Lane[LaneRange.LANES];

    private @Nullable Lane[] lanes = NO_LANES;
    private long count;

    /** An empty set. */
    public LaneRangeSet() {}

    /** The number of messages. */
    public long count() {
        return count;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    public boolean contains(int lane, long sequence) {
        Lane found = lanes[lane];
        return found != null && found.contains(sequence, sequence);
    }

    public boolean containsAll(LaneRange range) {
        Lane found = lanes[range.lane()];
        return found != null && found.contains(range.firstSequence(), range.lastSequence());
    }

    public void add(int lane, long sequence) {
        add(lane, sequence, sequence);
    }

    public void add(LaneRange range) {
        add(range.lane(), range.firstSequence(), range.lastSequence());
    }

    public void addAll(List<LaneRange> ranges) {
        ranges.forEach(this::add);
    }

    /** The sequence after the last message of a lane; 0 if it has none. */
    public long end(int lane) {
        Lane found = lanes[lane];
        return found == null || found.size == 0 ? 0 : found.last(found.size - 1) + 1;
    }

    public void remove(LaneRange range) {
        remove(range.lane(), range.firstSequence(), range.lastSequence());
    }

    /** Removes a lane's messages from the first to the last sequence, inclusive. */
    public void remove(int lane, long firstSequence, long lastSequence) {
        Lane found = lanes[lane];
        if (found != null) {
            count -= found.remove(firstSequence, lastSequence);
        }
    }

    public void removeAll(List<LaneRange> ranges) {
        ranges.forEach(this::remove);
    }

    public void clear() {
        if (lanes != NO_LANES) {
            Arrays.fill(lanes, null);
        }
        count = 0;
    }

    /** The messages as few ranges, in the order of lanes and sequences. */
    public List<LaneRange> toList() {
        List<LaneRange> all = new ArrayList<>();
        for (int number = 0; number < lanes.length; number++) {
            Lane lane = lanes[number];
            for (int i = 0; lane != null && i < lane.size; i++) {
                all.add(new LaneRange(number, lane.first(i), lane.last(i)));
            }
        }
        return all;
    }

    /** The ranges of {@link #toList}, one at a time. The set must not change meanwhile. */
    public Iterator<LaneRange> iterator() {
        return new Iterator<>() {
            private int number;
            private int index;

            @Override
            public boolean hasNext() {
                return current() != null;
            }

            @Override
            public LaneRange next() {
                Lane lane = current();
                if (lane == null) {
                    throw new NoSuchElementException();
                }
                return new LaneRange(number, lane.first(index), lane.last(index++));
            }

            private @Nullable Lane current() {
                for (; number < lanes.length; number++, index = 0) {
                    Lane lane = lanes[number];
                    if (lane != null && index < lane.size) {
                        return lane;
                    }
                }
                return null;
            }
        };
    }

    /** An independent set of the same messages. */
    public LaneRangeSet copy() {
        LaneRangeSet copy = new LaneRangeSet();
        for (int number = 0; number < lanes.length; number++) {
            Lane lane = lanes[number];
            if (lane != null) {
                copy.put(number, lane.copy());
            }
        }
        copy.count = count;
        return copy;
    }

    /** The first of a lane's messages from a sequence on; -1 if there is none. */
    public long next(int lane, long fromSequence) {
        Lane found = lanes[lane];
        int at = found == null ? 0 : found.firstEndingAtOrAfter(fromSequence);
        return found == null || at == found.size ? -1 : Math.max(fromSequence, found.first(at));
    }

    /** The range of {@link #toList} that contains a message; empty if the set lacks it. */
    public Optional<LaneRange> around(int lane, long sequence) {
        Lane found = lanes[lane];
        if (found == null || !found.contains(sequence, sequence)) {
            return Optional.empty();
        }
        int at = found.firstEndingAtOrAfter(sequence);
        return Optional.of(new LaneRange(lane, found.first(at), found.last(at)));
    }

    /** The parts of this set within a range, in order. */
    public List<LaneRange> within(LaneRange range) {
        List<LaneRange> found = new ArrayList<>(1);
        Lane lane = lanes[range.lane()];
        if (lane != null) {
            for (int i = lane.firstEndingAtOrAfter(range.firstSequence());
                    i < lane.size && lane.first(i) <= range.lastSequence();
                    i++) {
                found.add(new LaneRange(
                        range.lane(),
                        Math.max(lane.first(i), range.firstSequence()),
                        Math.min(lane.last(i), range.lastSequence())));
            }
        }
        return found;
    }

    private void add(int number, long first, long last) {
        Lane lane = lanes[number];
        if (lane == null) {
            lane = new Lane();
            put(number, lane);
        }
        count += lane.add(first, last);
    }

    private void put(int number, Lane lane) {
        if (lanes == NO_LANES) {
            lanes = new @Nullable Lane[LaneRange.LANES];
        }
        lanes[number] = lane;
    }

    /**
     * Disjoint ranges, rising and not adjacent, in a gap buffer. A change costs its distance from the one before, and adding at
     * the end costs nothing, so both a queue and a pass over the set take linear time.
     */
    private static final class Lane {
        private static final int FIRST_CAPACITY = 4;
        /** Arrays up to this length are kept when the lane becomes empty. */
        private static final int KEPT_CAPACITY = 1_024;

        private long[] first = new long[FIRST_CAPACITY];
        private long[] last = new long[FIRST_CAPACITY];
        private int size;

        /** The number of unused slots before the range with the index {@link #gapAt}. */
        private int gap;

        private int gapAt;

        Lane copy() {
            Lane copy = new Lane();
            copy.first = resized(first, Math.max(size, FIRST_CAPACITY), 0);
            copy.last = resized(last, copy.first.length, 0);
            copy.size = size;
            return copy;
        }

        private int slot(int index) {
            return index < gapAt ? index : index + gap;
        }

        long first(int index) {
            return first[slot(index)];
        }

        long last(int index) {
            return last[slot(index)];
        }

        private void set(int index, long from, long to) {
            first[slot(index)] = from;
            last[slot(index)] = to;
        }

        boolean contains(long from, long to) {
            int at = firstEndingAtOrAfter(to);
            return at < size && first(at) <= from;
        }

        /** Returns the number of added messages. */
        long add(long from, long to) {
            if (size > 0 && last(size - 1) + 1 == from) { // the usual case: the next one
                last[slot(size - 1)] = to;
                return to - from + 1;
            }
            int begin = size == 0 || last(size - 1) < from ? size : firstEndingAtOrAfter(from - 1);
            int end = begin;
            long mergedFrom = from;
            long mergedTo = to;
            long had = 0;
            while (end < size && first(end) - 1 <= to) {
                mergedFrom = Math.min(mergedFrom, first(end));
                mergedTo = Math.max(mergedTo, last(end));
                had += last(end) - first(end) + 1;
                end++;
            }
            replace(begin, end, 1);
            set(begin, mergedFrom, mergedTo);
            return mergedTo - mergedFrom + 1 - had;
        }

        /** Returns the number of removed messages. */
        long remove(long from, long to) {
            int begin = firstEndingAtOrAfter(from);
            int end = begin;
            long gone = 0;
            while (end < size && first(end) <= to) {
                gone += Math.min(to, last(end)) - Math.max(from, first(end)) + 1;
                end++;
            }
            if (begin == end) {
                return 0;
            }
            long leftFirst = first(begin);
            long rightLast = last(end - 1);
            int left = leftFirst < from ? 1 : 0;
            int right = rightLast > to ? 1 : 0;
            replace(begin, end, left + right);
            if (left == 1) {
                set(begin, leftFirst, from - 1);
            }
            if (right == 1) {
                set(begin + left, to + 1, rightLast);
            }
            if (size == 0) {
                gap = 0;
                if (first.length > KEPT_CAPACITY) {
                    resize(FIRST_CAPACITY, 0, 0);
                }
            }
            return gone;
        }

        int firstEndingAtOrAfter(long sequence) {
            if (size == 0 || last(0) >= sequence) {
                return 0;
            }
            int low = 0;
            int high = size;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (last(middle) < sequence) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        /**
         * Replaces the ranges from begin (inclusive) to end (exclusive) by {@code with} slots, which the caller sets.
         */
        private void replace(int begin, int end, int with) {
            int growth = with - (end - begin);
            if (growth == 0) {
                return;
            }
            if (end == size && begin >= gapAt) {
                if (size + gap + growth > first.length) {
                    resize(2 * (size + growth), 0, 0);
                }
            } else {
                if (gap < growth) {
                    resize(2 * (size + growth), end, size / 2 + growth);
                }
                moveGapTo(end);
                gapAt += growth;
                gap -= growth;
            }
            size += growth;
        }

        private void moveGapTo(int index) {
            int low = Math.min(index, gapAt);
            int from = index < gapAt ? low : low + gap;
            int to = index < gapAt ? low + gap : low;
            System.arraycopy(first, from, first, to, Math.abs(index - gapAt));
            System.arraycopy(last, from, last, to, Math.abs(index - gapAt));
            gapAt = index;
        }

        private void resize(int capacity, int newGapAt, int newGap) {
            moveGapTo(newGapAt);
            first = resized(first, capacity, newGap);
            last = resized(last, capacity, newGap);
            gap = newGap;
        }

        private long[] resized(long[] old, int capacity, int newGap) {
            long[] copy = new long[capacity];
            int before = Math.min(gapAt, size);
            System.arraycopy(old, 0, copy, 0, before);
            System.arraycopy(old, before + gap, copy, before + newGap, size - before);
            return copy;
        }
    }
}
