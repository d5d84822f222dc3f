package io.corduroy.broker.state;

import java.util.Arrays;
import java.util.function.LongPredicate;

/** Small positive counts by key, without an object per entry: open addressing, a count of 0 means absent. */
public final class CountMap {
    /** A table of this size does not shrink. */
    private static final int KEPT_SLOTS = 64;

    private long[] keys = new long[8];
    private int[] counts = new int[8];
    private int size;

    public CountMap() {}

    /** The count of a key, 0 if it has none. */
    public int get(long key) {
        return counts[slotOf(key)];
    }

    /** Sets a count; 0 removes the key. */
    public void put(long key, int count) {
        if (count == 0) {
            remove(key);
            return;
        }
        int slot = slotOf(key);
        if (counts[slot] == 0) {
            size++;
        }
        keys[slot] = key;
        counts[slot] = count;
        if (size > keys.length / 2) {
            rehash(2 * keys.length);
        }
    }

    private void remove(long key) {
        int slot = slotOf(key);
        if (counts[slot] == 0) {
            return;
        }
        size--;
        int mask = keys.length - 1;
        int hole = slot;
        for (int next = hole + 1 & mask; counts[next] != 0; next = next + 1 & mask) {
            int home = KeyHash.home(keys[next], mask);
            if ((next - home & mask) >= (next - hole & mask)) {
                keys[hole] = keys[next];
                counts[hole] = counts[next];
                hole = next;
            }
        }
        counts[hole] = 0;
        if (keys.length > KEPT_SLOTS && size < keys.length / 16) {
            rehash(keys.length / 4);
        }
    }

    CountMap copy() {
        CountMap copy = new CountMap();
        copy.keys = keys.clone();
        copy.counts = counts.clone();
        copy.size = size;
        return copy;
    }

    public int size() {
        return size;
    }

    boolean anyKey(LongPredicate condition) {
        for (int slot = 0; slot < keys.length && size > 0; slot++) {
            if (counts[slot] != 0 && condition.test(keys[slot])) {
                return true;
            }
        }
        return false;
    }

    /** The keys in ascending order, in a new array. */
    public long[] sortedKeys() {
        long[] sorted = new long[size];
        int n = 0;
        for (int slot = 0; slot < keys.length; slot++) {
            if (counts[slot] != 0) {
                sorted[n++] = keys[slot];
            }
        }
        Arrays.sort(sorted);
        return sorted;
    }

    private int slotOf(long key) {
        int mask = keys.length - 1;
        int slot = KeyHash.home(key, mask);
        while (counts[slot] != 0 && keys[slot] != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void rehash(int length) {
        long[] oldKeys = keys;
        int[] oldCounts = counts;
        keys = new long[length];
        counts = new int[length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldCounts[i] != 0) {
                int slot = slotOf(oldKeys[i]);
                keys[slot] = oldKeys[i];
                counts[slot] = oldCounts[i];
            }
        }
    }
}
