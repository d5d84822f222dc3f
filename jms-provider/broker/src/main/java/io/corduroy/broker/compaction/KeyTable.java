package io.corduroy.broker.compaction;

import java.nio.ByteBuffer;

/** The newest {@linkplain #version version} of each key, by 128 bits of its hash, in an open-addressing table of fixed size. */
final class KeyTable {
    static final long NONE = -1;

    /** The length of an entry in {@link #writeTo}. */
    static final int ENTRY_BYTES = 3 * Long.BYTES;

    /** The heap per key, with a quarter of the slots empty. */
    static final int KEY_BYTES = ENTRY_BYTES * 4 / 3;

    private final int maxKeys;
    /** Per slot: both halves of the hash, and the version plus one, which is 0 in an empty slot. */
    private final long[] slots;

    private int size;

    KeyTable(int maxKeys) {
        this.maxKeys = maxKeys;
        slots = new long[3 * (maxKeys + maxKeys / 3 + 1)];
    }

    /** A message's offset and whether it is a tombstone, in one number that grows with the offset. */
    static long version(long offset, boolean isTombstone) {
        return offset << 1 | (isTombstone ? 1 : 0);
    }

    static long offsetOf(long version) {
        return version >> 1;
    }

    static boolean isTombstone(long version) {
        return (version & 1) != 0;
    }

    /** Adds a message to a table that is not full. Returns the older version if its key is known, else {@link #NONE}. */
    long put(long high, long low, long version) {
        int at = 3 * (int) (((low >>> 32) * (slots.length / 3)) >>> 32);
        for (; slots[at + 2] != 0; at = at + 3 == slots.length ? 0 : at + 3) {
            if (slots[at] == high && slots[at + 1] == low) {
                long known = slots[at + 2] - 1;
                slots[at + 2] = Math.max(known, version) + 1;
                return known == version ? NONE : Math.min(known, version);
            }
        }
        slots[at] = high;
        slots[at + 1] = low;
        slots[at + 2] = version + 1;
        size++;
        return NONE;
    }

    boolean isFull() {
        return size == maxKeys;
    }

    int size() {
        return size;
    }

    /** Writes both halves of the hash and the version of each key. */
    ByteBuffer writeTo(ByteBuffer out) {
        for (int at = 0; at < slots.length; at += 3) {
            if (slots[at + 2] != 0) {
                out.putLong(slots[at]).putLong(slots[at + 1]).putLong(slots[at + 2] - 1);
            }
        }
        return out;
    }
}
