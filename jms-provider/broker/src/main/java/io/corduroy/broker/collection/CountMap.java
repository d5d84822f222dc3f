package io.corduroy.broker.collection;

import java.util.function.LongPredicate;

/** Small positive counts by key; a count of 0 means absent. */
public final class CountMap extends LongKeyTable {
    /** A table of this size does not shrink. */
    private static final int KEPT_SLOTS = 64;

    private static final int FIRST_SLOTS = 8;

    public CountMap() {
        this(NO_LONGS);
    }

    private CountMap(long[] tags) {
        super(true, NO_OBJECTS, new int[FIRST_SLOTS], tags);
    }

    /** A map that keeps a number, the tag, with each count. */
    public static CountMap tagged() {
        return new CountMap(new long[FIRST_SLOTS]);
    }

    /** The tag of a key, 0 if it has none. */
    public long tag(long key) {
        int slot = slotOf(key);
        return ints[slot] == 0 ? 0 : longs[slot];
    }

    /** Tags a key that has a count, until its count is set again. */
    public void setTag(long key, long tag) {
        longs[slotOf(key)] = tag;
    }

    /** The count of a key, 0 if it has none. */
    public int get(long key) {
        return ints[slotOf(key)];
    }

    /** Sets a count; 0 removes the key. */
    public void put(long key, int count) {
        if (count == 0) {
            remove(key);
            return;
        }
        int slot = claimSlot(key);
        ints[slot] = count;
        if (longs.length > 0) {
            longs[slot] = 0;
        }
        if (size > keys.length / 2) {
            resize(2 * keys.length);
        }
    }

    private void remove(long key) {
        int slot = slotOf(key);
        if (ints[slot] != 0) {
            removeAt(slot);
            shrinkIfSparse(KEPT_SLOTS);
        }
    }

    public CountMap copy() {
        CountMap copy = new CountMap();
        copy.keys = keys.clone();
        copy.ints = ints.clone();
        copy.longs = longs.clone();
        copy.size = size;
        return copy;
    }

    public boolean anyKey(LongPredicate condition) {
        for (int slot = 0; slot < keys.length && size > 0; slot++) {
            if (ints[slot] != 0 && condition.test(keys[slot])) {
                return true;
            }
        }
        return false;
    }
}
