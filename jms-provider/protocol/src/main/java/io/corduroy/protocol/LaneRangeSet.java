package io.corduroy.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A set of messages of one destination's lanes, kept as ranges: small while what is in it lies together. */
public class LaneRangeSet {

    private final @Nullable Lane[] lanes = new @Nullable Lane[LaneRange.LANES];
    private long count;

    /** An empty set. */
    public LaneRangeSet() {}

    /** How many messages. */
    public long count() {
        return count;
    }

    /** Whether there is none. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** Whether a message is in it. */
    public boolean contains(int lane, long sequence) {
        Lane found = lanes[lane];
        return found != null && found.contains(sequence, sequence);
    }

    /** Whether all messages of a range are in it. */
    public boolean containsAll(LaneRange range) {
        Lane found = lanes[range.lane()];
        return found != null && found.contains(range.firstSequence(), range.lastSequence());
    }

    /** Adds a message. */
    public void add(int lane, long sequence) {
        add(lane, sequence, sequence);
    }

    /** Adds messages. */
    public void add(LaneRange range) {
        add(range.lane(), range.firstSequence(), range.lastSequence());
    }

    /** Adds messages. */
    public void addAll(List<LaneRange> ranges) {
        ranges.forEach(this::add);
    }

    /** The sequence after the last message of a lane; 0 if it has none. */
    public long end(int lane) {
        Lane found = lanes[lane];
        return found == null || found.head == found.tail ? 0 : found.last[found.tail - 1] + 1;
    }

    /** Removes those of these messages that are in it. */
    public void remove(LaneRange range) {
        remove(range.lane(), range.firstSequence(), range.lastSequence());
    }

    /** Removes those of a lane's messages from the first to the last sequence that are in it. */
    public void remove(int lane, long firstSequence, long lastSequence) {
        Lane found = lanes[lane];
        if (found != null) {
            count -= found.remove(firstSequence, lastSequence);
        }
    }

    /** Removes those of these messages that are in it. */
    public void removeAll(List<LaneRange> ranges) {
        ranges.forEach(this::remove);
    }

    /** Removes all. */
    public void clear() {
        Arrays.fill(lanes, null);
        count = 0;
    }

    /** The messages as few ranges, in the order of lanes and sequences. */
    public List<LaneRange> toList() {
        List<LaneRange> all = new ArrayList<>();
        for (int number = 0; number < lanes.length; number++) {
            Lane lane = lanes[number];
            for (int i = lane == null ? 0 : lane.head; lane != null && i < lane.tail; i++) {
                all.add(new LaneRange(number, lane.first[i], lane.last[i]));
            }
        }
        return all;
    }

    private void add(int number, long first, long last) {
        Lane lane = lanes[number];
        if (lane == null) {
            lane = new Lane();
            lanes[number] = lane;
        }
        count += lane.add(first, last);
    }

    /** Disjoint ranges, rising, with gaps between them. Adding at the end and removing at the start take constant time. */
    private static final class Lane {
        private static final int FIRST_CAPACITY = 4;
        /** Arrays up to this length are kept when the lane becomes empty. */
        private static final int KEPT_CAPACITY = 1_024;

        private long[] first = new long[FIRST_CAPACITY];
        private long[] last = new long[FIRST_CAPACITY];
        /** The ranges lie from head (inside) to tail (outside). */
        private int head;

        private int tail;

        boolean contains(long from, long to) {
            int at = firstEndingAtOrAfter(to);
            return at < tail && first[at] <= from;
        }

        /** Returns how many are new. */
        long add(long from, long to) {
            if (tail > head && last[tail - 1] + 1 == from) { // the usual case: the next one
                last[tail - 1] = to;
                return to - from + 1;
            }
            int begin = firstEndingAtOrAfter(from - 1);
            int end = begin;
            long mergedFrom = from;
            long mergedTo = to;
            long had = 0;
            while (end < tail && first[end] <= to + 1) {
                mergedFrom = Math.min(mergedFrom, first[end]);
                mergedTo = Math.max(mergedTo, last[end]);
                had += last[end] - first[end] + 1;
                end++;
            }
            int at = replace(begin, end, 1);
            first[at] = mergedFrom;
            last[at] = mergedTo;
            return mergedTo - mergedFrom + 1 - had;
        }

        /** Returns how many are gone. */
        long remove(long from, long to) {
            int begin = firstEndingAtOrAfter(from);
            int end = begin;
            long gone = 0;
            while (end < tail && first[end] <= to) {
                gone += Math.min(to, last[end]) - Math.max(from, first[end]) + 1;
                end++;
            }
            if (begin == end) {
                return 0;
            }
            long leftFirst = first[begin];
            long rightLast = last[end - 1];
            int left = leftFirst < from ? 1 : 0;
            int right = rightLast > to ? 1 : 0;
            int at = replace(begin, end, left + right);
            if (left == 1) {
                first[at] = leftFirst;
                last[at] = from - 1;
            }
            if (right == 1) {
                first[at + left] = to + 1;
                last[at + left] = rightLast;
            }
            if (head == tail && first.length > KEPT_CAPACITY) {
                moveTo(FIRST_CAPACITY);
            }
            return gone;
        }

        private int firstEndingAtOrAfter(long sequence) {
            if (head == tail || last[head] >= sequence) {
                return head;
            }
            int low = head;
            int high = tail;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (last[middle] < sequence) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        /** Makes room for {@code with} ranges in the place of begin (inside) to end (outside), and returns where it is. */
        private int replace(int begin, int end, int with) {
            int growth = with - (end - begin);
            if (begin == head && head >= growth) {
                head -= growth;
                return head;
            }
            int moved = tail + growth > first.length ? moveTo(2 * (tail - head + growth)) : 0;
            System.arraycopy(first, end - moved, first, end - moved + growth, tail - (end - moved));
            System.arraycopy(last, end - moved, last, end - moved + growth, tail - (end - moved));
            tail += growth;
            return begin - moved;
        }

        /** Moves the ranges to the start of new arrays, and returns by how many places. */
        private int moveTo(int capacity) {
            int moved = head;
            first = Arrays.copyOfRange(first, head, head + capacity);
            last = Arrays.copyOfRange(last, head, head + capacity);
            head = 0;
            tail -= moved;
            return moved;
        }
    }
}
