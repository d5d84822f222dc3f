package io.corduroy.selector;

import java.util.Arrays;

/**
 * The tables of the Shift-And algorithm: for each character, a bit for each position of a pattern that accepts it. Only
 * words with a bit are stored, so the size is linear in the pattern whatever its alphabet.
 */
final class SymbolMasks {
    /** A character in the high half and a word's index in the low one; sorted. */
    private final long[] keys;

    private final long[] masks;
    private final long[] wildcards;

    /** Negative symbols other than the wildcard accept nothing. */
    SymbolMasks(int[] symbols, int wildcard) {
        keys = keysOf(symbols);
        masks = new long[keys.length];
        wildcards = new long[symbols.length / Long.SIZE + 1];
        for (int i = 0; i < symbols.length; i++) {
            if (symbols[i] >= 0) {
                masks[Arrays.binarySearch(keys, key(symbols[i], i / Long.SIZE))] |= bit(i);
            } else if (symbols[i] == wildcard) {
                wildcards[i / Long.SIZE] |= bit(i);
            }
        }
    }

    private static long[] keysOf(int[] symbols) {
        long[] all = new long[symbols.length];
        int count = 0;
        for (int i = 0; i < symbols.length; i++) {
            if (symbols[i] >= 0) {
                all[count++] = key(symbols[i], i / Long.SIZE);
            }
        }
        Arrays.sort(all, 0, count);
        int distinct = 0;
        for (int i = 0; i < count; i++) {
            if (distinct == 0 || all[distinct - 1] != all[i]) {
                all[distinct++] = all[i];
            }
        }
        return Arrays.copyOf(all, distinct);
    }

    /** The initial state for the positions from {@code start} to before {@code end}, in the given array if it fits. */
    long[] cleared(long[] bits, int start, int end) {
        long[] state = bits.length < wildcards.length ? new long[wildcards.length] : bits;
        Arrays.fill(state, start / Long.SIZE, (end - 1) / Long.SIZE + 1, 0);
        return state;
    }

    /** Reads one character; returns whether the positions from {@code start} to before {@code end} have all matched. */
    boolean shift(long[] bits, int start, int end, int character) {
        int lastWord = (end - 1) / Long.SIZE;
        int found = Arrays.binarySearch(keys, key(character, start / Long.SIZE));
        int entry = found < 0 ? -found - 1 : found;
        long carry = bit(start);
        for (int word = start / Long.SIZE; word <= lastWord; word++) {
            long accepted = wildcards[word];
            if (entry < keys.length && keys[entry] == key(character, word)) {
                accepted |= masks[entry++];
            }
            long before = bits[word];
            bits[word] = ((before << 1) | carry) & accepted;
            carry = before >>> (Long.SIZE - 1);
        }
        return (bits[lastWord] & bit(end - 1)) != 0;
    }

    private static long key(int character, int word) {
        return ((long) character << Integer.SIZE) | word;
    }

    private static long bit(int position) {
        return 1L << (position % Long.SIZE);
    }
}
