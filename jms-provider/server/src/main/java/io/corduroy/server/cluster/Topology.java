package io.corduroy.server.cluster;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.server.cluster.ClusterHealth.ReplicaHealth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Nodes, leaders and replicas as this node knows them. A standalone node is a cluster of one. Any thread; nothing blocks. */
public final class Topology {
    private final int node;
    private final String zone;
    private final Supplier<MetadataImage> image;
    private final Optional<Cluster> cluster;
    private final Map<String, String> ownListeners = new ConcurrentHashMap<>();

    /**
     * One node.
     *
     * @param listeners the advertised {@code host:port} by listener name
     */
    public record NodeInfo(int node, boolean online, Map<String, String> listeners) {}

    /**
     * One active log partition.
     *
     * @param leader -1 if there is none
     * @param replicas the nodes with a voting replica, the preferred leader first
     * @param inSync the leader and the replicas that keep up with it
     */
    public record PartitionReplicas(
            int partition, int leader, long epoch, List<Integer> replicas, List<Integer> inSync) {}

    /** A log partition's voting replicas, and the nodes that it is moving to. */
    public record Move(List<Integer> from, List<Integer> to) {}

    /** The view of the given node; its zone is empty if it has none. */
    public Topology(int node, String zone, Supplier<MetadataImage> image, Optional<Cluster> cluster) {
        this.zone = zone;
        this.node = node;
        this.image = image;
        this.cluster = cluster;
    }

    /** Publishes the {@code host:port} of one of this node's additional listeners. */
    public synchronized void advertise(String listener, String address) {
        ownListeners.put(listener, address);
        cluster.ifPresent(member -> member.advertiseListeners(ownListeners));
    }

    /** The ID of this node. */
    public int node() {
        return node;
    }

    /** False for a standalone node. */
    public boolean isClustered() {
        return cluster.isPresent();
    }

    /** A node's zone, if it has one. */
    public Optional<String> zoneOf(int number) {
        Optional<String> known = number == node
                ? Optional.of(zone)
                : cluster.map(member -> member.metadata().zones().of(number));
        return known.filter(name -> !name.isEmpty());
    }

    /** All nodes in ascending order, including this one. */
    public List<NodeInfo> nodes() {
        ClusterImage known = cluster.map(Cluster::metadata).orElse(ClusterImage.EMPTY);
        Map<Integer, NodeInfo> nodes = new TreeMap<>();
        known.nodes()
                .forEach((number, other) -> nodes.put(
                        number,
                        new NodeInfo(number, other.present(), known.settings().listenersOf(number))));
        nodes.put(node, new NodeInfo(node, true, Map.copyOf(ownListeners)));
        return List.copyOf(nodes.values());
    }

    /** Whether the latest process of any other node has opened its port for clients. */
    public boolean haveOthersOpened() {
        return cluster.map(Cluster::metadata).orElse(ClusterImage.EMPTY).nodes().values().stream()
                .anyMatch(other ->
                        other.number() != node && !other.clientAddress().isEmpty());
    }

    /** Whether this node is drained or decommissioned, and another one can take its clients. */
    public boolean isDrained() {
        ClusterImage known = cluster.map(Cluster::metadata).orElse(ClusterImage.EMPTY);
        ClusterImage.Node own = known.nodes().get(node);
        return (own == null ? known.left().containsKey(node) : own.draining() || own.leaving())
                && known.nodes().values().stream()
                        .anyMatch(other -> other.present() && !other.draining() && !other.leaving());
    }

    /** Whether this node leads a partition that has another replica. */
    public boolean hasLeadershipToTransfer() {
        return cluster.map(Cluster::metadata).orElse(ClusterImage.EMPTY).partitions().values().stream()
                .anyMatch(each -> each.leader() == node && each.candidates().size() > 1);
    }

    /** The active partitions, partition 1 first. */
    public List<PartitionReplicas> partitions() {
        List<PartitionInfo> infos = image.get().partitions();
        if (cluster.isEmpty()) {
            return infos.stream()
                    .map(info ->
                            new PartitionReplicas(info.partition(), node, info.epoch(), List.of(node), List.of(node)))
                    .toList();
        }
        ClusterImage known = cluster.get().metadata();
        ClusterHealth health = cluster.get().health();
        return infos.stream().map(info -> replicasOf(info, known, health)).toList();
    }

    private static PartitionReplicas replicasOf(PartitionInfo info, ClusterImage known, ClusterHealth health) {
        ClusterImage.Partition partition = known.partitions().get(info.partition());
        List<Integer> replicas = partition == null ? List.of() : partition.candidates();
        List<Integer> inSync = replicas.stream()
                .filter(replica -> replica == info.leaderNode()
                        || health.partitions()
                                .get(info.partition())
                                .replicaOn(replica)
                                .filter(ReplicaHealth::isInSync)
                                .isPresent())
                .toList();
        return new PartitionReplicas(info.partition(), info.leaderNode(), info.epoch(), replicas, inSync);
    }

    /** The moves in progress, by log partition. */
    public Map<Integer, Move> moves() {
        return cluster.map(Cluster::metadata).orElse(ClusterImage.EMPTY).partitions().values().stream()
                .filter(ClusterImage.Partition::isMoving)
                .collect(Collectors.toMap(
                        ClusterImage.Partition::number, log -> new Move(log.candidates(), log.replicas())));
    }

    /** A random number that identifies the cluster, or a standalone node's data; 0 before the cluster has formed. */
    public long clusterId() {
        return cluster.map(member -> member.metadata().id())
                .orElseGet(() -> image.get().partitions().get(0).logId());
    }

    /** The cluster level as far as this node knows it. A standalone node is always at the newest. */
    public int level() {
        return cluster.map(Cluster::level).orElse(ClusterLevel.NEWEST);
    }

    /** How many replicas a partition should have, if there are enough nodes. */
    public int replicationFactor() {
        return cluster.map(member -> member.metadata().replicationFactor()).orElse(1);
    }
}
