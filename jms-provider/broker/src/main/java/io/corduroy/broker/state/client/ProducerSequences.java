package io.corduroy.broker.state.client;

import java.util.Arrays;

/**
 * The sequences that the partition has stored for one session. Gaps (rejected or non-durable sends) are tracked, so
 * that a retry of one is not mistaken for a duplicate.
 */
public final class ProducerSequences {
    /** A client's maximum of unconfirmed sends, so it never retries an older sequence. */
    public static final int MAX_UNCONFIRMED = 8_192;

    /** Minimum number of gaps kept; older ones are pruned each time that this many are added. */
    private static final int KEPT_GAPS = 512;

    private final long number;
    private final ClientState client;
    private final int session;
    private long lastSequence;
    /** Ascending pairs of first and last sequence. At least half is in use: memory limits count only that part. */
    private long[] gaps = {};

    private int gapCount;

    public ProducerSequences(long number, ClientState client, int session) {
        this.number = number;
        this.client = client;
        this.session = session;
    }

    public long number() {
        return number;
    }

    public ClientState client() {
        return client;
    }

    public int session() {
        return session;
    }

    /** The highest durable sequence. */
    public long lastSequence() {
        return lastSequence;
    }

    /** Whether the log has this send. */
    public boolean has(long sequence) {
        return sequence <= lastSequence && gapOf(sequence) < 0;
    }

    private int gapOf(long sequence) {
        int gap = firstEndingAtOrAfter(sequence);
        return gap < gapCount && gaps[2 * gap] <= sequence ? gap : -1;
    }

    private int firstEndingAtOrAfter(long sequence) {
        int low = 0;
        int high = gapCount;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (gaps[2 * middle + 1] < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Records a sequence; returns false if it is a duplicate. */
    public boolean accept(long sequence) {
        if (sequence > lastSequence) {
            if (sequence > lastSequence + 1) {
                addGap(lastSequence + 1, sequence - 1);
            }
            lastSequence = sequence;
            return true;
        }
        int gap = gapOf(sequence);
        if (gap < 0) {
            return false;
        }
        splitGap(gap, sequence);
        return true;
    }

    private void addGap(long first, long last) {
        insert(gapCount, first, last);
    }

    private void splitGap(int gap, long sequence) {
        long first = gaps[2 * gap];
        long last = gaps[2 * gap + 1];
        if (first == last) {
            remove(gap, 1);
        } else if (sequence == first) {
            gaps[2 * gap]++;
        } else {
            gaps[2 * gap + 1] = sequence - 1;
            if (sequence < last) {
                insert(gap + 1, sequence + 1, last);
            }
        }
    }

    private void insert(int gap, long first, long last) {
        if (2 * gapCount == gaps.length) {
            gaps = Arrays.copyOf(gaps, 2 * (gapCount + gapCount / 8 + 1));
        }
        System.arraycopy(gaps, 2 * gap, gaps, 2 * gap + 2, 2 * (gapCount - gap));
        gaps[2 * gap] = first;
        gaps[2 * gap + 1] = last;
        gapCount++;
        if (gapCount > 2 * KEPT_GAPS && gapCount % KEPT_GAPS == 1) {
            int outsideWindow = firstEndingAtOrAfter(lastSequence - MAX_UNCONFIRMED);
            remove(0, Math.min(outsideWindow, gapCount - 1 - KEPT_GAPS));
        }
    }

    private void remove(int gap, int count) {
        gapCount -= count;
        System.arraycopy(gaps, 2 * (gap + count), gaps, 2 * gap, 2 * (gapCount - gap));
        if (gapCapacity() > 2 * gapCount) {
            gaps = Arrays.copyOf(gaps, 2 * (gapCount + gapCount / 8));
        }
    }

    int gapCount() {
        return gapCount;
    }

    /** How many gaps fit into the array; at most twice {@link #gapCount()}. */
    int gapCapacity() {
        return gaps.length / 2;
    }

    /** A copy of the pairs. */
    public long[] gaps() {
        return Arrays.copyOf(gaps, 2 * gapCount);
    }

    public void restore(long last, long[] gapPairs) {
        lastSequence = last;
        gaps = gapPairs;
        gapCount = gapPairs.length / 2;
    }
}
