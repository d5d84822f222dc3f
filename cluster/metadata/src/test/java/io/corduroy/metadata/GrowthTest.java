package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.MetadataRecord.Grown;
import io.corduroy.metadata.MetadataRecord.Listens;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.ReplicationFactor;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static ClusterTwin running(int nodes, int partitions) {
        ClusterTwin cluster = new ClusterTwin(nodes, partitions);
        cluster.run(1_000);
        return cluster;
    }

    private static void setFactor(ClusterTwin cluster, int factor) {
        cluster.tell(new ReplicationFactor(factor));
        cluster.tell(new Rebalancing(true));
        cluster.run(5_000);
    }

    @Test
    void addedPartitionsGoToTheNodesWithTheFewestReplicas() {
        ClusterTwin cluster = running(3, 3);
        cluster.start(4);
        cluster.start(5);
        cluster.run(500);

        cluster.tell(new Grown(new PartitionCounts(3, 3, 6)));
        cluster.run(1_000);

        assertThat(cluster.held()).isEqualTo(Map.of(1, 4, 2, 4, 3, 4, 4, 3, 5, 3));
        assertThat(cluster.loads()).containsOnlyKeys(1, 2, 3, 4, 5);
    }

    @Test
    void anAddedPartitionWaitsForEnoughNodes() {
        ClusterTwin cluster = running(3, 1);
        cluster.kill(3);

        cluster.tell(new Grown(new PartitionCounts(1, 1, 2)));
        cluster.run(1_000);
        assertThat(cluster.image.partitions()).containsOnlyKeys(1);

        cluster.start(3);
        cluster.run(1_000);
        assertThat(cluster.held()).isEqualTo(Map.of(1, 2, 2, 2, 3, 2));
    }

    @Test
    void aHigherFactorIsReachedWhenAnOfflineNodeReturns() {
        ClusterTwin cluster = running(5, 5);
        cluster.kill(5);

        setFactor(cluster, 5);
        assertThat(cluster.image.awaitingReplicationFactor()).isNotEmpty();

        cluster.start(5);
        cluster.run(5_000);
        assertThat(cluster.held().values()).hasSize(5).containsOnly(5);
        assertThat(cluster.image.rebalancing()).isFalse();
    }

    @Test
    void aLowerFactorRemovesOfflineReplicasFirst() {
        ClusterTwin cluster = running(3, 3);
        cluster.kill(2);

        setFactor(cluster, 2);

        assertThat(cluster.held()).isEqualTo(Map.of(1, 3, 3, 3));
    }

    @Test
    void aLowerFactorChoosesAgainIfAKeptReplicaGoesOffline() {
        ClusterTwin cluster = running(3, 1);
        cluster.tell(new ReplicationFactor(2));
        cluster.tell(new Rebalancing(true));
        cluster.tell(new MetadataRecord.Placed(1, List.of(1, 3)));
        cluster.kill(3);

        cluster.run(5_000);

        assertThat(cluster.held()).isEqualTo(Map.of(1, 1, 2, 1));
    }

    @Test
    void countsNeverDecreaseAndCheckpointsKeepTheSettings() {
        ClusterImage image = running(3, 3)
                .image
                .with(
                        List.of(
                                new Grown(new PartitionCounts(3, 3, 8)),
                                new Grown(new PartitionCounts(3, 5, 5)),
                                new Grown(new PartitionCounts(3, 3, 4)),
                                new ReplicationFactor(2),
                                new Listens(1, Map.of("kafka", "a:1"))),
                        9);

        assertThat(image.counts()).contains(new PartitionCounts(3, 5, 8));
        assertThat(ClusterImage.EMPTY.with(image.records(), 9)).isEqualTo(image);
    }

    @Test
    void recordsKeepTheirFormat() {
        Map.<String, MetadataRecord>of(
                        "16000000070000000100016b0003613a31",
                        new Listens(7, Map.of("k", "a:1")),
                        "17000000030000000400000006",
                        new Grown(new PartitionCounts(3, 4, 6)),
                        "1800000005",
                        new ReplicationFactor(5))
                .forEach((hex, record) -> {
                    ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
                    assertThat(record.encode()).isEqualTo(golden);
                    assertThat(MetadataRecord.decode(golden)).isEqualTo(record);
                });
    }

    @Test
    void listenerAddressesAreRecorded() {
        Map<String, String> addresses = Map.of("kafka", "a:9092");
        Controller controller = new Controller(0);
        controller.onView(List.of(1));
        controller.onReport(
                Report.decode(new Report(
                                1,
                                1,
                                false,
                                "a:1",
                                "a:2",
                                List.of(),
                                ClusterTwin.release(8),
                                addresses,
                                "",
                                DiskCondition.HEALTHY,
                                true)
                        .encode()),
                0);

        assertThat(controller.decide(ClusterImage.EMPTY.with(List.of(new MetadataRecord.Upgraded(8)), 1), 0))
                .contains(new Listens(1, addresses));
    }
}
