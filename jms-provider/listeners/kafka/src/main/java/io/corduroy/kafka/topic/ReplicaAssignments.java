package io.corduroy.kafka.topic;

import io.corduroy.server.cluster.Topology.PartitionReplicas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** Replicas belong to log partitions, so an assignment can only choose among those. It may get more replicas than it names. */
final class ReplicaAssignments {

    private ReplicaAssignments() {}

    /**
     * The log partition for each list of nodes: one with a replica on all of them, if possible with the first as its
     * preferred leader.
     */
    static List<Integer> place(List<List<Integer>> assignments, List<PartitionReplicas> logs) {
        List<Integer> chosen = new ArrayList<>();
        Map<Integer, Integer> uses = new HashMap<>();
        for (List<Integer> nodes : assignments) {
            requireValid(nodes, assignments.get(0).size());
            chosen.add(logs.stream()
                    .filter(log -> log.replicas().containsAll(nodes))
                    .min(Comparator.comparing((PartitionReplicas log) ->
                                    !log.replicas().get(0).equals(nodes.get(0)))
                            .thenComparingInt(log -> uses.getOrDefault(log.partition(), 0)))
                    .orElseThrow(() -> refusal("no log partition has replicas on the nodes " + nodes))
                    .partition());
            uses.merge(chosen.get(chosen.size() - 1), 1, Integer::sum);
        }
        return chosen;
    }

    /** For added partitions, whose log partitions the server chooses: each must hold wherever they are placed. */
    static void requireHarmless(List<List<Integer>> assignments, int added, List<PartitionReplicas> logs) {
        if (assignments.size() != added) {
            throw refusal(added + " partitions are added, but there are " + assignments.size() + " assignments");
        }
        for (List<Integer> nodes : assignments) {
            requireValid(nodes, assignments.get(0).size());
            if (!logs.stream().allMatch(log -> log.replicas().containsAll(nodes))) {
                throw refusal("not every log partition has replicas on the nodes " + nodes + "; omit the assignments");
            }
        }
    }

    private static void requireValid(List<Integer> nodes, int count) {
        if (nodes.isEmpty() || nodes.size() != count || Set.copyOf(nodes).size() != count) {
            throw refusal("each partition needs the same number of different nodes, at least one");
        }
    }

    static RuntimeException refusal(String text) {
        return Errors.INVALID_REPLICA_ASSIGNMENT.exception(text);
    }
}
