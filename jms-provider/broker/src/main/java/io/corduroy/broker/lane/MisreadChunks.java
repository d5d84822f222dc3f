package io.corduroy.broker.lane;

import java.util.BitSet;
import java.util.List;

/**
 * Finds the pending entries that release 0.7.0 does not see. In a chunk with more than 64 stored slots, it takes an entry that fewer
 * than half of them reference as acknowledged for all later slots. A replica that has read such a chunk has also ignored the
 * acknowledgments and moves of those entries, and its checkpoints do not show that.
 */
public final class MisreadChunks {
    private static final int MOST_SAFE_SLOTS = 64;

    private MisreadChunks() {}

    /** Gives a chunk that is about to be written all slots of its destination, if 0.7.0 could otherwise misread it. */
    static void prevent(LaneChunk chunk, int slotCount) {
        if (mayAffect(chunk.marks.slots())) {
            chunk.marks.growTo(slotCount);
        }
    }

    /** Whether a destination has enough slots to be affected. */
    public static boolean mayAffect(int slotCount) {
        return slotCount > MOST_SAFE_SLOTS;
    }

    /**
     * Flags such entries of a restored lane as redelivered. It reads all pages without keeping them.
     *
     * @param visitor receives each entry once
     * @return their number for each subscription
     */
    public static long[] flag(Lane lane, List<LaneProgress> subscriptions, Lane.EntryVisitor visitor) {
        long[] counts = new long[subscriptions.size()];
        lane.chunks.forEach(each -> {
            LaneChunk chunk = lane.chunks.peek(each);
            BitSet excluded = excludedBy070(chunk);
            BitSet hidden = new BitSet();
            for (int i = 0; i < counts.length && !excluded.isEmpty(); i++) {
                LaneProgress progress = subscriptions.get(i);
                BitSet own = progress.slot() < chunk.storedSlots ? new BitSet() : progress.markedIn(chunk, false);
                own.and(excluded);
                if (!own.isEmpty()) {
                    counts[i] += own.cardinality();
                    progress.doubtUpTo(chunk.sequenceAt(own.length() - 1));
                    hidden.or(own);
                }
            }
            hidden.stream().forEach(i -> visitor.visit(chunk.sequenceAt(i), chunk.position(i), chunk.recordIndex(i)));
        });
        return counts;
    }

    private static BitSet excludedBy070(LaneChunk chunk) {
        BitSet excluded = new BitSet();
        for (int i = 0; i < chunk.count && mayAffect(chunk.storedSlots); i++) {
            excluded.set(i, chunk.references(i) > 0 && 2 * chunk.references(i) < chunk.storedSlots);
        }
        return excluded;
    }
}
