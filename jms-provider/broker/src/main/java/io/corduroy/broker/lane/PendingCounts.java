package io.corduroy.broker.lane;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * For each entry of a chunk, the number of subscriptions whose marks say that it is pending. Its reference count says the same a
 * second time. Bitmaps are added 64 entries at a time, so counting costs about as much as decoding the chunk.
 */
final class PendingCounts {
    private final LaneChunk chunk;
    private final long retainedFrom;
    /** The binary digits of the counts, lowest first. */
    private final List<BitSet> digits = new ArrayList<>();

    /** How many entries are pending for each subscription, in their order. */
    final int[] bySubscription;

    PendingCounts(Lane lane, LaneChunk chunk, List<LaneProgress> subscriptions) {
        this.chunk = chunk;
        retainedFrom = lane.retainedFrom();
        bySubscription = new int[subscriptions.size()];
        BitSet live = chunk.liveEntries();
        for (int i = 0; i < subscriptions.size(); i++) {
            BitSet pending = subscriptions.get(i).markedIn(chunk, false);
            pending.and(live);
            bySubscription[i] = pending.cardinality();
            add(pending);
        }
    }

    private void add(BitSet ones) {
        for (int digit = 0; !ones.isEmpty(); digit++) {
            if (digit == digits.size()) {
                digits.add(new BitSet());
            }
            digits.get(digit).xor(ones);
            ones.andNot(digits.get(digit)); // the carry
        }
    }

    /** How many more references an entry has than its marks and retention account for; negative if it has fewer. */
    int surplus(int i) {
        if (chunk.references(i) == 0) {
            return 0;
        }
        int expected = chunk.sequenceAt(i) >= retainedFrom ? 1 : 0;
        for (int digit = 0; digit < digits.size(); digit++) {
            expected += digits.get(digit).get(i) ? 1 << digit : 0;
        }
        return chunk.references(i) - expected;
    }

    /** The entries that have a {@link #surplus} other than 0. */
    BitSet mismatches() {
        BitSet found = new BitSet();
        for (int i = 0; i < chunk.count; i++) {
            if (surplus(i) != 0) {
                found.set(i);
            }
        }
        return found;
    }
}
