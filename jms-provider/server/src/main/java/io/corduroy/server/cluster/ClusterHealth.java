package io.corduroy.server.cluster;

import io.corduroy.metadata.Zones;
import io.corduroy.server.metrics.Availability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The replication state of all partitions as one node sees it, at most two seconds old.
 *
 * @param partitions in ascending order, starting with the metadata partition 0
 * @param criticalZones for each partition that has any, the zones without which its in-sync replicas are no quorum; the
 *     empty name stands for the nodes without a zone
 */
public record ClusterHealth(List<PartitionHealth> partitions, Map<Integer, List<String>> criticalZones) {

    public ClusterHealth {
        partitions = List.copyOf(partitions);
        criticalZones = Map.copyOf(criticalZones);
    }

    /** Derives the critical zones. Every node has a replica of partition 0, so its voters are given separately. */
    static ClusterHealth of(List<PartitionHealth> partitions, Zones zones, List<Integer> metadataVoters) {
        if (!zones.areConfigured()) {
            return new ClusterHealth(partitions, Map.of());
        }
        Map<Integer, List<String>> critical = new TreeMap<>();
        for (PartitionHealth each : partitions) {
            List<Integer> voters = each.partition() == MetadataPartition.NUMBER
                    ? metadataVoters
                    : each.replicas().stream().map(ReplicaHealth::node).toList();
            IntPredicate isInSync =
                    node -> each.replicaOn(node).filter(ReplicaHealth::isInSync).isPresent();
            critical.put(each.partition(), zones.critical(voters, isInSync));
        }
        critical.values().removeIf(List::isEmpty);
        return new ClusterHealth(partitions, critical);
    }

    /** The state of one replica. */
    public enum ReplicaState {
        /** It leads, or keeps up with the leader. */
        IN_SYNC,
        /** It responds but is far behind, makes no progress, has no vote yet, or has no leader to follow. */
        LAGGING,
        /** Its node is down, or it does not respond to the leader. */
        UNREACHABLE,
        /** It keeps up, but one of its files is damaged and not repaired yet. */
        DAMAGED,
        /** It is closed because of damage and waits for the other replicas. */
        REPAIRING,
        /** It has failed and stays closed until its node is restarted. */
        STOPPED
    }

    /**
     * One replica.
     *
     * @param lagBytes committed bytes that it has not acknowledged; empty if no leader reports them
     */
    public record ReplicaHealth(int node, ReplicaState state, OptionalLong lagBytes) {
        /** Whether it is complete and intact. */
        public boolean isInSync() {
            return state == ReplicaState.IN_SYNC;
        }
    }

    /**
     * One partition.
     *
     * @param leader the node that serves it; empty if there is none
     * @param replicas its voters; for partition 0, all nodes
     */
    public record PartitionHealth(int partition, OptionalInt leader, List<ReplicaHealth> replicas) {
        public PartitionHealth {
            replicas = List.copyOf(replicas);
        }

        /** Whether it has no working leader. */
        public boolean isOffline() {
            return leader.isEmpty();
        }

        /** Whether it has a leader and a replica that is not in sync. */
        public boolean isUnderReplicated() {
            return !isOffline() && !replicas.stream().allMatch(ReplicaHealth::isInSync);
        }

        /** The replica on a node, if there is one. */
        public Optional<ReplicaHealth> replicaOn(int node) {
            return replicas.stream().filter(replica -> replica.node() == node).findFirst();
        }

        /** The lag of the slowest replica; empty if it is unknown. */
        public OptionalLong maxLagBytes() {
            return replicas.stream()
                    .flatMapToLong(replica -> replica.lagBytes().stream())
                    .max();
        }
    }

    /** Numbers of the partitions that have no working leader. */
    public List<Integer> offlinePartitions() {
        return numbers(PartitionHealth::isOffline);
    }

    /** Numbers of the partitions that have a leader and a replica that is not in sync. */
    public List<Integer> underReplicatedPartitions() {
        return numbers(PartitionHealth::isUnderReplicated);
    }

    /** Numbers of the partitions that would not survive the loss of some zone; empty if no node has a zone. */
    public List<Integer> zoneRiskPartitions() {
        return numbers(each -> criticalZones.containsKey(each.partition()));
    }

    /** The offline partitions that have a replica on a node, or none at all yet. */
    List<Integer> offlineOn(int node) {
        return numbers(each -> each.isOffline()
                && (each.replicas().isEmpty() || each.replicaOn(node).isPresent()));
    }

    /** The partitions that have a leader, and on a node a replica that is not in sync. */
    public List<Integer> outOfSyncOn(int node) {
        return numbers(each -> !each.isOffline()
                && each.replicaOn(node).filter(own -> !own.isInSync()).isPresent());
    }

    /** Whether some log partitions have a leader, and none of them has a replica in sync on a node. */
    public boolean servesWithout(int node) {
        List<PartitionHealth> serving = partitions.stream()
                .filter(each -> each.partition() != MetadataPartition.NUMBER && !each.isOffline())
                .toList();
        return !serving.isEmpty()
                && serving.stream()
                        .flatMap(each -> each.replicaOn(node).stream())
                        .noneMatch(ReplicaHealth::isInSync);
    }

    List<String> criticalZonesOf(int partition) {
        return criticalZones.getOrDefault(partition, List.of());
    }

    /** Whether no partition is offline or under-replicated. */
    public boolean isHealthy() {
        return offlinePartitions().isEmpty() && underReplicatedPartitions().isEmpty();
    }

    /** This state as metrics. */
    public Availability availability() {
        List<Availability.Replica> replicas = partitions.stream()
                .flatMap(partition -> partition.replicas().stream()
                        .map(replica -> new Availability.Replica(
                                partition.partition(),
                                replica.node(),
                                replica.isInSync(),
                                replica.lagBytes().orElse(-1))))
                .toList();
        return new Availability(
                offlinePartitions().size(), underReplicatedPartitions().size(), replicas, criticalZones.size(), 0);
    }

    List<Integer> numbers(Predicate<PartitionHealth> condition) {
        return partitions.stream()
                .filter(condition)
                .map(PartitionHealth::partition)
                .toList();
    }
}
