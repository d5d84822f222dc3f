package io.corduroy.broker.state.duplicate;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Duplicate IDs, oldest first, in a ring of primitives with chained hashing: 24 bytes for each slot. */
final class IdRing extends AbstractSet<DuplicateId> {
    private static final int MIN_SLOTS = 4;

    /** High and low half of each slot. */
    private long[] halves = new long[2 * MIN_SLOTS];
    /** The first slot of each bucket, plus one. */
    private int[] buckets = new int[MIN_SLOTS];
    /** The next slot in the same bucket, plus one. */
    private int[] chain = new int[MIN_SLOTS];

    private int oldest;
    private int size;

    @Override
    public boolean contains(@Nullable Object other) {
        if (other instanceof DuplicateId id) {
            for (int slot = buckets[bucketOf(id.high(), id.low())] - 1; slot >= 0; slot = chain[slot] - 1) {
                if (halves[2 * slot] == id.high() && halves[2 * slot + 1] == id.low()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Adds an ID that is not yet in the ring. */
    void addNewest(DuplicateId id) {
        if (size == chain.length) {
            resize();
        }
        put(id.high(), id.low());
    }

    private void put(long high, long low) {
        int slot = (oldest + size++) % chain.length;
        int bucket = bucketOf(high, low);
        halves[2 * slot] = high;
        halves[2 * slot + 1] = low;
        chain[slot] = buckets[bucket];
        buckets[bucket] = slot + 1;
    }

    void removeOldest() {
        int bucket = bucketOf(halves[2 * oldest], halves[2 * oldest + 1]);
        int slot = buckets[bucket] - 1;
        if (slot == oldest) { // the oldest is always the last of its chain
            buckets[bucket] = 0;
        } else {
            while (chain[slot] - 1 != oldest) {
                slot = chain[slot] - 1;
            }
            chain[slot] = 0;
        }
        oldest = (oldest + 1) % chain.length;
        size--;
        if (size + MIN_SLOTS < chain.length / 2) {
            resize();
        }
    }

    private void resize() {
        long[] before = halves;
        int from = oldest;
        int count = size;
        int slots = MIN_SLOTS + count + count / 4;
        halves = new long[2 * slots];
        buckets = new int[slots];
        chain = new int[slots];
        oldest = 0;
        size = 0;
        for (int i = 0; i < count; i++) {
            int at = 2 * (from + i) % before.length;
            put(before[at], before[at + 1]);
        }
    }

    private int bucketOf(long high, long low) {
        return Math.floorMod(31 * high + low, buckets.length);
    }

    @Override
    public Iterator<DuplicateId> iterator() {
        return IntStream.range(0, size)
                .map(i -> (oldest + i) % chain.length)
                .mapToObj(slot -> new DuplicateId(halves[2 * slot], halves[2 * slot + 1]))
                .iterator();
    }

    @Override
    public int size() {
        return size;
    }
}
