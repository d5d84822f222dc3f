package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;

/**
 * The batches that a lane needs next. A <em>dense</em> lane fills most of the log, so a sequential read fetches its
 * next messages. A sparse lane's batches are read individually and concurrently.
 *
 * <p>Draining 1,000 interleaved queues in turn, with 1 KiB messages and a cold cache, reaches 900 messages/s with
 * serial reads of 100 KiB batches, and 24,000 with 32 concurrent reads of 16 KiB batches.
 */
final class Lookahead {
    private static final int MAX_BATCHES = 32;
    /** A lane is dense if one sequential read covers this many of its batches. */
    private static final int DENSE = 4;
    /** Entries looked at for the read after the next. */
    private static final int MAX_ENTRIES = 4_096;

    private final long[] positions = new long[MAX_BATCHES];
    private int count;
    private boolean dense;

    private Lookahead() {}

    /**
     * Looks ahead.
     *
     * @param sequence an available entry
     */
    static Lookahead from(LaneProgress progress, long sequence, int readAheadBytes) {
        Lookahead ahead = new Lookahead();
        long base = progress.lane().positionOf(sequence);
        long end = base + readAheadBytes;
        int within = 0;
        long last = -1;
        long next = sequence;
        for (int looked = 0; next >= 0 && looked < MAX_ENTRIES && !ahead.isComplete(within); looked++) {
            long position = progress.lane().positionOf(next);
            if (position != last) {
                within += position >= base && position < end ? 1 : 0;
                ahead.add(position);
                last = position;
            }
            next = progress.nextAvailable(next + 1);
        }
        ahead.dense = within >= DENSE;
        if (ahead.dense) {
            ahead.count = 1;
            for (int looked = 0; next >= 0 && looked < MAX_ENTRIES && ahead.count == 1; looked++) {
                long position = progress.lane().positionOf(next);
                if (position >= end) {
                    ahead.add(position);
                }
                next = progress.nextAvailable(next + 1);
            }
        }
        return ahead;
    }

    private boolean isComplete(int within) {
        return within >= DENSE || count == MAX_BATCHES;
    }

    private void add(long position) {
        positions[count++] = position;
    }

    /** Whether to read sequentially. If so, there are at most two positions, each the start of a read. */
    boolean isDense() {
        return dense;
    }

    /** How many batches, 1 or more. */
    int count() {
        return count;
    }

    /** The position of a batch; index 0 is needed now. */
    long position(int index) {
        return positions[index];
    }
}
