package io.corduroy.metadata;

import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.replication.Membership;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Which nodes have replicas of which partition when a cluster begins. */
public final class Placement {
    /** The default replication factor. */
    public static final int COPIES = 3;

    private static final int MOST_VOTERS = 5;

    private Placement() {}

    /**
     * Spreads partitions 1 to n over nodes. Each node leads about as many as the others, and what it led is spread over the others when it is gone.
     *
     * @param nodes in ascending order
     * @return by partition, who has a replica; whoever should lead comes first
     */
    public static NavigableMap<Integer, List<Integer>> spread(int partitions, List<Integer> nodes) {
        NavigableMap<Integer, List<Integer>> placed = new TreeMap<>();
        int copies = Math.min(COPIES, nodes.size());
        for (int partition = 1; partition <= partitions; partition++) {
            int first = (partition - 1) % nodes.size();
            int round = (partition - 1) / nodes.size();
            List<Integer> others = new ArrayList<>(nodes);
            others.remove(first);
            List<Integer> replicas = new ArrayList<>(List.of(nodes.get(first)));
            for (int i = 0; i < copies - 1; i++) {
                replicas.add(others.get((first + round + i) % others.size()));
            }
            placed.put(partition, replicas);
        }
        return placed;
    }

    /**
     * Who votes in partition 0: three, or five of five nodes and more. The others learn.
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
     * Who should vote and learn in partition 0 when nodes have come or are to leave. Whoever votes goes on, absent or not, unless it is to leave or there are too many; who comes in its place has to be there.
     *
     * @param now who does
     */
    static Membership ofZero(Membership now, ClusterImage image) {
        TreeSet<Integer> all = new TreeSet<>(image.nodes().keySet());
        all.addAll(now.voters());
        all.addAll(now.learners()); // some may never have come
        all.removeAll(image.left().keySet());
        List<Integer> staying = all.stream()
                .filter(number -> {
                    Node node = image.node(number);
                    return node == null || !node.leaving();
                })
                .toList();
        List<Integer> voters = Stream.concat(
                        staying.stream()
                                .filter(now::isVoter)
                                .sorted(Comparator.comparing(node -> !image.isPresent(node))),
                        staying.stream().filter(node -> !now.isVoter(node) && image.isPresent(node)))
                .limit(seats(staying.size()))
                .toList();
        if (voters.isEmpty()) {
            return now;
        }
        voters.forEach(all::remove);
        return new Membership(voters, List.copyOf(all));
    }
}
