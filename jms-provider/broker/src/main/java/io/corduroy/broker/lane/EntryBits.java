package io.corduroy.broker.lane;

import java.util.Arrays;

/**
 * A set of the entry indexes of one chunk. The first few are listed instead of mapped, because each of a topic's thousands of
 * selective subscriptions may want one or two.
 */
final class EntryBits {
    private static final int MAX_LISTED = 8;
    private static final char[] NO_INDEXES = {};
    private static final long[] NO_WORDS = {};

    /** Never changed in place; empty once there are words. */
    private char[] listed = NO_INDEXES;

    private long[] words = NO_WORDS;

    /** 64 entries per word. */
    long word(int number) {
        long word = number < words.length ? words[number] : 0;
        for (char each : listed) {
            word ^= each >>> 6 == number ? 1L << each : 0;
        }
        return word;
    }

    /** Exclusive upper bound of the words that are not 0. */
    int wordCount() {
        int count = words.length;
        for (char each : listed) {
            count = Math.max(count, (each >>> 6) + 1);
        }
        return count;
    }

    /** Adds or removes an index. One that is listed twice is not in the set. */
    void flip(int i) {
        if (words.length == 0 && listed.length < MAX_LISTED) {
            listed = Arrays.copyOf(listed, listed.length + 1);
            listed[listed.length - 1] = (char) i;
            return;
        }
        for (char each : listed) {
            flipInWords(each);
        }
        listed = NO_INDEXES;
        flipInWords(i);
    }

    /** Flips the indexes that one word has. */
    void flipAll(int number, long word) {
        long left = word;
        for (; left != 0 && number >= words.length; left &= left - 1) {
            flip((number << 6) + Long.numberOfTrailingZeros(left));
        }
        if (left != 0) {
            words[number] ^= left;
        }
    }

    private void flipInWords(int i) {
        int number = i >>> 6;
        if (number >= words.length) {
            words = Arrays.copyOf(words, Math.min(LaneChunk.CAPACITY >>> 6, Math.max(number + 1, 2 * words.length)));
        }
        words[number] ^= 1L << i;
    }

    EntryBits copy() {
        EntryBits copy = new EntryBits();
        copy.listed = listed;
        copy.words = words.length == 0 ? NO_WORDS : words.clone();
        return copy;
    }

    long footprintBytes() {
        return 40 + 2L * listed.length + 8L * words.length;
    }
}
