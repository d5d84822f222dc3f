package io.corduroy.broker.waiting;

import io.corduroy.broker.tuning.Threshold;
import java.util.Arrays;

/**
 * Rising sequences of one lane. When its memory is full, the list stops growing and keeps only the sequence from which the lane has to
 * be searched instead. So it may name messages that do not belong to it, but omits none.
 */
final class WaitingList {
    static final long NONE = Long.MAX_VALUE;

    private static final long[] EMPTY = {};

    private final ListMemory memory;

    /** The entries are from {@link #start} to {@link #end}, and all below {@link #searchFrom}. */
    private long[] entries = EMPTY;

    private int start;
    private int end;
    private long searchFrom = NONE;

    WaitingList(ListMemory memory) {
        this.memory = memory;
    }

    /** The first sequence from a given one on; {@link #NONE} if there is none. */
    long next(long from) {
        int at = ceiling(from);
        return at < end ? entries[at] : Math.max(from, searchFrom);
    }

    private int ceiling(long sequence) {
        if (start == end || entries[start] >= sequence) {
            return start;
        }
        int found = entries[end - 1] < sequence ? end : Arrays.binarySearch(entries, start, end, sequence);
        return found >= 0 ? found : -found - 1;
    }

    /** Adds a sequence unless the list has it. */
    void add(long sequence) {
        int before = ceiling(sequence) - start;
        if (sequence >= searchFrom || (start + before < end && entries[start + before] == sequence)) {
            return;
        }
        boolean atFront = before < end - start - before;
        if (atFront ? start == 0 : end == entries.length) {
            if (!hasRoom() && capacity() > entries.length) {
                searchFrom = sequence;
                end = start + before;
                return;
            }
            reallocate(capacity());
        }
        if (atFront) {
            System.arraycopy(entries, start, entries, --start, before);
        } else {
            System.arraycopy(entries, start + before, entries, start + before + 1, end++ - start - before);
        }
        entries[start + before] = sequence;
    }

    /** Whether it names only what was added. */
    boolean isExact() {
        return searchFrom == NONE;
    }

    /** Whether {@link #add} is certain to keep the list exact. */
    boolean hasRoom() {
        return end - start < memory.tuning.get(Threshold.GUARANTEED_LIST_ENTRIES) || !memory.isFull();
    }

    /** Leaves room at both ends. */
    private int capacity() {
        return (end - start) * 3 / 2 + 4;
    }

    private void reallocate(int capacity) {
        int size = end - start;
        int newStart = (capacity - size) / 4;
        long[] moved = capacity == 0 ? EMPTY : new long[capacity];
        System.arraycopy(entries, start, moved, newStart, size);
        memory.use((long) Long.BYTES * (capacity - entries.length));
        entries = moved;
        start = newStart;
        end = newStart + size;
    }

    /**
     * Removes the sequences from one to before another.
     *
     * @return false if it cannot, because they lie in the middle of what has to be searched
     */
    boolean remove(long first, long after) {
        if (first > searchFrom) {
            return false;
        }
        searchFrom = Math.max(searchFrom, after);
        int from = ceiling(first);
        int to = ceiling(after);
        if (from - start < end - to) {
            System.arraycopy(entries, start, entries, start + to - from, from - start);
            start += to - from;
        } else {
            System.arraycopy(entries, to, entries, from, end - to);
            end -= to - from;
        }
        if (entries.length > 2 * capacity()) {
            reallocate(capacity());
        }
        return true;
    }

    /** Everything from this sequence on is going to be added, so it need not be searched. */
    void expect(long sequence) {
        searchFrom = searchFrom >= sequence ? NONE : searchFrom;
    }

    /** Empties the list, and releases its memory. */
    void clear() {
        end = start;
        searchFrom = NONE;
        reallocate(0);
    }
}
