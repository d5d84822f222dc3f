package io.corduroy.metadata;

import io.corduroy.metadata.MetadataRecord.LeaderZone;
import io.corduroy.metadata.MetadataRecord.NodeLeft;
import io.corduroy.metadata.MetadataRecord.NodeZone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The zone of each node, and the rule that spreads replicas over zones. Nodes without a zone share one unnamed zone, so
 * in a cluster without zones the rule prefers no node. Immutable.
 *
 * @param byNode the nodes that have a zone
 * @param leaderZone where leaders should be; empty for no preference
 */
public record Zones(Map<Integer, String> byNode, String leaderZone) {
    /** No node has a zone. */
    public static final Zones NONE = new Zones(Map.of(), "");

    public Zones {
        Map<Integer, String> named = new TreeMap<>(byNode);
        named.values().removeIf(String::isEmpty);
        byNode = Collections.unmodifiableMap(named);
    }

    /** Whether any node has a zone. */
    public boolean areConfigured() {
        return !byNode.isEmpty();
    }

    /** A node's zone; empty if it has none. */
    public String of(int node) {
        return byNode.getOrDefault(node, "");
    }

    boolean isInLeaderZone(int node) {
        return leaderZone.equals(byNode.get(node));
    }

    // Placement

    /**
     * Ranks a node as the place for one more replica; lower is better. The zone with the fewest replicas wins, and among
     * equals the leader zone.
     *
     * @param replicas the partition's replicas; one on the node itself does not count
     */
    int crowding(int node, List<Integer> replicas) {
        int inSameZone = 0;
        for (int other : replicas) {
            inSameZone += other != node && of(other).equals(of(node)) ? 1 : 0;
        }
        return 2 * inSameZone + (isInLeaderZone(node) ? 0 : 1);
    }

    /**
     * Adds nodes, each from the least crowded zone, until there are {@code total} or no candidate is left.
     *
     * @param candidates in order of preference
     */
    public List<Integer> fill(List<Integer> given, List<Integer> candidates, int total) {
        List<Integer> chosen = new ArrayList<>(given);
        List<Integer> rest = new ArrayList<>(candidates);
        rest.removeAll(given);
        while (chosen.size() < total && !rest.isEmpty()) {
            Integer best = Collections.min(rest, Comparator.comparingInt(node -> crowding(node, chosen)));
            rest.remove(best);
            chosen.add(best);
        }
        return chosen;
    }

    // Quorums

    /** The voters' zones without which the working voters are no majority, sorted. */
    public List<String> critical(List<Integer> voters, IntPredicate isWorking) {
        List<String> working =
                voters.stream().filter(isWorking::test).map(this::of).toList();
        return voters.stream()
                .map(this::of)
                .distinct()
                .filter(zone -> working.size() - Collections.frequency(working, zone) <= voters.size() / 2)
                .sorted()
                .toList();
    }

    /** Whether a majority of these voters is left after the loss of any one zone. */
    public boolean surviveAnyLoss(List<Integer> voters) {
        return !voters.isEmpty() && critical(voters, node -> true).isEmpty();
    }

    // Records

    Zones with(MetadataRecord record) {
        if (record instanceof NodeZone located) {
            return withZone(located.node(), located.zone());
        } else if (record instanceof NodeLeft left) {
            return withZone(left.node(), "");
        } else if (record instanceof LeaderZone preferred) {
            return new Zones(byNode, preferred.zone());
        }
        return this;
    }

    private Zones withZone(int node, String zone) {
        Map<Integer, String> changed = new TreeMap<>(byNode);
        changed.put(node, zone);
        return new Zones(changed, leaderZone);
    }

    /** The records for a checkpoint. */
    List<MetadataRecord> records() {
        List<MetadataRecord> records = new ArrayList<>();
        byNode.forEach((node, zone) -> records.add(new NodeZone(node, zone)));
        if (!leaderZone.isEmpty()) {
            records.add(new LeaderZone(leaderZone));
        }
        return records;
    }
}
