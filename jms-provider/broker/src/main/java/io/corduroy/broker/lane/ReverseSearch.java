package io.corduroy.broker.lane;

/** Steps through a lane from its end. */
public final class ReverseSearch {
    private ReverseSearch() {}

    /** The next lower sequence that may have an entry, or −1. Skips a dropped chunk in one step. */
    public static long before(Lane lane, long sequence) {
        return lane.chunks.summary(sequence) == null
                ? lane.endOfChunk(sequence) - lane.endOfChunk(0) - 1
                : sequence - 1;
    }
}
