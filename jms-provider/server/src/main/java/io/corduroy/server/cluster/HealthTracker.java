package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord.Leads;
import io.corduroy.replication.FollowerProgress;
import io.corduroy.server.cluster.ClusterHealth.PartitionHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Derives the health of partitions from the statuses that nodes broadcast. They do not go through the metadata log,
 * which cannot record anything when it has lost its own quorum. Any thread.
 */
final class HealthTracker {
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(2);
    /** A follower that lacks something and acknowledges nothing for so long is lagging, however small the lag. */
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(3);

    /** By partition, then by node. */
    private final Map<Integer, Map<Integer, Received>> received = new TreeMap<>();

    private final Map<ReplicaId, Waiting> waiting = new HashMap<>();

    private record Received(ReplicaStatus status, long atNs) {}

    private record ReplicaId(int partition, int node) {}

    private record Waiting(long matchPosition, long sinceNs) {}

    synchronized void onStatus(int node, ReplicaStatus status, long nowNs) {
        received.computeIfAbsent(status.partition(), key -> new TreeMap<>()).put(node, new Received(status, nowNs));
        for (FollowerProgress follower : status.followers()) {
            ReplicaId id = new ReplicaId(status.partition(), follower.node());
            Waiting before = waiting.get(id);
            if (follower.lagBytes() == 0) {
                waiting.remove(id);
            } else if (before == null || before.matchPosition() != follower.matchPosition()) {
                waiting.put(id, new Waiting(follower.matchPosition(), nowNs));
            }
        }
    }

    /** The current statuses of one node's replicas. */
    synchronized List<ReplicaStatus> statusesOf(int node, long nowNs) {
        return received.keySet().stream()
                .flatMap(
                        partition -> Stream.ofNullable(current(partition, nowNs).get(node)))
                .toList();
    }

    /** The node that says it serves a partition, in the highest epoch. */
    synchronized Optional<Leads> servingLeader(Partition partition, long nowNs) {
        return current(partition.number(), nowNs).entrySet().stream()
                .map(entry -> new Leads(
                        partition.number(), entry.getValue().leadingEpoch(), entry.getKey(), partition.logId()))
                .filter(leads -> leads.epoch() > 0)
                .max(Comparator.comparingLong(Leads::epoch));
    }

    /** Whether a serving leader does not replicate to a node. */
    synchronized boolean isLedWithout(int partition, int node, long nowNs) {
        return current(partition, nowNs).entrySet().stream()
                .filter(entry -> entry.getKey() != node && entry.getValue().leadingEpoch() > 0)
                .anyMatch(
                        entry -> entry.getValue().followers().stream().noneMatch(follower -> follower.node() == node));
    }

    private Map<Integer, ReplicaStatus> current(int partition, long nowNs) {
        Map<Integer, ReplicaStatus> current = new TreeMap<>();
        received.getOrDefault(partition, Map.of()).forEach((node, last) -> {
            if (nowNs - last.atNs() < MAX_AGE_NS) {
                current.put(node, last.status());
            }
        });
        return current;
    }

    synchronized PartitionHealth health(int number, ClusterImage image, long nowNs) {
        Partition partition = image.partitions().get(number);
        if (partition == null && number != MetadataPartition.NUMBER) {
            return new PartitionHealth(number, OptionalInt.empty(), List.of());
        }
        Map<Integer, ReplicaStatus> statuses = current(number, nowNs);
        int leader = statuses.entrySet().stream()
                .filter(entry -> entry.getValue().leadingEpoch() > 0)
                .max(Comparator.comparingLong(entry -> entry.getValue().leadingEpoch()))
                .map(Map.Entry::getKey)
                .orElse(ClusterImage.NOBODY);
        ReplicaStatus ofLeader = statuses.get(leader);
        List<ReplicaHealth> replicas = new ArrayList<>();
        for (int node : partition == null ? image.nodes().keySet() : partition.candidates()) {
            ReplicaStatus own = statuses.get(node);
            ReplicaHealth seen = ofLeader == null
                    ? new ReplicaHealth(node, state(own != null, false), OptionalLong.empty())
                    : node == leader
                            ? new ReplicaHealth(node, ReplicaState.IN_SYNC, OptionalLong.of(0))
                            : seenBy(ofLeader, node, nowNs);
            boolean knowsBetter = own != null
                    && (seen.isInSync()
                            || own.state() == ReplicaState.REPAIRING
                            || own.state() == ReplicaState.STOPPED);
            replicas.add(own != null && knowsBetter ? new ReplicaHealth(node, own.state(), seen.lagBytes()) : seen);
        }
        return new PartitionHealth(number, leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader), replicas);
    }

    private ReplicaHealth seenBy(ReplicaStatus leader, int node, long nowNs) {
        Waiting last = waiting.get(new ReplicaId(leader.partition(), node));
        boolean stalled = last != null && nowNs - last.sinceNs() > STALL_NS;
        return leader.followers().stream()
                .filter(follower -> follower.node() == node)
                .map(follower -> new ReplicaHealth(
                        node,
                        state(follower.reachable(), follower.caughtUp() && !stalled),
                        OptionalLong.of(follower.lagBytes())))
                .findFirst()
                .orElse(new ReplicaHealth(node, ReplicaState.LAGGING, OptionalLong.empty()));
    }

    private static ReplicaState state(boolean reachable, boolean caughtUp) {
        return !reachable ? ReplicaState.UNREACHABLE : caughtUp ? ReplicaState.IN_SYNC : ReplicaState.LAGGING;
    }
}
