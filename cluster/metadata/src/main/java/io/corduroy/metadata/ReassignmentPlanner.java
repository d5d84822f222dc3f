package io.corduroy.metadata;

import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord.Placed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Plans replica reassignments for decommissioning and rebalancing, one step and a few partitions at a time. Each step
 * follows from the current image, so no plan is stored and node changes need no special handling.
 *
 * <p>Zones come before load: no step that evens out replicas or leaders undoes one that was made for a zone, so a
 * rebalance ends.
 */
final class ReassignmentPlanner {
    /** Limit on concurrent reassignments, which share disks and links with client traffic. */
    private static final int MOST_MOVING = 2;

    private final ClusterImage image;
    private final Zones zones;
    /** Replicas and preferred leaderships per node, excluding leaving nodes. */
    private final Map<Integer, Integer> replicaList = new TreeMap<>();

    private final Map<Integer, Integer> leads = new TreeMap<>();

    private ReassignmentPlanner(ClusterImage image) {
        this.image = image;
        zones = image.zones();
        for (Node node : image.nodes().values()) {
            if (!node.leaving()) {
                replicaList.put(node.number(), 0);
                leads.put(node.number(), 0);
            }
        }
        for (Partition partition : image.partitions().values()) {
            partition.replicas().forEach(node -> replicaList.computeIfPresent(node, (key, count) -> count + 1));
            leads.computeIfPresent(partition.replicas().get(0), (key, count) -> count + 1);
        }
    }

    /** The next reassignments; empty if none is needed or enough are in progress. */
    static List<Placed> next(ClusterImage image) {
        boolean leaving = image.nodes().values().stream().anyMatch(Node::leaving);
        if (!leaving && !image.rebalancing()) {
            return List.of();
        }
        ReassignmentPlanner relocation = new ReassignmentPlanner(image);
        Optional<Placed> redirected = relocation.redirect().or(relocation::dropAnother);
        long moving =
                image.partitions().values().stream().filter(Partition::isMoving).count();
        if (redirected.isPresent() || moving >= MOST_MOVING) {
            return redirected.stream().toList();
        }
        Optional<Placed> step = relocation.moveOffLeavingNode();
        if (step.isEmpty() && image.rebalancing()) {
            step = relocation
                    .addCopy()
                    .or(relocation::dropCopy)
                    .or(relocation::spreadOverZones)
                    .or(relocation::evenOut)
                    .or(relocation::preferLeaderZone);
        }
        return step.isPresent() || !image.rebalancing() ? step.stream().toList() : relocation.evenOutLeaders();
    }

    /** Whether a proposal is still valid. A partition assigned to a node that has left would wait for it forever. */
    static boolean isPossible(MetadataRecord wish, ClusterImage image) {
        if (!(wish instanceof Placed placed)) {
            return true;
        }
        Partition partition = image.partitions().get(placed.partition());
        return partition != null
                && placed.replicas().stream()
                        .allMatch(node ->
                                image.node(node) != null || partition.replicas().contains(node));
    }

    /** The partitions whose replica on this node no other node can take now. */
    static List<Integer> withoutTaker(ClusterImage image, int node) {
        ReassignmentPlanner relocation = new ReassignmentPlanner(image);
        return image.partitions().values().stream()
                .filter(partition -> partition.replicas().contains(node)
                        && relocation.target(partition).isEmpty())
                .map(Partition::number)
                .toList();
    }

    // Choosing targets

    private boolean isFit(int number) {
        Node node = image.node(number);
        return node != null && node.present() && !node.draining() && !node.leaving();
    }

    private boolean isLeaving(int number) {
        Node node = image.node(number);
        return node != null && node.leaving();
    }

    /** The node for an additional replica. */
    private Optional<Integer> target(Partition partition) {
        return target(partition, ClusterImage.NOBODY);
    }

    /** Of the eligible nodes without a replica of this partition, the least loaded one in the least crowded zone. */
    private Optional<Integer> target(Partition partition, int replaced) {
        List<Integer> kept = without(partition, replaced);
        return replicaList.keySet().stream()
                .filter(node -> isFit(node) && !partition.replicas().contains(node))
                .min(Comparator.<Integer>comparingInt(node -> zones.crowding(node, kept))
                        .thenComparingInt(this::load));
    }

    /** The replicas that stay if one is replaced. */
    private List<Integer> without(Partition partition, int replaced) {
        return partition.replicas().stream()
                .filter(node -> node != replaced && !isLeaving(node))
                .toList();
    }

    private int load(int node) {
        return replicaList.getOrDefault(node, 0);
    }

    /** Positive if a move improves a partition's spread over the zones, negative if it harms it. */
    private int zoneGain(Partition partition, int from, int to) {
        List<Integer> kept = without(partition, from);
        return zones.crowding(from, kept) - zones.crowding(to, kept);
    }

    /** The partitions with no reassignment in progress. */
    private List<Partition> settled() {
        return image.partitions().values().stream()
                .filter(partition -> partition.copies().areOn(partition.replicas()))
                .toList();
    }

    // Steps

    /** Redirects a reassignment whose target is now leaving, and may be dead, to its source or another node. */
    private Optional<Placed> redirect() {
        for (Partition partition : image.partitions().values()) {
            List<Integer> voters = partition.copies().voters();
            Optional<Integer> target = partition.replicas().stream()
                    .filter(node -> partition.isMoving() && isLeaving(node) && !voters.contains(node))
                    .findFirst();
            if (target.isPresent()) {
                List<Integer> former = voters.stream()
                        .filter(node -> !partition.replicas().contains(node))
                        .toList();
                Optional<Integer> instead = former.stream()
                        .filter(this::isFit)
                        .findFirst()
                        .or(() -> target(partition, target.get()))
                        .or(() -> former.stream().findFirst());
                return Optional.of(replace(partition, target.get(), instead));
            }
        }
        return Optional.empty();
    }

    /** Redirects the removal of a working replica to one that has gone offline since, if the rest would lack a quorum. */
    private Optional<Placed> dropAnother() {
        for (Partition partition : image.partitions().values()) {
            List<Integer> kept = partition.replicas();
            List<Integer> voters = partition.copies().voters();
            List<Integer> offline =
                    kept.stream().filter(node -> !image.isPresent(node)).toList();
            Optional<Integer> dropped = voters.stream()
                    .filter(node -> !kept.contains(node) && isFit(node))
                    .findFirst();
            if (voters.containsAll(kept) && 2 * offline.size() >= kept.size() && dropped.isPresent()) {
                return Optional.of(replace(partition, offline.get(0), dropped));
            }
        }
        return Optional.empty();
    }

    /** Moves a replica off a leaving node, or waits for a target. Only an administrator reduces the replica count. */
    private Optional<Placed> moveOffLeavingNode() {
        for (Partition partition : settled()) {
            Optional<Integer> leaver =
                    partition.replicas().stream().filter(this::isLeaving).findFirst();
            Optional<Integer> taker = leaver.flatMap(node -> target(partition, node));
            if (leaver.isPresent() && taker.isPresent()) {
                return Optional.of(replace(partition, leaver.get(), taker));
            }
        }
        return Optional.empty();
    }

    private static Placed replace(Partition partition, int node, Optional<Integer> by) {
        List<Integer> replicas = new ArrayList<>(partition.replicas());
        int place = replicas.indexOf(node);
        replicas.remove(place);
        by.ifPresent(taker -> replicas.add(place, taker));
        return new Placed(partition.number(), replicas);
    }

    /** Adds a replica after nodes were added or the replication factor was raised. */
    private Optional<Placed> addCopy() {
        return settled().stream()
                .filter(partition -> partition.replicas().size() < image.replicationFactor()
                        && target(partition).isPresent())
                .findFirst()
                .map(partition -> {
                    List<Integer> replicas = new ArrayList<>(partition.replicas());
                    replicas.add(target(partition).orElseThrow());
                    return new Placed(partition.number(), replicas);
                });
    }

    /**
     * Removes a replica after the replication factor was lowered. Keeps healthy replicas, the spread over zones and
     * the leader if possible.
     */
    private Optional<Placed> dropCopy() {
        int most = image.settings().replicationFactor().orElse(Integer.MAX_VALUE);
        return settled().stream()
                .filter(partition -> partition.replicas().size() > most)
                .findFirst()
                .map(partition -> {
                    Comparator<Integer> byValue = Comparator.<Integer, Boolean>comparing(image::isPresent)
                            .thenComparing(node -> !partition.copies().isCatchingUp(node))
                            .thenComparing(node -> -zones.crowding(node, partition.replicas()))
                            .thenComparing(this::isFit)
                            .thenComparing(node -> node == partition.leader())
                            .thenComparing(node -> -load(node));
                    return replace(partition, Collections.min(partition.replicas(), byValue), Optional.empty());
                });
    }

    /** Moves a replica to a less crowded zone. */
    private Optional<Placed> spreadOverZones() {
        return zones.areConfigured()
                ? firstMove((partition, from, to) -> zoneGain(partition, from, to) > 0)
                : Optional.empty();
    }

    /** Moves a replica to a node that has at least two fewer. */
    private Optional<Placed> evenOut() {
        return firstMove((partition, from, to) -> load(from) - load(to) >= 2 && zoneGain(partition, from, to) >= 0);
    }

    private interface MoveRule {
        boolean accepts(Partition partition, int from, int to);
    }

    /** The first move that a rule accepts, starting with the replicas of the most loaded node. */
    private Optional<Placed> firstMove(MoveRule rule) {
        List<Partition> settled = settled();
        for (int from : byCount(replicaList)) {
            for (Partition partition : settled) {
                Optional<Integer> taker =
                        partition.replicas().contains(from) ? target(partition, from) : Optional.empty();
                if (taker.isPresent() && rule.accepts(partition, from, taker.get())) {
                    return Optional.of(replace(partition, from, taker));
                }
            }
        }
        return Optional.empty();
    }

    /** Makes a replica in the leader zone the preferred leader. One that is offline or drained leads when it is back. */
    private Optional<Placed> preferLeaderZone() {
        return image.partitions().values().stream()
                .filter(partition -> !zones.isInLeaderZone(partition.replicas().get(0)))
                .flatMap(partition -> partition.replicas().stream()
                        .filter(node -> zones.isInLeaderZone(node) && !isLeaving(node))
                        .map(node -> withPreferredLeader(partition, node)))
                .findFirst();
    }

    private static Placed withPreferredLeader(Partition partition, int node) {
        List<Integer> replicas = new ArrayList<>(partition.replicas());
        Collections.swap(replicas, 0, replicas.indexOf(node));
        return new Placed(partition.number(), replicas);
    }

    /** The nodes by descending count. */
    private static List<Integer> byCount(Map<Integer, Integer> counts) {
        return counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Balances preferred leaders without moving replicas. The most and least loaded nodes may share no partition, so a
     * breadth-first search finds a chain of partitions that each change leader.
     */
    private List<Placed> evenOutLeaders() {
        for (int from : byCount(leads)) {
            Map<Integer, Partition> reachedBy = new TreeMap<>();
            Deque<Integer> reached = new ArrayDeque<>(List.of(from));
            while (!reached.isEmpty()) {
                int node = reached.remove();
                if (leads.getOrDefault(from, 0) - leads.getOrDefault(node, 0) >= 2) {
                    return way(from, node, reachedBy);
                }
                for (Partition partition : image.partitions().values()) {
                    for (int other : partition.replicas()) {
                        if (partition.replicas().get(0) == node
                                && other != from
                                && isFit(other)
                                && (zones.isInLeaderZone(other) || !zones.isInLeaderZone(node))
                                && reachedBy.putIfAbsent(other, partition) == null) {
                            reached.add(other);
                        }
                    }
                }
            }
        }
        return List.of();
    }

    private static List<Placed> way(int from, int to, Map<Integer, Partition> reachedBy) {
        List<Placed> steps = new ArrayList<>();
        for (int node = to; node != from; ) {
            Partition partition = reachedBy.get(node);
            if (partition == null) {
                throw new IllegalStateException("no chain of leader moves reaches node " + node);
            }
            steps.add(withPreferredLeader(partition, node));
            node = partition.replicas().get(0);
        }
        return steps;
    }
}
