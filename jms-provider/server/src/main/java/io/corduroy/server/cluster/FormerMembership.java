package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import java.util.Optional;

/** Tells the operator that this node was decommissioned before this start, and what to do with it. */
final class FormerMembership {
    private final int node;
    private final long incarnation;
    private final boolean hadReplicas;
    private final boolean wasLeaving;
    private boolean caughtUp;

    /** @param found the metadata on this node's disk, which ends before its removal if it was offline then */
    FormerMembership(int node, long incarnation, ClusterImage found) {
        this.node = node;
        this.incarnation = incarnation;
        ClusterImage.Node own = found.nodes().get(node);
        hadReplicas = hasReplicas(found);
        wasLeaving = found.left().containsKey(node) || (own != null && own.leaving());
    }

    /** The warning, once, when the cluster has recorded this start of a node that it had removed. */
    Optional<String> warningOn(ClusterImage image) {
        ClusterImage.Node own = image.nodes().get(node);
        if (caughtUp || own == null || own.incarnation() != incarnation) {
            return Optional.empty();
        }
        caughtUp = true;
        if (own.leaving() || hasReplicas(image) || !(wasLeaving || hadReplicas)) {
            return Optional.empty();
        }
        return Optional.of("this node was decommissioned"
                + (wasLeaving ? "" : ", or all its replicas were moved, while it was offline")
                + "; it has joined as a new node without replicas. To use it again, run \"corduroy cluster join "
                + node + "\". To remove it, run \"corduroy cluster leave " + node + "\" and shut it down");
    }

    private boolean hasReplicas(ClusterImage image) {
        return image.partitions().values().stream().anyMatch(partition -> partition.isNeededOn(node));
    }
}
