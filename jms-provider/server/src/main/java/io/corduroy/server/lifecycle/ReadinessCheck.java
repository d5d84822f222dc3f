package io.corduroy.server.lifecycle;

import io.corduroy.server.cluster.ClusterHealth;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a cluster node is ready. After a start its replicas must catch up once, which paces a rolling restart.
 * Later lag does not count: the node still serves the partitions it leads.
 */
final class ReadinessCheck {
    private final int node;
    private volatile boolean caughtUp;

    ReadinessCheck(int node) {
        this.node = node;
    }

    /** Notices that the node has caught up, even if no probe asks at that time. */
    void observe(ClusterHealth health) {
        if (health.offlinePartitions().isEmpty() && health.outOfSyncOn(node).isEmpty()) {
            caughtUp = true;
        }
    }

    boolean hasCaughtUp() {
        return caughtUp;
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
        List<Integer> behind = health.outOfSyncOn(node);
        if (behind.isEmpty()) {
            caughtUp = true;
        }
        return caughtUp ? Optional.empty() : Optional.of("catching up on partitions " + behind);
    }
}
