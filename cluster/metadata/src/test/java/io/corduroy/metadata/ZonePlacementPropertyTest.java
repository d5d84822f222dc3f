package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.replication.Membership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** Clusters of 3 to 10 nodes in one to five zones of any size, among them the nodes without a zone. */
@PropertyDefaults(tries = 100, shrinking = ShrinkingMode.OFF)
@Tag("slow")
class ZonePlacementPropertyTest {
    private static final List<String> NAMES = List.of("a", "b", "c", "", "d");
    private static final int MOST_STEPS = 500;

    /** A cluster in which every reassignment completes at once. */
    private static final class Model {
        final Random random;
        final int zoneCount;
        final TreeMap<Integer, String> zoneOf = new TreeMap<>();
        ClusterImage image = ClusterImage.EMPTY;
        int lastNode;

        Model(long seed, boolean beginsWithZones) {
            random = new Random(seed);
            zoneCount = 1 + random.nextInt(NAMES.size());
            IntStream.range(0, 3 + random.nextInt(8)).forEach(i -> addNode());
            int partitions = 1 + random.nextInt(12);
            Map<Integer, List<Integer>> placed = beginsWithZones
                    ? ReplicaPlacement.spread(partitions, nodes(), image.zones())
                    : ReplicaPlacement.spread(partitions, nodes());
            placed.forEach((number, replicas) -> apply(new Placed(number, replicas)));
        }

        List<Integer> nodes() {
            return List.copyOf(zoneOf.keySet());
        }

        int anyNode() {
            return nodes().get(random.nextInt(zoneOf.size()));
        }

        String zone(int node) {
            return Objects.requireNonNull(zoneOf.get(node));
        }

        long count(List<Integer> nodes, String zone) {
            return nodes.stream().map(this::zone).filter(zone::equals).count();
        }

        void apply(MetadataRecord record) {
            image = image.with(List.of(record), image.position() + 1);
            if (record instanceof Placed placed) {
                apply(new MetadataRecord.Held(
                        placed.partition(), new ActualReplicas(image.position(), placed.replicas(), List.of(), 100)));
            }
        }

        void addNode() {
            zoneOf.put(++lastNode, NAMES.get(random.nextInt(zoneCount)));
            apply(new MetadataRecord.NodeCame(lastNode, 1, "", ""));
            apply(new MetadataRecord.NodeZone(lastNode, zone(lastNode)));
        }

        void removeNode() {
            if (zoneOf.size() > image.replicationFactor()) {
                int node = anyNode();
                apply(new MetadataRecord.Leaving(node, true));
                settle();
                apply(new MetadataRecord.NodeLeft(node));
                zoneOf.remove(node);
            }
        }

        void grow() {
            apply(new MetadataRecord.Grown(
                    image.counts().orElseThrow().withCreated(image.partitions().size() + 2)));
            NewPartitionPlacement.place(image).forEach(this::apply);
        }

        void rebalance(MetadataRecord... changes) {
            List.of(changes).forEach(this::apply);
            apply(new MetadataRecord.Rebalancing(true));
            settle();
            apply(new MetadataRecord.Rebalancing(false));
        }

        void settle() {
            for (int step = 0; step < MOST_STEPS; step++) {
                List<Placed> next = ReassignmentPlanner.next(image);
                if (next.isEmpty()) {
                    return;
                }
                next.forEach(this::apply);
            }
            throw new AssertionError("the planner does not come to an end: " + image);
        }

        /** No zone has two replicas more than one that has a node to spare. */
        boolean isEven(List<Integer> replicas) {
            long most = replicas.stream()
                    .mapToLong(node -> count(replicas, zone(node)))
                    .max()
                    .orElseThrow();
            return nodes().stream()
                    .allMatch(node -> replicas.contains(node) || count(replicas, zone(node)) >= most - 1);
        }

        List<List<Integer>> assignments() {
            return image.partitions().values().stream()
                    .map(ClusterImage.Partition::replicas)
                    .toList();
        }

        void assertSpread() {
            assertThat(assignments())
                    .as("in %s", zoneOf)
                    .allMatch(replicas -> Set.copyOf(replicas).size() == image.replicationFactor())
                    .allMatch(this::isEven);
        }

        void assertLoadIsEvenWithinZones() {
            List<Integer> all = assignments().stream().flatMap(List::stream).toList();
            for (int node : nodes()) {
                assertThat(nodes())
                        .as("%s in %s", assignments(), zoneOf)
                        .noneMatch(other -> zone(other).equals(zone(node))
                                && Collections.frequency(all, other) > Collections.frequency(all, node) + 1);
            }
        }
    }

    @Property
    void everyChangeKeepsTheReplicasSpread(@ForAll long seed) {
        Model cluster = new Model(seed, true);
        cluster.assertSpread();

        for (int change = 0; change < 8; change++) {
            switch (cluster.random.nextInt(5)) {
                case 0 -> cluster.grow();
                case 1 -> cluster.removeNode();
                case 2 ->
                    cluster.rebalance(new MetadataRecord.ReplicationFactor(
                            1 + cluster.random.nextInt(Math.min(5, cluster.zoneOf.size()))));
                case 3 -> cluster.rebalance(new MetadataRecord.LeaderZone(cluster.zone(cluster.anyNode())));
                default -> {
                    cluster.addNode();
                    cluster.rebalance();
                    cluster.assertLoadIsEvenWithinZones();
                }
            }
            cluster.assertSpread();
        }
    }

    @Property
    void aRebalanceSpreadsAClusterThatGotItsZonesLater(@ForAll long seed) {
        Model cluster = new Model(seed, false);

        cluster.rebalance();

        cluster.assertSpread();
        cluster.assertLoadIsEvenWithinZones();
    }

    @Property
    void aRebalanceDuringAnOutageDoesNotGiveUpTheZone(@ForAll long seed) {
        Model cluster = new Model(seed, true);
        String down = cluster.zone(cluster.anyNode());

        cluster.rebalance(cluster.nodes().stream()
                .filter(node -> cluster.zone(node).equals(down))
                .map(MetadataRecord.NodeWent::new)
                .toArray(MetadataRecord[]::new));

        cluster.assertSpread();
    }

    @Property
    void existingAndAddedPartitionsPreferTheLeaderZone(@ForAll long seed) {
        Model cluster = new Model(seed, true);
        String zone = cluster.zone(cluster.anyNode());
        Assume.that(!zone.isEmpty());

        cluster.rebalance(new MetadataRecord.LeaderZone(zone));
        cluster.grow();

        assertThat(cluster.assignments())
                .allMatch(replicas -> cluster.zone(replicas.get(0)).equals(zone));
        if (Set.copyOf(cluster.zoneOf.values()).size() == 2 && cluster.count(cluster.nodes(), zone) > 1) {
            assertThat(cluster.assignments()).allMatch(replicas -> cluster.count(replicas, zone) == 2);
        }
    }

    @Property
    void theMetadataVotersSettleWhereThreeZonesLetThemSurviveAnyLoss(@ForAll long seed) {
        Model cluster = new Model(seed, true);
        Membership now = new Membership(ReplicaPlacement.voters(cluster.nodes()), List.of());

        for (int step = 0; step < 10; step++) {
            now = now.towards(ReplicaPlacement.ofZero(now, cluster.image), node -> true, ClusterImage.NOBODY)
                    .orElse(now);
        }

        List<Integer> voters = now.voters();
        assertThat(ReplicaPlacement.ofZero(now, cluster.image)).isEqualTo(now);
        assertThat(cluster.isEven(voters))
                .as("%s in %s", voters, cluster.zoneOf)
                .isTrue();
        assertThat(NAMES.stream().allMatch(zone -> 2 * cluster.count(voters, zone) < voters.size()))
                .isEqualTo(Set.copyOf(cluster.zoneOf.values()).size() >= 3)
                .isEqualTo(cluster.image.zones().surviveAnyLoss(voters));
        cluster.apply(new MetadataRecord.NodeWent(cluster.anyNode()));
        assertThat(ReplicaPlacement.ofZero(now, cluster.image))
                .as("after a failure")
                .isEqualTo(now);
    }

    @Property
    void aNewClusterWithThreeEqualZonesNeedsNoRebalance(
            @ForAll @IntRange(min = 1, max = 4) int zoneSize, @ForAll @IntRange(min = 1, max = 30) int partitions) {
        List<Integer> nodes = IntStream.rangeClosed(1, 3 * zoneSize).boxed().toList();
        List<MetadataRecord> records = new ArrayList<>();
        for (int node : nodes) {
            records.add(new MetadataRecord.NodeCame(node, 1, "", ""));
            records.add(new MetadataRecord.NodeZone(node, NAMES.get((node - 1) / zoneSize)));
        }

        ReplicaPlacement.spread(
                        partitions, nodes, ClusterImage.EMPTY.with(records, 1).zones())
                .forEach((number, replicas) -> {
                    records.add(new Placed(number, replicas));
                    records.add(new MetadataRecord.Held(number, new ActualReplicas(1, replicas, List.of(), 100)));
                });

        assertThat(ClusterImage.EMPTY.with(records, 1)).matches(ClusterImage::isBalanced);
    }
}
