package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.metadata.ActualReplicas;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.ClusterSettings;
import io.corduroy.metadata.MetadataRecord;
import io.corduroy.metadata.MetadataRecord.Draining;
import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.metadata.NodeReleases;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.metadata.Zones;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import io.corduroy.server.health.Problem;
import io.corduroy.server.health.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClusterAdminTest {
    private static final List<Integer> FIRST_THREE = List.of(1, 2, 3);

    private final List<MetadataRecord> proposed = new ArrayList<>();
    private final List<Runnable> tooLate = new ArrayList<>();
    private ClusterImage image = image(3, FIRST_THREE, new ActualReplicas(9, FIRST_THREE, List.of(), 100));
    private final ClusterAdmin desk =
            new ClusterAdmin(() -> image, () -> new ClusterHealth(List.of(), Map.of()), proposed::add, tooLate::add);

    /** So many nodes, and one partition. */
    private static ClusterImage image(int nodeCount, List<Integer> replicas, ActualReplicas copies) {
        TreeMap<Integer, Node> nodes = new TreeMap<>();
        for (int node = 1; node <= nodeCount; node++) {
            nodes.put(node, new Node(node, node, "c" + node + ":1", "p" + node + ":1", true, false, false));
        }
        TreeMap<Integer, Partition> partitions = new TreeMap<>();
        partitions.put(1, new Partition(1, FIRST_THREE, replicas, copies, 1, 1, 1, 1, 77));
        return new ClusterImage(
                9,
                4711,
                nodes,
                new TreeMap<>(),
                partitions,
                false,
                NodeReleases.UNKNOWN,
                ClusterSettings.NONE,
                Zones.NONE);
    }

    /** The same nodes; the first ones run releases that can read up to these levels. */
    private static ClusterImage running(ClusterImage image, int level, int... newest) {
        TreeMap<Integer, Release> releases = new TreeMap<>();
        for (int node = 1; node <= newest.length; node++) {
            VersionRange versions = new VersionRange(1, newest[node - 1]);
            releases.put(node, new Release(newest[node - 1] + ".0", versions, versions));
        }
        return new ClusterImage(
                image.position(),
                image.id(),
                image.nodes(),
                image.left(),
                image.partitions(),
                image.rebalancing(),
                new NodeReleases(level, releases),
                ClusterSettings.NONE,
                Zones.NONE);
    }

    private CompletableFuture<List<Map<String, String>>> ask(AdminVerb verb, String... arguments)
            throws InvalidArgumentException {
        Map<String, String> named = new TreeMap<>();
        for (int i = 0; i < arguments.length; i += 2) {
            named.put(arguments[i], arguments[i + 1]);
        }
        return desk.administer(AdminRequest.parse(verb, named));
    }

    @Test
    void noticesNodesThatHaveNoReplicaToHold() {
        ActualReplicas copies = new ActualReplicas(9, FIRST_THREE, List.of(), 100);

        assertThat(GrowthRequests.spareNodesNotice(ClusterImage.EMPTY)).isEmpty();
        assertThat(GrowthRequests.spareNodesNotice(image(3, List.of(1), copies)))
                .isEmpty();
        assertThat(GrowthRequests.spareNodesNotice(image(5, FIRST_THREE, copies))
                        .orElseThrow())
                .contains("5 nodes but only 3 replicas", "server split");
    }

    @Test
    void respondsWhenItIsDecided() throws Exception {
        image = image(4, FIRST_THREE, new ActualReplicas(9, FIRST_THREE, List.of(), 100));

        var moved = ask(AdminVerb.CLUSTER_MOVE, "partition", "1", "to", "4,2,3");
        assertThat(moved).isNotDone();
        assertThat(proposed).containsExactly(new Placed(1, List.of(4, 2, 3)));

        desk.onImage(image(
                4, List.of(4, 2, 3), image.partitions().firstEntry().getValue().copies()));
        assertThat(moved).isCompletedWithValue(List.of());
    }

    @Test
    void oneReplicaIsAProblemUnlessTheClusterIsMeantToHaveOneNode() {
        ClusterImage restored = image(1, List.of(1), new ActualReplicas(9, List.of(1), List.of(), 100));
        ClusterHealth health = new ClusterHealth(List.of(), Map.of());

        assertThat(ReplicaProblems.of(1, Set.of(1, 2, 3), restored, health))
                .containsExactly(new Problem(1, ProblemKind.FEW_REPLICAS, "fewer than 3 replicas of partitions [1]"));
        assertThat(ReplicaProblems.of(1, Set.of(1), restored, health)).isEmpty();
        assertThat(ReplicaProblems.of(1, Set.of(1, 2, 3), image, health)).isEmpty();
    }

    @Test
    void reportsAMissingDecision() throws Exception {
        var drained = ask(AdminVerb.CLUSTER_DRAIN, "node", "2");
        assertThat(drained).isNotDone();

        tooLate.forEach(Runnable::run);

        assertThat(drained).isCompletedExceptionally();
    }

    @Test
    void letsNoNodeLeaveWhoseReplicasCannotMove() throws Exception {
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_LEAVE, "node", "3"))
                .hasMessageContaining("2 replicas instead of 3")
                .hasMessageContaining("--force");
        assertThat(proposed).isEmpty();

        assertThat(ask(AdminVerb.CLUSTER_LEAVE, "node", "3", "force", "true")).isNotDone();
        assertThat(proposed).containsExactly(new Placed(1, List.of(1, 2)), new Leaving(3, true));

        image = image(4, FIRST_THREE, new ActualReplicas(9, FIRST_THREE, List.of(), 100));
        assertThat(ask(AdminVerb.CLUSTER_LEAVE, "node", "2")).isNotDone();
        assertThat(proposed).last().isEqualTo(new Leaving(2, true));

        image = image(1, List.of(1), new ActualReplicas(9, List.of(1), List.of(), 100));
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_LEAVE, "node", "1", "force", "true"))
                .hasMessageContaining("the only replica");
    }

    @Test
    void letsTwoLeaveOnlyIfTwoOthersAreThere() throws Exception {
        image = image(4, FIRST_THREE, new ActualReplicas(9, FIRST_THREE, List.of(), 100));
        TreeMap<Integer, Node> nodes = new TreeMap<>(image.nodes());
        nodes.put(2, new Node(2, 2, "c2:1", "p2:1", true, false, true));
        image = new ClusterImage(
                9,
                4711,
                nodes,
                new TreeMap<>(),
                image.partitions(),
                false,
                NodeReleases.UNKNOWN,
                ClusterSettings.NONE,
                Zones.NONE);

        for (String other : List.of("3", "4")) {
            assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_LEAVE, "node", other))
                    .as("node 4 is to take over what node 2 has")
                    .hasMessageContaining("2 replicas instead of 3");
        }
        assertThat(ask(AdminVerb.CLUSTER_MOVES).join())
                .containsExactly(Map.of("move", "node 2 leaves", "progress", ""));

        assertThat(ask(AdminVerb.CLUSTER_LEAVE, "node", "3", "force", "true")).isNotDone();
        assertThat(proposed)
                .as("node 4 takes over from one of them")
                .containsExactly(new Placed(1, List.of(1, 3)), new Leaving(3, true));
    }

    @Test
    void saysWhatALeavingNodeWaitsFor() throws Exception {
        TreeMap<Integer, Node> nodes = new TreeMap<>(image.nodes());
        nodes.put(2, new Node(2, 2, "c2:1", "p2:1", true, false, true));
        image = new ClusterImage(
                9,
                4711,
                nodes,
                new TreeMap<>(),
                image.partitions(),
                false,
                NodeReleases.UNKNOWN,
                ClusterSettings.NONE,
                Zones.NONE);

        assertThat(ask(AdminVerb.CLUSTER_MOVES).join().get(0).get("move"))
                .contains("node 2 leaves", "no other node is available", "partition 1", "leave 2 --force");
    }

    @Test
    void drainsNoNodeWithoutASuccessor() throws Exception {
        assertThat(ask(AdminVerb.CLUSTER_DRAIN, "node", "1")).isNotDone();
        assertThat(proposed).containsExactly(new Draining(1, true));

        image = image(1, FIRST_THREE, new ActualReplicas(9, FIRST_THREE, List.of(), 100)); // the others have never come
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_DRAIN, "node", "1"))
                .hasMessageContaining("no other node can lead partition 1")
                .hasMessageContaining("--undo");
        assertThat(ask(AdminVerb.CLUSTER_DRAIN, "node", "1", "undo", "true"))
                .as("it is so already")
                .isDone();
    }

    @Test
    void saysWhyNothingCanMoveWithoutAMajority() {
        image = image(1, FIRST_THREE, new ActualReplicas(9, FIRST_THREE, List.of(), 100));

        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_LEAVE, "node", "1", "force", "true"))
                .hasMessageContaining("[2, 3] are offline")
                .hasMessageContaining("cluster recover");
    }

    @Test
    void saysHowANodeJoinsThatHasNotCome() throws Exception {
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_JOIN, "node", "4"))
                .hasMessageContaining("node.id=4")
                .hasMessageContaining("1=p1:1, 2=p2:1, 3=p3:1");

        assertThat(ask(AdminVerb.CLUSTER_JOIN, "node", "3"))
                .as("everything is spread")
                .isDone();
        assertThat(proposed).containsExactly(new Rebalancing(true));
    }

    @Test
    void refusesPlacesThatMakeNoSense() {
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_MOVE, "partition", "1")).hasMessageContaining("--to 4,2,3");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_MOVE, "partition", "2", "to", "1,2,3"))
                .hasMessageContaining("no partition 2");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_MOVE, "partition", "1", "to", "1,2,9"))
                .hasMessageContaining("no node 9");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_MOVE, "partition", "1", "to", "1,2,2"))
                .hasMessageContaining("twice");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_MOVE, "partition", "1", "to", "1,2"))
                .hasMessageContaining("2 replicas instead of 3");
    }

    @Test
    void showsWhatIsUnderWay() throws Exception {
        image = image(4, List.of(4, 2, 3), new ActualReplicas(9, FIRST_THREE, List.of(4), 35));

        assertThat(ask(AdminVerb.CLUSTER_MOVES).join())
                .containsExactly(Map.of("move", "partition 1 from 2 3 1 to 4 2 3", "progress", "35"));
        assertThat(ask(AdminVerb.CLUSTER_PARTITIONS).join().get(0))
                .containsEntry("replicas", "2 3 1")
                .containsEntry("move", "to 4 2 3")
                .containsEntry("progress", "35");
    }

    @Test
    void upgradesWhenAllNodesCanReadTheNewFormat() throws Exception {
        image = running(image, 1, 2, 1, 2);
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_UPGRADE))
                .hasMessageContaining("node 2 runs 1.0")
                .hasMessageContaining("upgrade it first");
        image = running(image, 1, 2, 2);
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_UPGRADE)).hasMessageContaining("node 3 is offline");
        assertThat(proposed).isEmpty();

        image = running(image, 1, 2, 2, 2);
        var upgraded = ask(AdminVerb.CLUSTER_UPGRADE);
        assertThat(upgraded).isNotDone();
        assertThat(proposed).containsExactly(new Upgraded(2));

        desk.onImage(running(image, 2, 2, 2, 2));
        assertThat(upgraded).isCompletedWithValue(List.of(Map.of("level", "2")));
    }

    @Test
    void showsWhoHasCaughtUp() throws Exception {
        image = image(4, List.of(4, 2, 3), new ActualReplicas(9, FIRST_THREE, List.of(4), 35, List.of(3)));

        assertThat(ask(AdminVerb.CLUSTER_STATUS).join())
                .extracting(row -> row.get("behind"))
                .containsExactly("", "", "1", "1");
    }

    @Test
    void showsWhatEachNodeRuns() throws Exception {
        image = running(image, 1, 2, 1, 2);

        assertThat(ask(AdminVerb.CLUSTER_STATUS).join().get(1))
                .containsEntry("release", "1.0")
                .containsEntry("level", "1")
                .containsEntry("newest-level", "1");
        assertThat(ask(AdminVerb.CLUSTER_STATUS).join().get(2)).containsEntry("newest-level", "2");
    }

    @Test
    void growthAndTheReplicationFactorWaitUntilTheClusterHasFormed() {
        image = running(image, 0, 9, 9, 9);

        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_GROW, "partition-count", "2"))
                .hasMessageContaining("not joined");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_REPLICATION_FACTOR, "factor", "3"))
                .hasMessageContaining("not joined");
        assertThat(proposed).isEmpty();
    }

    @Test
    void proposesOnlyCountsAndFactorsThatArePossible() throws Exception {
        image = running(image, 2, 2, 2, 2);

        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_GROW, "partition-count", "4294967298"))
                .hasMessageContaining("at most 256");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_REPLICATION_FACTOR, "factor", "4"))
                .hasMessageContaining("there are 3");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_REPLICATION_FACTOR, "factor", "2"))
                .hasMessageContaining("tolerate no node failure");
        assertThat(ask(AdminVerb.CLUSTER_GROW, "partition-count", "4")).isNotDone();
        assertThat(ask(AdminVerb.CLUSTER_REPLICATION_FACTOR, "factor", "2", "force", "true"))
                .isNotDone();

        assertThat(proposed)
                .containsExactly(
                        new MetadataRecord.Grown(new PartitionCounts(1, 1, 4)),
                        new MetadataRecord.ReplicationFactor(2));
    }
}
