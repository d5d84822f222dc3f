package io.corduroy.broker.lane;

/** Steps through a lane from its end. */
public final class ReverseSearch {
    private ReverseSearch() {}

    /** The next lower sequence that may have an entry, or −1. Skips dropped chunks and merged gaps in one step. */
    public static long before(Lane lane, long sequence) {
        ChunkSummary lower = lane.chunks.lower(sequence);
        if (lower == null) {
            return -1;
        }
        if (sequence >= lower.endSequence) {
            return lower.endSequence - 1;
        }
        LaneChunk chunk = lane.chunks.load(lower);
        return chunk.sequenceAt(chunk.ceilingIndex(sequence) - 1);
    }

    /** The last retained entry below a sequence; −1 if there is none. */
    public static long lastRetained(Lane lane, long end) {
        long sequence = Math.min(end, lane.nextSequence()) - 1;
        while (sequence >= lane.retainedFrom() && !lane.isRetained(sequence)) {
            sequence = before(lane, sequence);
        }
        return sequence >= lane.retainedFrom() ? sequence : -1;
    }
}
