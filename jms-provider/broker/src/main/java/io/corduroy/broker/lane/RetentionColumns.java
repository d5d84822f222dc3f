package io.corduroy.broker.lane;

import java.util.Arrays;

/** Record lengths and arrival times for one chunk of a retaining lane; 8 bytes per entry. */
final class RetentionColumns {
    /** Lengths are capped at 4 GiB. */
    private static final long LONGEST_BYTES = 0xFFFF_FFFFL;

    private static final int MS_PER_S = 1_000;

    private int[] lengths;
    /** Seconds since 1970, rounded up so that no entry is discarded early. */
    private int[] seconds;
    /** Copy-on-write: a frozen copy shares the lengths. */
    private boolean lengthsAreShared;

    RetentionColumns(int room) {
        lengths = new int[room];
        seconds = new int[room];
    }

    private RetentionColumns(RetentionColumns of) {
        lengths = of.lengths;
        seconds = of.seconds;
    }

    RetentionColumns frozen() {
        lengthsAreShared = true;
        return new RetentionColumns(this);
    }

    /** Adds an entry. Frozen copies end before it, so they are unaffected. */
    void put(int i, long lengthBytes, long cameMs) {
        if (i >= lengths.length) {
            resize(Math.min(Chunk.CAPACITY, Math.max(i + 1, 2 * lengths.length)));
        }
        lengths[i] = (int) Math.min(LONGEST_BYTES, lengthBytes);
        seconds[i] = (int) ((cameMs + MS_PER_S - 1) / MS_PER_S);
    }

    /** Adds copies of the last entry, up to an end index. */
    void repeat(int last, int end) {
        if (end > lengths.length) {
            resize(Chunk.grownLength(lengths.length, end));
        }
        Arrays.fill(lengths, last + 1, end, lengths[last]);
        Arrays.fill(seconds, last + 1, end, seconds[last]);
    }

    private void resize(int length) {
        lengths = Arrays.copyOf(lengths, length);
        seconds = Arrays.copyOf(seconds, length);
        lengthsAreShared = false;
    }

    /** The first index after a given one whose entry may differ; at most {@code end}. */
    int sameUntil(int first, int end) {
        return end > lengths.length ? first + 1 : Chunk.sameUntil(seconds, first, Chunk.sameUntil(lengths, first, end));
    }

    /** Sets a length that was unknown when the entry was added. */
    void setLength(int i, long lengthBytes) {
        if (lengthsAreShared) {
            lengths = lengths.clone();
            lengthsAreShared = false;
        }
        lengths[i] = (int) Math.min(LONGEST_BYTES, lengthBytes);
    }

    long lengthBytes(int i) {
        return i < lengths.length ? Integer.toUnsignedLong(lengths[i]) : 0;
    }

    long arrivalMs(int i) {
        return i < seconds.length ? MS_PER_S * Integer.toUnsignedLong(seconds[i]) : 0;
    }

    long footprintBytes() {
        return 24 + 2 * 16 + 4L * (lengths.length + seconds.length);
    }
}
