package io.corduroy.server;

import io.corduroy.server.cluster.ClusterHealth;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a cluster node is ready. After a start its replicas must catch up once, which paces a rolling restart.
 * Later lag does not count: the node still serves the partitions it leads.
 */
final class Readiness {
    private final int node;
    private volatile boolean caughtUp;

    Readiness(int node) {
        this.node = node;
    }

    /** Empty if the node is ready. */
    Optional<String> problem(ClusterHealth health) {
        List<Integer> offline = health.offlinePartitions();
        if (offline.contains(0)) {
            return Optional.of("no contact with the metadata leader");
        }
        if (offline.size() >= health.partitions().size() - 1) {
            return Optional.of("all partitions are offline");
        }
        List<Integer> behind = health.partitions().stream()
                .filter(each -> !each.isOffline()
                        && each.replicaOn(node).filter(own -> !own.isInSync()).isPresent())
                .map(ClusterHealth.PartitionHealth::partition)
                .toList();
        if (behind.isEmpty()) {
            caughtUp = true;
        }
        return caughtUp ? Optional.empty() : Optional.of("catching up on partitions " + behind);
    }
}
