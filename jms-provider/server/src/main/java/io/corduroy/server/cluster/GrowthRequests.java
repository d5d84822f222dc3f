package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates requests for more partitions or another replication factor, and describes the current values. */
public final class GrowthRequests {
    private GrowthRequests() {}

    /**
     * The counts after a {@code cluster.grow} request.
     *
     * @throws InvalidArgumentException if it asks for fewer partitions, or for too many
     */
    public static PartitionCounts grown(AdminRequest request, PartitionCounts counts) throws InvalidArgumentException {
        long total = request.count(AdminArgument.PARTITION_COUNT).orElseThrow();
        if (total < counts.created()) {
            throw new InvalidArgumentException("there are " + counts.created()
                    + " partitions, and partitions cannot be removed; specify the new total, not the number to add");
        }
        if (total > PartitionCounts.MAX) {
            throw new InvalidArgumentException(
                    total + " partitions requested; at most " + PartitionCounts.MAX + " are allowed");
        }
        return counts.withCreated((int) total);
    }

    static PartitionCounts grown(AdminRequest request, ClusterImage known) throws InvalidArgumentException {
        requireFormed(known);
        PartitionCounts grown = grown(request, counts(known));
        int needed = Math.min(known.replicationFactor(), known.nodes().size());
        long online = known.nodes().values().stream().filter(Node::present).count();
        if (online < needed && !grown.equals(counts(known))) {
            throw new InvalidArgumentException("a new partition needs " + needed
                    + " online nodes for its replicas, and " + online + " are online; start the others first");
        }
        if (!grown.equals(counts(known))) {
            ZoneRequests.checkGrowth(known);
        }
        return grown;
    }

    static int factor(AdminRequest request, ClusterImage known) throws InvalidArgumentException {
        requireFormed(known);
        long factor = request.count(AdminArgument.FACTOR).orElseThrow();
        long available = known.nodes().values().stream()
                .filter(node -> node.present() && !node.draining() && !node.leaving())
                .count();
        if (factor > available) {
            throw new InvalidArgumentException("replication factor " + factor
                    + " needs as many nodes that are online and neither drained nor leaving, and there are "
                    + available);
        }
        for (ClusterImage.Partition partition : known.partitions().values()) {
            if (partition.replicas().size() > factor && !request.flag(AdminArgument.FEWER)) {
                throw new InvalidArgumentException("partition " + partition.number() + " would have " + factor
                        + " replicas instead of " + partition.replicas().size()
                        + (factor < 3 ? " and tolerate no node failure" : "") + "; use --force to proceed");
            }
        }
        ZoneRequests.checkFactor(request, known, (int) factor);
        return (int) factor;
    }

    static void requireFormed(ClusterImage known) throws InvalidArgumentException {
        if (known.releases().level() == 0) {
            throw notJoined();
        }
    }

    private static InvalidArgumentException notJoined() {
        return new InvalidArgumentException("this node has not joined its cluster yet; try again later");
    }

    static PartitionCounts counts(ClusterImage known) throws InvalidArgumentException {
        return known.counts().orElseThrow(GrowthRequests::notJoined);
    }

    /** Says so if there are more nodes than replicas, which no rebalance changes. */
    static Optional<String> spareNodesNotice(ClusterImage known) {
        long nodes =
                known.nodes().values().stream().filter(node -> !node.leaving()).count();
        int replicas = known.partitions().values().stream()
                .mapToInt(partition ->
                        Math.max(known.replicationFactor(), partition.replicas().size()))
                .sum();
        return replicas == 0 || nodes <= replicas
                ? Optional.empty()
                : Optional.of("the cluster has " + nodes + " nodes but only " + replicas
                        + " replicas to hold, so the other nodes add no capacity; to get more log partitions, see \"corduroy "
                        + (known.partitions().size() == 1 ? "server split" : "cluster grow") + " --help\"");
    }

    /** The response to {@code cluster.settings}. */
    public static List<Map<String, String>> settings(PartitionCounts counts, int replicationFactor) {
        return settings(counts, replicationFactor, "");
    }

    static List<Map<String, String>> settings(PartitionCounts counts, int replicationFactor, String leaderZone) {
        Row row = new Row(AdminVerb.CLUSTER_SETTINGS);
        row.set(AdminColumn.PARTITION_COUNT, counts.active());
        row.set(AdminColumn.HASH_MODULUS, counts.hashModulus());
        row.set(AdminColumn.REPLICATION_FACTOR, replicationFactor);
        row.set(AdminColumn.LEADER_ZONE, leaderZone);
        return List.of(row);
    }

    /** The row of {@code cluster.moves} for partitions that are not active yet, if there are any. */
    public static List<Map<String, String>> moves(PartitionCounts counts) {
        return counts.active() == counts.created()
                ? List.of()
                : List.of(ClusterTables.row(
                        "adding partitions: " + counts.active() + " of " + counts.created() + " are active", ""));
    }
}
