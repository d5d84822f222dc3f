package io.corduroy.metadata;

/**
 * How many log partitions a node or cluster has, without partition 0. An added partition is first created, and becomes active
 * when it has received the state that all partitions share, such as the access policy.
 *
 * @param hashModulus the original count, by which names are hashed
 * @param active the partitions that clients see
 * @param created all partitions
 */
public record PartitionCounts(int hashModulus, int active, int created) {
    /** The highest count that partitions can be added up to. */
    public static final int MAX = 256;

    /** Checks that the counts are in ascending order. */
    public PartitionCounts {
        if (hashModulus < 1 || active < hashModulus || created < active) {
            throw new IllegalArgumentException("invalid partition counts: hash modulus " + hashModulus + ", " + active
                    + " active, " + created + " created");
        }
    }

    /** The counts before any partition is added. */
    public static PartitionCounts of(int original) {
        return new PartitionCounts(original, original, original);
    }

    /** Whether partitions were added. */
    public boolean hasGrown() {
        return created > hashModulus;
    }

    /** With at least this many created partitions. */
    public PartitionCounts withCreated(int count) {
        return new PartitionCounts(hashModulus, active, Math.max(created, count));
    }

    /** With at least this many active partitions. */
    public PartitionCounts withActive(int count) {
        return new PartitionCounts(hashModulus, Math.max(active, count), created);
    }

    /** The higher of each count. */
    public PartitionCounts merge(PartitionCounts other) {
        return withCreated(other.created).withActive(other.active);
    }
}
