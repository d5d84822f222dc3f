package io.corduroy.metadata;

import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.MetadataRecord.Placed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Chooses the nodes for the replicas of added partitions. */
final class NewPartitionPlacement {
    private final Map<Integer, Integer> replicaCounts = new TreeMap<>();
    private final Map<Integer, Integer> leaderCounts = new TreeMap<>();

    private NewPartitionPlacement() {}

    /** Places the partitions that have no replicas yet. Waits for enough online nodes, since a first election needs every replica. */
    static List<Placed> place(ClusterImage image) {
        int created = image.settings().counts().map(PartitionCounts::created).orElse(0);
        if (created <= image.partitions().size()) {
            return List.of();
        }
        List<Node> online =
                image.nodes().values().stream().filter(Node::present).toList();
        int factor = Math.min(image.replicationFactor(), image.nodes().size());
        if (online.isEmpty() || online.size() < factor) {
            return List.of();
        }
        NewPartitionPlacement load = new NewPartitionPlacement();
        image.partitions().values().forEach(partition -> load.count(partition.replicas()));
        List<Placed> placed = new ArrayList<>();
        for (int number = image.partitions().size() + 1; number <= created; number++) {
            List<Integer> replicas = load.choose(online, factor, image.zones());
            load.count(replicas);
            placed.add(new Placed(number, replicas));
        }
        return placed;
    }

    private void count(List<Integer> replicas) {
        replicas.forEach(node -> replicaCounts.merge(node, 1, Integer::sum));
        leaderCounts.merge(replicas.get(0), 1, Integer::sum);
    }

    /** In each zone, the nodes with the fewest replicas. The first is in the leader zone, or leads the fewest partitions. */
    private List<Integer> choose(List<Node> online, int factor, Zones zones) {
        Comparator<Node> inService = Comparator.comparing(Node::leaving).thenComparing(Node::draining);
        ToIntFunction<Node> replicas = node -> replicaCounts.getOrDefault(node.number(), 0);
        ToIntFunction<Node> leaders = node -> leaderCounts.getOrDefault(node.number(), 0);
        List<Node> ranked = online.stream()
                .sorted(inService.thenComparingInt(replicas).thenComparingInt(leaders))
                .toList();
        List<Integer> staying = ranked.stream()
                .filter(node -> !node.leaving())
                .map(Node::number)
                .toList();
        List<Integer> all = ranked.stream().map(Node::number).toList();
        List<Integer> chosen = zones.fill(zones.fill(List.of(), staying, factor), all, factor);
        return ranked.stream()
                .filter(node -> chosen.contains(node.number()))
                .sorted(Comparator.comparing(Node::leaving)
                        .thenComparing(node -> !zones.isInLeaderZone(node.number()))
                        .thenComparing(Node::draining)
                        .thenComparingInt(leaders))
                .map(Node::number)
                .toList();
    }
}
