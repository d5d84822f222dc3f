package io.corduroy.server.metrics;

import java.util.List;

/**
 * The state of all partitions and their replicas.
 *
 * @param offline partitions without a working leader
 * @param underReplicated partitions with a leader and a replica that is not in sync
 * @param replicas empty for a standalone node
 * @param zoneRisk partitions that would not survive the loss of a zone
 * @param staleMs the age of what the node knows if it has no quorum; otherwise 0
 */
public record Availability(int offline, int underReplicated, List<Replica> replicas, int zoneRisk, long staleMs) {
    public Availability {
        replicas = List.copyOf(replicas);
    }

    /**
     * One replica.
     *
     * @param lagBytes committed bytes that it has not acknowledged; -1 if unknown
     */
    public record Replica(int partition, int node, boolean inSync, long lagBytes) {}

    /** The availability of a node without a cluster. */
    public static Availability ofStandalone(List<PartitionSnapshot> partitions) {
        return new Availability(
                (int) partitions.stream().filter(PartitionSnapshot::failed).count(), 0, List.of(), 0, 0);
    }

    public Availability withStaleMs(long ageMs) {
        return new Availability(offline, underReplicated, replicas, zoneRisk, ageMs);
    }
}
