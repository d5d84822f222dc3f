package io.corduroy.broker.lane;

import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Which entries of one chunk each subscription's slot has acknowledged or taken.
 *
 * <p>A slot from {@link #slots} on has acknowledged nothing, here as in a stored chunk. For the slots below, an entry is pending unless
 * it is <em>excluded</em>, and a slot's own bitmap holds its differences from that. So an entry that few of many subscriptions want
 * costs only those.
 */
final class ChunkMarks {
    private static final long[] NONE = {};
    private static final int SLOTS_PER_ROW = 64;

    private long[] excluded = NONE;
    private @Nullable Slot[] @Nullable [] rows = new Slot[0][];
    private int slots;

    private static final class Slot {
        EntryBits differences = new EntryBits();
        long[] taken = NONE;
        /** Copy-on-write: a frozen copy shares the differences. */
        boolean isShared;
    }

    /** Exclusive upper bound of the slots that have marks. */
    int slots() {
        return slots;
    }

    private @Nullable Slot find(int slot) {
        @Nullable Slot[] row = slot / SLOTS_PER_ROW < rows.length ? rows[slot / SLOTS_PER_ROW] : null;
        return row == null || slot % SLOTS_PER_ROW >= row.length ? null : row[slot % SLOTS_PER_ROW];
    }

    private Slot obtain(int slot) {
        Slot found = find(slot);
        if (found == null) {
            found = new Slot();
            put(slot, found);
        }
        return found;
    }

    /** Raises {@link #slots}. The excluded entries stay pending for the added slots. */
    void growTo(int count) {
        if (count > slots && !isZero(excluded)) {
            EntryBits pending = new EntryBits();
            for (int word = 0; word < excluded.length; word++) {
                pending.flipAll(word, excluded[word]);
            }
            for (int slot = slots; slot < count; slot++) {
                Slot added = obtain(slot);
                added.differences = pending;
                added.isShared = true;
            }
        }
        slots = Math.max(slots, count);
    }

    private void put(int slot, @Nullable Slot marks) {
        if (slot / SLOTS_PER_ROW >= rows.length) {
            rows = Arrays.copyOf(rows, slot / SLOTS_PER_ROW + 1);
        }
        @Nullable Slot[] row = rows[slot / SLOTS_PER_ROW];
        if (row == null || slot % SLOTS_PER_ROW >= row.length) {
            row = Arrays.copyOf(row == null ? new Slot[0] : row, slot % SLOTS_PER_ROW + 1);
            rows[slot / SLOTS_PER_ROW] = row;
        }
        row[slot % SLOTS_PER_ROW] = marks;
    }

    private void forEach(ObjIntConsumer<Slot> visitor) {
        for (int number = 0; number < rows.length; number++) {
            @Nullable Slot[] row = rows[number];
            for (int i = 0; row != null && i < row.length; i++) {
                Slot each = row[i];
                if (each != null) {
                    visitor.accept(each, number * SLOTS_PER_ROW + i);
                }
            }
        }
    }

    // Acknowledgments

    /** Makes a new entry acknowledged for all slots, of which there are so many. */
    void exclude(int i, int slotCount) {
        growTo(slotCount);
        excluded = flip(excluded, i);
    }

    boolean isAcknowledged(int slot, int i) {
        return (acknowledgedWord(slot, find(slot), i >>> 6) & 1L << i) != 0;
    }

    void setAcknowledged(int slot, int i, boolean value) {
        growTo(slot + 1);
        if (isAcknowledged(slot, i) != value) {
            Slot own = obtain(slot);
            own.differences = own.isShared ? own.differences.copy() : own.differences;
            own.differences.flip(i);
            own.isShared = false;
        }
    }

    /** Lowest entry from an index on that is not acknowledged, nor taken if {@code untaken}; the limit if there is none below it. */
    int next(int slot, int from, int limit, boolean untaken) {
        Slot own = find(slot);
        long[] taken = own == null || !untaken ? NONE : own.taken;
        for (int word = from >>> 6; word << 6 < limit; word++) {
            long busy = acknowledgedWord(slot, own, word) | wordOf(taken, word);
            if (word == from >>> 6) {
                busy |= (1L << from) - 1;
            }
            if (busy != -1L) {
                return Math.min(limit, (word << 6) + Long.numberOfTrailingZeros(~busy));
            }
        }
        return limit;
    }

    private long acknowledgedWord(int slot, @Nullable Slot own, int word) {
        return slot >= slots ? 0 : wordOf(excluded, word) ^ (own == null ? 0 : own.differences.word(word));
    }

    // The taken state, which is transient

    boolean isTaken(int slot, int i) {
        Slot own = find(slot);
        return own != null && get(own.taken, i);
    }

    void setTaken(int slot, int i, boolean value) {
        if (isTaken(slot, i) != value) {
            growTo(slot + 1);
            Slot own = obtain(slot);
            own.taken = flip(own.taken, i);
        }
    }

    boolean hasTaken() {
        boolean[] any = {false};
        forEach((each, slot) -> any[0] |= !isZero(each.taken));
        return any[0];
    }

    // Copying

    /** Gives a new entry the marks of one in another chunk. */
    void copy(int to, ChunkMarks from, int i) {
        if (get(from.excluded, i)) {
            exclude(to, from.slots);
            for (int slot = from.slots; slot < slots; slot++) {
                setAcknowledged(slot, to, false);
            }
        }
        from.forEach((each, slot) -> {
            setAcknowledged(slot, to, from.isAcknowledged(slot, i));
            setTaken(slot, to, get(each.taken, i));
        });
    }

    /** A snapshot of the acknowledgments only. */
    ChunkMarks frozen() {
        ChunkMarks copy = new ChunkMarks();
        copy.excluded = excluded.length == 0 ? NONE : excluded.clone();
        copy.slots = slots;
        forEach((each, slot) -> {
            Slot shared = copy.obtain(slot);
            shared.differences = each.differences;
            shared.isShared = true;
            each.isShared = true;
        });
        return copy;
    }

    /** 64 entries per word. */
    long[] acknowledgedWords(int slot) {
        Slot own = find(slot);
        long[] words = new long[Math.max(excluded.length, own == null ? 0 : own.differences.wordCount())];
        for (int word = 0; word < words.length; word++) {
            words[word] = acknowledgedWord(slot, own, word);
        }
        return words;
    }

    /** Gives a slot the result of {@link #acknowledgedWords}, in the order of the slots. Any entry may be excluded beforehand. */
    void restore(int slot, long[] words) {
        if (slot >= slots && isZero(words)) {
            return;
        }
        growTo(slot);
        slots = Math.max(slots, slot + 1);
        for (int word = 0; word < Math.max(words.length, excluded.length); word++) {
            long different = wordOf(words, word) ^ wordOf(excluded, word);
            if (different != 0) {
                obtain(slot).differences.flipAll(word, different);
            }
        }
    }

    /** Forgets a deleted subscription. */
    void clear(int slot) {
        if (find(slot) != null) {
            put(slot, null);
        }
    }

    long footprintBytes() {
        long[] bytes = {8L * excluded.length + 4L * slots};
        forEach((each, slot) -> bytes[0] += 24 + 16 + each.differences.footprintBytes() + 8L * each.taken.length);
        return bytes[0];
    }

    // Bitmaps

    private static boolean isZero(long[] words) {
        for (long word : words) {
            if (word != 0) {
                return false;
            }
        }
        return true;
    }

    private static long wordOf(long[] words, int word) {
        return word < words.length ? words[word] : 0;
    }

    private static boolean get(long[] words, int i) {
        return (wordOf(words, i >>> 6) & 1L << i) != 0;
    }

    private static long[] flip(long[] words, int i) {
        int word = i >>> 6;
        long[] large = word < words.length
                ? words
                : Arrays.copyOf(words, Math.min(LaneChunk.CAPACITY >>> 6, Math.max(word + 1, 2 * words.length)));
        large[word] ^= 1L << i;
        return large;
    }
}
