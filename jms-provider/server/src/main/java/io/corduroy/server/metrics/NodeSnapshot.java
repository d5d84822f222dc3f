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
 * @param stalls the delays of each stage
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
        List<StallSnapshot> stalls) {

    /** Copies the list. */
    public NodeSnapshot {
        partitions = List.copyOf(partitions);
        groups = List.copyOf(groups);
        certificates = Map.copyOf(certificates);
        problems = List.copyOf(problems);
        protocols = Map.copyOf(protocols);
        stalls = List.copyOf(stalls);
    }

    /** An idle standalone node. */
    static NodeSnapshot of(List<PartitionSnapshot> partitions, List<GroupSnapshot> groups) {
        Availability own = Availability.ofStandalone(partitions);
        return new NodeSnapshot(0, 0, 0, 0, 0, 0, partitions, own, groups, Map.of(), List.of(), Map.of(), List.of());
    }

    /** One partition; empty if this node currently has no replica of it. */
    Optional<PartitionSnapshot> partition(int number) {
        return partitions.stream()
                .filter(partition -> partition.partition() == number)
                .findFirst();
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
                stalls);
    }
}
