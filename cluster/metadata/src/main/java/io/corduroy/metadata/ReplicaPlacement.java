package io.corduroy.metadata;

import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.replication.Membership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The initial assignment of replicas, and the membership of partition 0. */
public final class ReplicaPlacement {
    /** The default replication factor. */
    public static final int COPIES = 3;

    private static final int MOST_VOTERS = 5;

    private ReplicaPlacement() {}

    /**
     * Assigns partitions 1 to n. Leadership is balanced, and a failed node's partitions go to different successors.
     *
     * @param nodes in ascending order
     * @return the replicas of each partition, preferred leader first
     */
    public static NavigableMap<Integer, List<Integer>> spread(int partitions, List<Integer> nodes) {
        NavigableMap<Integer, List<Integer>> placed = new TreeMap<>();
        int replicaCount = Math.min(COPIES, nodes.size());
        for (int partition = 1; partition <= partitions; partition++) {
            int first = (partition - 1) % nodes.size();
            int round = (partition - 1) / nodes.size();
            List<Integer> others = new ArrayList<>(nodes);
            others.remove(first);
            List<Integer> replicas = new ArrayList<>(List.of(nodes.get(first)));
            for (int i = 0; i < replicaCount - 1; i++) {
                replicas.add(others.get((first + round + i) % others.size()));
            }
            placed.put(partition, replicas);
        }
        return placed;
    }

    /** Like {@link #spread(int, List)}, with the replicas of each partition spread over the zones. */
    static NavigableMap<Integer, List<Integer>> spread(int partitions, List<Integer> nodes, Zones zones) {
        List<Integer> alternating = zones.fill(List.of(), nodes, nodes.size());
        Map<Integer, Integer> load = new TreeMap<>();
        for (int i = 0; i < partitions; i++) {
            load.merge(alternating.get(i % nodes.size()), 1, Integer::sum);
        }
        NavigableMap<Integer, List<Integer>> placed = new TreeMap<>();
        for (int i = 0; i < partitions; i++) {
            int first = i % nodes.size();
            List<Integer> successors = new ArrayList<>(alternating);
            int leader = successors.remove(first);
            Collections.rotate(successors, -(first + i / nodes.size()));
            List<Integer> byLoad = successors.stream()
                    .sorted(Comparator.comparingInt(node -> load.getOrDefault(node, 0)))
                    .toList();
            successors.retainAll(zones.fill(List.of(leader), byLoad, COPIES));
            successors.forEach(node -> load.merge(node, 1, Integer::sum));
            placed.put(
                    i + 1, Stream.concat(Stream.of(leader), successors.stream()).toList());
        }
        return placed;
    }

    /**
     * The voters of partition 0: up to three, or five if there are at least five nodes. The others are learners.
     *
     * @param nodes in ascending order
     */
    public static List<Integer> voters(List<Integer> nodes) {
        return nodes.subList(0, seats(nodes.size()));
    }

    private static int seats(int nodes) {
        return nodes < MOST_VOTERS ? Math.min(COPIES, nodes) : MOST_VOTERS;
    }

    /**
     * The target membership of partition 0. A voter keeps its vote, even offline, unless it is leaving, there are too
     * many, or another node is in a less crowded zone. A new voter must be online. Below three voters, a leaving node
     * keeps its vote as long as replicas are assigned to it.
     *
     * @param now the current membership
     */
    static Membership ofZero(Membership now, ClusterImage image) {
        TreeSet<Integer> all = new TreeSet<>(image.nodes().keySet());
        all.addAll(now.voters());
        all.addAll(now.learners()); // some may never have joined
        all.removeAll(image.left().keySet());
        List<Integer> staying = all.stream()
                .filter(number -> {
                    Node node = image.node(number);
                    return node == null || !node.leaving();
                })
                .toList();
        List<Integer> waiting = now.voters().stream()
                .filter(node -> !staying.contains(node) && hasReplicas(node, image))
                .limit(Math.max(0, COPIES - staying.size()))
                .toList();
        List<Integer> candidates = Stream.of(
                        staying.stream()
                                .filter(now::isVoter)
                                .sorted(Comparator.comparing(node -> !image.isPresent(node))),
                        staying.stream().filter(node -> !now.isVoter(node) && image.isPresent(node)),
                        waiting.stream())
                .flatMap(nodes -> nodes)
                .toList();
        List<Integer> voters = chooseVoters(candidates, seats(staying.size() + waiting.size()), image.zones());
        if (voters.isEmpty()) {
            return now;
        }
        voters.forEach(all::remove);
        return new Membership(voters, List.copyOf(all));
    }

    private static boolean hasReplicas(int node, ClusterImage image) {
        return image.partitions().values().stream()
                .anyMatch(partition -> partition.replicas().contains(node));
    }

    /** Fills the seats, or only three of them if that is the only way to survive the loss of a zone. */
    private static List<Integer> chooseVoters(List<Integer> candidates, int seats, Zones zones) {
        List<Integer> all = zones.fill(List.of(), candidates, seats);
        List<Integer> three = all.subList(0, Math.min(COPIES, all.size()));
        return zones.surviveAnyLoss(three) && !zones.surviveAnyLoss(all) ? three : all;
    }
}
