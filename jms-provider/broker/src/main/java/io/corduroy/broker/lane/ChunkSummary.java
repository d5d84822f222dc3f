package io.corduroy.broker.lane;

/** The part of a chunk that stays in memory when its entries are paged out. */
abstract sealed class ChunkSummary permits LaneChunk, LanePage {
    final long firstSequence;
    /** The sequence after the last entry. */
    long endSequence;

    int count;
    /** Number of referenced entries. */
    int live;

    /** Inclusive bounds of the positions of live entries. */
    long lowestPosition = Long.MAX_VALUE;

    long highestPosition = -1;

    /** Lower bound of the expiration times of live entries. */
    long lowestExpirationMs = Long.MAX_VALUE;

    ChunkSummary(long firstSequence) {
        this.firstSequence = firstSequence;
        this.endSequence = firstSequence;
    }

    /** Whether the bounds rule out a live entry in a range of positions. */
    final boolean isOutside(long lowPosition, long highPosition) {
        return lowestPosition >= highPosition || highestPosition < lowPosition;
    }

    /** Whether this is a true summary of a chunk. */
    final boolean describes(LaneChunk chunk) {
        return firstSequence == chunk.firstSequence
                && endSequence == chunk.endSequence
                && live == chunk.live
                && lowestPosition <= chunk.lowestPosition
                && highestPosition >= chunk.highestPosition;
    }
}
