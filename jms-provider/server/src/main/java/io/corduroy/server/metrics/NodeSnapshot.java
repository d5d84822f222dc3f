package io.corduroy.server.metrics;

import io.corduroy.server.health.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An immutable snapshot of a node's metrics.
 *
 * @param connections open links
 * @param accepted clients accepted so far
 * @param refused links rejected so far
 * @param lost clients gone without Bye so far
 * @param diskFreeBytes usable on the data directory's disk; −1 without one
 * @param uptimeMs since the node was started
 * @param partitions in order
 * @param availability of all partitions, as this node sees it
 * @param groups the consumer groups that this node coordinates
 * @param certificates when the certificate chain of each TLS listener expires
 * @param problems of all nodes, as this node knows them
 * @param protocols open links by protocol
 * @param extras all later values
 */
public record NodeSnapshot(
        int connections,
        long accepted,
        long refused,
        long lost,
        long diskFreeBytes,
        long uptimeMs,
        List<PartitionSnapshot> partitions,
        Availability availability,
        List<GroupSnapshot> groups,
        Map<String, Instant> certificates,
        List<Problem> problems,
        Map<String, Integer> protocols,
        Extras extras) {

    /**
     * The values from release 0.5.0 on. Another one needs no further constructor of the snapshot.
     *
     * @param stalls the delays of each stage
     */
    public record Extras(List<StallSnapshot> stalls) {

        /** Nothing measured. */
        public static final Extras NONE = new Extras(List.of());

        /** Copies the list. */
        public Extras {
            stalls = List.copyOf(stalls);
        }
    }

    /** A node without extras. */
    public NodeSnapshot(
            int connections,
            long accepted,
            long refused,
            long lost,
            long diskFreeBytes,
            long uptimeMs,
            List<PartitionSnapshot> partitions,
            Availability availability,
            List<GroupSnapshot> groups,
            Map<String, Instant> certificates,
            List<Problem> problems,
            Map<String, Integer> protocols) {
        this(
                connections,
                accepted,
                refused,
                lost,
                diskFreeBytes,
                uptimeMs,
                partitions,
                availability,
                groups,
                certificates,
                problems,
                protocols,
                Extras.NONE);
    }

    /** A node without problems. */
    public NodeSnapshot(
            int connections,
            long accepted,
            long refused,
            long lost,
            long diskFreeBytes,
            long uptimeMs,
            List<PartitionSnapshot> partitions,
            Availability availability,
            List<GroupSnapshot> groups,
            Map<String, Instant> certificates) {
        this(
                connections,
                accepted,
                refused,
                lost,
                diskFreeBytes,
                uptimeMs,
                partitions,
                availability,
                groups,
                certificates,
                List.of(),
                Map.of());
    }

    /** A node without TLS. */
    public NodeSnapshot(
            int connections,
            long accepted,
            long refused,
            long lost,
            long diskFreeBytes,
            long uptimeMs,
            List<PartitionSnapshot> partitions,
            Availability availability,
            List<GroupSnapshot> groups) {
        this(connections, accepted, refused, lost, diskFreeBytes, uptimeMs, partitions, availability, groups, Map.of());
    }

    /** A node without consumer groups. */
    public NodeSnapshot(
            int connections,
            long accepted,
            long refused,
            long lost,
            long diskFreeBytes,
            long uptimeMs,
            List<PartitionSnapshot> partitions,
            Availability availability) {
        this(connections, accepted, refused, lost, diskFreeBytes, uptimeMs, partitions, availability, List.of());
    }

    /** A standalone node. */
    public NodeSnapshot(
            int connections,
            long accepted,
            long refused,
            long lost,
            long diskFreeBytes,
            long uptimeMs,
            List<PartitionSnapshot> partitions) {
        this(
                connections,
                accepted,
                refused,
                lost,
                diskFreeBytes,
                uptimeMs,
                partitions,
                Availability.ofStandalone(partitions));
    }

    /** Copies the list. */
    public NodeSnapshot {
        partitions = List.copyOf(partitions);
        groups = List.copyOf(groups);
        certificates = Map.copyOf(certificates);
        problems = List.copyOf(problems);
        protocols = Map.copyOf(protocols);
    }

    /** One partition; empty if this node currently has no replica of it. */
    Optional<PartitionSnapshot> partition(int number) {
        return partitions.stream()
                .filter(partition -> partition.partition() == number)
                .findFirst();
    }

    /** The same as a member of a cluster. */
    public NodeSnapshot withAvailability(Availability ofCluster) {
        return new NodeSnapshot(
                connections,
                accepted,
                refused,
                lost,
                diskFreeBytes,
                uptimeMs,
                partitions,
                ofCluster,
                groups,
                certificates,
                problems,
                protocols,
                extras);
    }

    /** The same with consumer groups. */
    public NodeSnapshot withGroups(List<GroupSnapshot> measured) {
        return new NodeSnapshot(
                connections,
                accepted,
                refused,
                lost,
                diskFreeBytes,
                uptimeMs,
                partitions,
                availability,
                measured,
                certificates,
                problems,
                protocols,
                extras);
    }

    /** The same with certificates. */
    public NodeSnapshot withCertificates(Map<String, Instant> expiry) {
        return new NodeSnapshot(
                connections,
                accepted,
                refused,
                lost,
                diskFreeBytes,
                uptimeMs,
                partitions,
                availability,
                groups,
                expiry,
                problems,
                protocols,
                extras);
    }

    NodeSnapshot withProblems(List<Problem> current) {
        return new NodeSnapshot(
                connections,
                accepted,
                refused,
                lost,
                diskFreeBytes,
                uptimeMs,
                partitions,
                availability,
                groups,
                certificates,
                current,
                protocols,
                extras);
    }
}
