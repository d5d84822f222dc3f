package io.corduroy.broker.collection;

import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A hash table with {@code long} keys, open addressing and linear probing, without an object per entry. Values are in
 * parallel arrays, so that no look-up needs a virtual call. A subclass leaves the arrays that it does not need empty,
 * and decides when to resize. Not thread-safe.
 */
public abstract class LongKeyTable {
    protected static final Object[] NO_OBJECTS = {};
    protected static final int[] NO_INTS = {};
    protected static final long[] NO_LONGS = {};

    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;
    private static final int RUN = 8;
    private static final long RUN_BITS = MessageKey.of(0, RUN - 1);

    protected long[] keys;
    /** Null marks a free slot. */
    protected @Nullable Object[] objects;
    /** In a table without objects, 0 marks a free slot. */
    protected int[] ints;

    protected long[] longs;
    protected int size;
    private final boolean messageKeys;

    /**
     * Takes the value arrays; those in use have the same length, a power of two.
     *
     * @param messageKeys whether to place the keys as {@link MessageKey#of}s
     */
    protected LongKeyTable(boolean messageKeys, @Nullable Object[] objects, int[] ints, long[] longs) {
        this.messageKeys = messageKeys;
        this.keys = new long[Math.max(objects.length, ints.length)];
        this.objects = objects;
        this.ints = ints;
        this.longs = longs;
    }

    public int size() {
        return size;
    }

    /** The keys in ascending order, in a new array. */
    public long[] sortedKeys() {
        return sortedKeys(slot -> true);
    }

    protected final long[] sortedKeys(IntPredicate slotFilter) {
        long[] found = new long[size];
        int count = 0;
        for (int slot = 0; slot < keys.length; slot++) {
            if (isUsed(objects, ints, slot) && slotFilter.test(slot)) {
                found[count++] = keys[slot];
            }
        }
        Arrays.sort(found, 0, count);
        return count == size ? found : Arrays.copyOf(found, count);
    }

    /** The slot of a key, or the free slot where it belongs. */
    protected final int slotOf(long key) {
        int mask = keys.length - 1;
        int slot = home(key, mask);
        while (isUsed(objects, ints, slot) && keys[slot] != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    /** Like {@link #slotOf}, but adds an absent key. The caller must then store its value. */
    protected final int claimSlot(long key) {
        int slot = slotOf(key);
        if (!isUsed(objects, ints, slot)) {
            keys[slot] = key;
            size++;
        }
        return slot;
    }

    /** Removes the entry in a used slot, and shifts later entries back so that no tombstone is needed. */
    protected final void removeAt(int slot) {
        size--;
        int mask = keys.length - 1;
        int hole = slot;
        for (int next = hole + 1 & mask; isUsed(objects, ints, next); next = next + 1 & mask) {
            if ((next - home(keys[next], mask) & mask) >= (next - hole & mask)) {
                copy(keys, objects, ints, longs, next, hole);
                hole = next;
            }
        }
        if (objects.length > 0) {
            objects[hole] = null;
        } else {
            ints[hole] = 0;
        }
    }

    /** Shrinks a nearly empty table, unless it has at most {@code keptSlots}. */
    protected final void shrinkIfSparse(int keptSlots) {
        if (keys.length > keptSlots && size < keys.length / 16) {
            resize(keys.length / 4);
        }
    }

    protected final void resize(int slots) {
        long[] oldKeys = keys;
        @Nullable Object[] oldObjects = objects;
        int[] oldInts = ints;
        long[] oldLongs = longs;
        keys = new long[slots];
        objects = objects.length > 0 ? new Object[slots] : NO_OBJECTS;
        ints = ints.length > 0 ? new int[slots] : NO_INTS;
        longs = longs.length > 0 ? new long[slots] : NO_LONGS;
        for (int slot = 0; slot < oldKeys.length; slot++) {
            if (isUsed(oldObjects, oldInts, slot)) {
                copy(oldKeys, oldObjects, oldInts, oldLongs, slot, slotOf(oldKeys[slot]));
            }
        }
    }

    private static boolean isUsed(@Nullable Object[] objects, int[] ints, int slot) {
        return objects.length > 0 ? objects[slot] != null : ints[slot] != 0;
    }

    private void copy(
            long[] fromKeys, @Nullable Object[] fromObjects, int[] fromInts, long[] fromLongs, int from, int to) {
        keys[to] = fromKeys[from];
        if (objects.length > 0) {
            objects[to] = fromObjects[from];
        }
        if (ints.length > 0) {
            ints[to] = fromInts[from];
        }
        if (longs.length > 0) {
            longs[to] = fromLongs[from];
        }
    }

    /**
     * The first slot to try. Eight consecutive messages of a lane get consecutive slots, because passes over a large
     * table go in sequence order and would otherwise miss the CPU cache at every message.
     */
    private int home(long key, int mask) {
        if (!messageKeys) {
            return (int) ((key * MULTIPLIER) >>> 32) & mask;
        }
        long sequence = MessageKey.sequenceOf(key);
        // The top bits of the product distribute consecutive runs evenly.
        long mixed = Long.rotateRight(key & ~RUN_BITS, Long.SIZE - Long.numberOfLeadingZeros(RUN_BITS)) * MULTIPLIER;
        return (int) ((mixed >>> Long.numberOfLeadingZeros(mask)) + (sequence & (RUN - 1))) & mask;
    }
}
