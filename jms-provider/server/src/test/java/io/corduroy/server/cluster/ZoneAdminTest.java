package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.metadata.ActualReplicas;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.ClusterSettings;
import io.corduroy.metadata.MetadataRecord;
import io.corduroy.metadata.NodeReleases;
import io.corduroy.metadata.Zones;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.cluster.ClusterHealth.PartitionHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaState;
import io.corduroy.server.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Nodes 1 to 4 in the zones a, b, c and a, with one partition on the first three. */
class ZoneAdminTest {
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);
    private static final List<Integer> NODES = List.of(1, 2, 3, 4);

    private final List<MetadataRecord> proposed = new ArrayList<>();
    private Zones zones = new Zones(Map.of(1, "a", 2, "b", 3, "c", 4, "a"), "");
    private List<Integer> metadataVoters = REPLICAS;
    private int level = 3;
    private int offline;

    private ClusterImage image() {
        TreeMap<Integer, Node> nodes = new TreeMap<>();
        NODES.forEach(node -> nodes.put(node, new Node(node, 1, "", "", node != offline, false, false)));
        Partition partition =
                new Partition(1, REPLICAS, REPLICAS, new ActualReplicas(9, REPLICAS, List.of(), 100), 1, 1, 1, 1, 77);
        return new ClusterImage(
                9,
                1,
                nodes,
                new TreeMap<>(),
                new TreeMap<>(Map.of(1, partition)),
                false,
                new NodeReleases(level, new TreeMap<>()),
                ClusterSettings.NONE,
                zones);
    }

    private ClusterHealth health() {
        return ClusterHealth.of(List.of(healthOf(0, NODES), healthOf(1, REPLICAS)), zones, metadataVoters);
    }

    private PartitionHealth healthOf(int partition, List<Integer> nodes) {
        return new PartitionHealth(
                partition,
                OptionalInt.of(1),
                nodes.stream()
                        .map(node -> new ReplicaHealth(
                                node,
                                node == offline ? ReplicaState.UNREACHABLE : ReplicaState.IN_SYNC,
                                OptionalLong.empty()))
                        .toList());
    }

    private List<Map<String, String>> ask(AdminVerb verb, Map<String, String> arguments)
            throws InvalidArgumentException {
        return new ClusterAdmin(this::image, this::health, proposed::add, timeout -> {})
                .administer(AdminRequest.parse(verb, arguments))
                .getNow(List.of());
    }

    private List<String> column(AdminVerb verb, String key) throws InvalidArgumentException {
        return ask(verb, Map.of()).stream()
                .map(row -> row.getOrDefault(key, "absent"))
                .toList();
    }

    private void assertNeedsForce(AdminVerb verb, Map<String, String> arguments) throws InvalidArgumentException {
        proposed.clear();
        assertThatThrownBy(() -> ask(verb, arguments))
                .hasMessageContainingAll("partition 1 would no longer survive the loss of zone a", "--force");
        assertThat(proposed).isEmpty();
        Map<String, String> forced = new TreeMap<>(arguments);
        forced.put("force", "true");
        ask(verb, forced);
        assertThat(proposed).hasSize(1);
    }

    @Test
    void aChangeThatMakesAPartitionDependOnOneZoneNeedsForce() throws Exception {
        assertNeedsForce(AdminVerb.CLUSTER_MOVE, Map.of("partition", "1", "to", "1,2,4"));
        assertNeedsForce(AdminVerb.CLUSTER_LEAVE, Map.of("node", "3"));
        assertNeedsForce(AdminVerb.CLUSTER_REPLICATION_FACTOR, Map.of("factor", "4"));
    }

    @Test
    void aChangeWithinAZoneDoesNot() throws Exception {
        ask(AdminVerb.CLUSTER_MOVE, Map.of("partition", "1", "to", "4,2,3"));
        ask(AdminVerb.CLUSTER_LEAVE, Map.of("node", "1"));

        assertThat(proposed)
                .containsExactly(new MetadataRecord.Placed(1, List.of(4, 2, 3)), new MetadataRecord.Leaving(1, true));
    }

    @Test
    void growthIsRefusedWhileANeededZoneIsOffline() throws Exception {
        offline = 3;
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_GROW, Map.of("partition-count", "2")))
                .hasMessageContaining("nodes [3] are offline");

        offline = 4;
        ask(AdminVerb.CLUSTER_GROW, Map.of("partition-count", "2"));
        assertThat(proposed).hasSize(1);
    }

    @Test
    void theLeaderZoneMustExistInAFormedCluster() throws Exception {
        ask(AdminVerb.CLUSTER_LEADER_ZONE, Map.of("zone", "b"));
        ask(AdminVerb.CLUSTER_LEADER_ZONE, Map.of("zone", "none"));
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_LEADER_ZONE, Map.of("zone", "B")))
                .hasMessage("no node is in zone B; the zones are [a, b, c]");
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_LEADER_ZONE, Map.of("zone", "")))
                .hasMessageContaining("up to 63 letters");
        level = 0;
        assertThatThrownBy(() -> ask(AdminVerb.CLUSTER_LEADER_ZONE, Map.of("zone", "b")))
                .hasMessageContaining("not joined");

        assertThat(proposed).containsExactly(new MetadataRecord.LeaderZone("b"), new MetadataRecord.LeaderZone(""));
    }

    @Test
    void theSettingRejectsInvalidNames() {
        for (String name : List.of("none", "a b", "a,b", "<i>", "-a", "a\nb", "x".repeat(64))) {
            assertThatThrownBy(() -> NodeConfig.defaults().withAssignment("node.zone=" + name))
                    .hasMessageContainingAll("node.zone", "up to 63 letters");
        }
    }

    @Test
    void onlyTheVotersOfTheMetadataCount() throws Exception {
        assertThat(health().zoneRiskPartitions()).isEmpty();

        metadataVoters = List.of(1, 2, 4);

        assertThat(column(AdminVerb.CLUSTER_STATUS, "zone-risk")).containsExactly("0", "", "", "0");
    }

    @Test
    void aReplicaThatIsOutOfSyncMakesTheOtherZonesCritical() throws Exception {
        offline = 3;

        assertThat(column(AdminVerb.CLUSTER_PARTITIONS, "critical-zones")).containsExactly("a b");
        assertThat(health().availability().zoneRisk()).isEqualTo(2);
    }

    @Test
    void nodesWithoutAZoneShareOneUnlessNoNodeHasOne() throws Exception {
        zones = new Zones(Map.of(1, "a"), "");
        assertThat(column(AdminVerb.CLUSTER_PARTITIONS, "zones")).containsExactly("a none none");
        assertThat(column(AdminVerb.CLUSTER_PARTITIONS, "critical-zones")).containsExactly("none");

        zones = Zones.NONE;
        assertThat(column(AdminVerb.CLUSTER_PARTITIONS, "zones")).containsExactly("");
        assertThat(health().zoneRiskPartitions()).isEmpty();
    }
}
