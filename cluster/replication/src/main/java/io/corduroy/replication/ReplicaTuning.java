package io.corduroy.replication;

/**
 * The thresholds of a replica. These are not settings: production uses {@link #DEFAULTS}, and the simulator shrinks them.
 *
 * @param copyChunkBytes the size of one request for a part of a full copy; a leader sends no more than the default
 * @param copyChunksInFlight how many of those a follower has requested and not yet written
 * @param minWindowBytes the least to which the window of a follower that rejects requests shrinks
 * @param maxCopyReads how many requests of one follower a leader reads for at once; a further one has to be repeated
 */
public record ReplicaTuning(int copyChunkBytes, int copyChunksInFlight, int minWindowBytes, int maxCopyReads) {
    public static final ReplicaTuning DEFAULTS = new ReplicaTuning(256 << 10, 8, 64 << 10, 16);
}
