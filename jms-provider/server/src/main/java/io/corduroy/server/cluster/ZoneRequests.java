package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.Zones;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.ZoneName;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Validates commands against the zones. A command is refused if it would make a partition depend on one zone, unless
 * the partition does so already, as all do in a cluster without zones.
 */
final class ZoneRequests {
    private ZoneRequests() {}

    /** The zone of a {@code cluster.leader-zone} request; empty for no preference. */
    static String leaderZone(AdminRequest request, ClusterImage known) throws InvalidArgumentException {
        GrowthRequests.requireFormed(known);
        String zone = request.required(AdminArgument.ZONE);
        if (zone.equals(ZoneName.NONE)) {
            return "";
        }
        Set<String> zones = new TreeSet<>(known.zones().byNode().values());
        if (!zones.contains(zone)) {
            throw new InvalidArgumentException("no node is in zone " + zone
                    + (zones.isEmpty() ? "; set node.zone on the nodes first" : "; the zones are " + zones));
        }
        return zone;
    }

    static void checkMove(AdminRequest request, ClusterImage known, Partition partition, List<Integer> to)
            throws InvalidArgumentException {
        check(request, known, partition, to, "list nodes of more zones");
    }

    static void checkLeave(AdminRequest request, ClusterImage known, int leaver) throws InvalidArgumentException {
        List<Integer> staying = staying(known, node -> node.number() != leaver);
        List<Integer> takers = staying(known, node -> node.number() != leaver && isAvailable(node));
        for (Partition partition : known.partitions().values()) {
            if (partition.replicas().contains(leaver)) {
                List<Integer> kept =
                        partition.replicas().stream().filter(staying::contains).toList();
                List<Integer> after =
                        known.zones().fill(kept, takers, partition.replicas().size());
                check(request, known, partition, after, "start another node in the zone of node " + leaver + " first");
            }
        }
    }

    static void checkFactor(AdminRequest request, ClusterImage known, int factor) throws InvalidArgumentException {
        List<Integer> takers = staying(known, ZoneRequests::isAvailable);
        for (Partition partition : known.partitions().values()) {
            List<Integer> after = known.zones().fill(partition.replicas(), takers, factor);
            check(
                    request,
                    known,
                    partition,
                    after,
                    "choose a factor that leaves every zone less than half of the replicas");
        }
    }

    /** New replicas go to online nodes, so a partition that is added during an outage would lack that zone afterwards. */
    static void checkGrowth(ClusterImage known) throws InvalidArgumentException {
        Zones zones = known.zones();
        int factor = known.replicationFactor();
        if (zones.surviveAnyLoss(zones.fill(List.of(), staying(known, node -> true), factor))
                && !zones.surviveAnyLoss(zones.fill(List.of(), staying(known, Node::present), factor))) {
            throw new InvalidArgumentException("a new partition would not survive the loss of a zone, because nodes "
                    + staying(known, node -> !node.present()) + " are offline; start or decommission them first");
        }
    }

    private static void check(
            AdminRequest request, ClusterImage known, Partition partition, List<Integer> after, String remedy)
            throws InvalidArgumentException {
        List<String> critical = known.zones().critical(after, node -> true);
        if (!critical.isEmpty()
                && known.zones().surviveAnyLoss(partition.replicas())
                && !request.flag(AdminArgument.FEWER)) {
            throw new InvalidArgumentException(
                    "partition " + partition.number() + " would no longer survive the loss of zone "
                            + ZoneName.orNone(critical.get(0)) + ": " + remedy + ", or use --force");
        }
    }

    private static boolean isAvailable(Node node) {
        return node.present() && !node.draining();
    }

    private static List<Integer> staying(ClusterImage known, Predicate<Node> condition) {
        return known.nodes().values().stream()
                .filter(node -> !node.leaving() && condition.test(node))
                .map(Node::number)
                .toList();
    }
}
