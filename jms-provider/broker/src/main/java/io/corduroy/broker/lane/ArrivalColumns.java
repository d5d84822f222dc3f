package io.corduroy.broker.lane;

import java.util.Arrays;

/** The record lengths of one chunk, and in a retaining lane also the arrival times; 4 bytes each per entry. */
final class ArrivalColumns {
    /** Lengths are capped at 4 GiB. */
    private static final long LONGEST_BYTES = 0xFFFF_FFFFL;

    private static final int MS_PER_S = 1_000;
    private static final int[] NO_TIMES = {};

    private int[] lengths;

    /** Seconds since 1970, rounded up so that no entry is discarded early. Empty, or as long as the lengths. */
    private int[] seconds = NO_TIMES;

    /** Copy-on-write: a frozen copy shares the lengths. */
    private boolean lengthsAreShared;

    ArrivalColumns(int room) {
        lengths = new int[room];
    }

    private ArrivalColumns(ArrivalColumns of) {
        lengths = of.lengths;
        seconds = of.seconds;
    }

    ArrivalColumns frozen() {
        lengthsAreShared = true;
        return new ArrivalColumns(this);
    }

    /** Adds an entry, with 0 for no time. Frozen copies end before it, so they are unaffected. */
    void put(int i, long lengthBytes, long cameMs) {
        makeRoom(i + 1);
        lengths[i] = (int) Math.min(LONGEST_BYTES, lengthBytes);
        if (cameMs != 0) {
            seconds = seconds.length == 0 ? new int[lengths.length] : seconds;
            seconds[i] = (int) ((cameMs + MS_PER_S - 1) / MS_PER_S);
        }
    }

    /** Adds copies of the last entry, up to an end index. */
    void repeat(int last, int end) {
        makeRoom(end);
        Arrays.fill(lengths, last + 1, end, lengths[last]);
        if (seconds.length > 0) {
            Arrays.fill(seconds, last + 1, end, seconds[last]);
        }
    }

    private void makeRoom(int count) {
        if (count > lengths.length) {
            lengths = Arrays.copyOf(lengths, LaneChunk.grownLength(lengths.length, count));
            seconds = seconds.length == 0 ? NO_TIMES : Arrays.copyOf(seconds, lengths.length);
            lengthsAreShared = false;
        }
    }

    /** The first index after a given one whose entry may differ; at most {@code end}. */
    int sameUntil(int first, int end) {
        if (end > lengths.length) {
            return first + 1;
        }
        int sameLength = LaneChunk.sameUntil(lengths, first, end);
        return seconds.length == 0 ? sameLength : LaneChunk.sameUntil(seconds, first, sameLength);
    }

    /** Sets a length that was unknown when the entry was added. */
    void setLength(int i, long lengthBytes) {
        if (lengthsAreShared) {
            lengths = lengths.clone();
            lengthsAreShared = false;
        }
        put(i, lengthBytes, 0);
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
