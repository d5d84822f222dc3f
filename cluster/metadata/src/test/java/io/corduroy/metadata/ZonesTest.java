package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.MetadataRecord.LeaderZone;
import io.corduroy.metadata.MetadataRecord.NodeZone;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ZonesTest {
    private final ClusterTwin cluster = new ClusterTwin(6, 6);

    private void startInZones() {
        for (int node = 1; node <= 6; node++) {
            cluster.zones.put(node, "aabbcc".substring(node - 1, node));
        }
        cluster.run(1_000);
    }

    static ByteBuffer golden(String name) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/golden", name + ".hex"));
        return ByteBuffer.wrap(HexFormat.of().parseHex(text.replaceAll("#.*|\\s", "")));
    }

    @Test
    void recordsAndReportsKeepTheirFormat() throws IOException {
        Report report = new Report(
                7, 9, false, "", "", List.of(), ClusterTwin.release(3), Map.of(), "eu-1", DiskCondition.HEALTHY, true);

        assertThat(new NodeZone(7, "eu-1").encode()).isEqualTo(golden("NodeZone"));
        assertThat(MetadataRecord.decode(golden("NodeZone"))).isEqualTo(new NodeZone(7, "eu-1"));
        assertThat(new LeaderZone("eu-1").encode()).isEqualTo(golden("LeaderZone"));
        assertThat(MetadataRecord.decode(golden("LeaderZone"))).isEqualTo(new LeaderZone("eu-1"));
        assertThat(report.encode()).isEqualTo(golden("Report-zone"));
        assertThat(Report.decode(golden("Report-zone"))).isEqualTo(report);
    }

    @Test
    void theImageFollowsChangedZonesAndACheckpointKeepsThem() {
        startInZones();

        cluster.zones.put(1, "d");
        cluster.zones.remove(2);
        cluster.kill(3);
        cluster.tell(new LeaderZone("b"));
        cluster.tell(new MetadataRecord.Leaving(6, true));
        cluster.run(5_000);

        assertThat(cluster.image.zones()).isEqualTo(new Zones(Map.of(1, "d", 3, "b", 4, "b", 5, "c"), "b"));
        assertThat(ClusterImage.EMPTY.with(cluster.image.records(), 1).zones()).isEqualTo(cluster.image.zones());
    }

    @Test
    void leadersLeaveTheLeaderZoneOnlyWhileItIsDown() {
        startInZones();
        cluster.tell(new LeaderZone("b"));
        cluster.tell(new MetadataRecord.Rebalancing(true));
        cluster.run(12_000);
        assertThat(cluster.loads()).isEqualTo(Map.of(3, 3, 4, 3));

        List.of(3, 4).forEach(cluster::kill);
        cluster.run(2_000);
        assertThat(cluster.loads().keySet()).isSubsetOf(1, 2, 5, 6);

        List.of(3, 4).forEach(cluster::start);
        cluster.run(12_000);
        assertThat(cluster.loads()).isEqualTo(Map.of(3, 3, 4, 3));
    }

    @Test
    void aFailoverPrefersAnotherReplicaInTheLeaderZone() {
        startInZones();
        cluster.tell(new LeaderZone("a"));
        cluster.tell(new MetadataRecord.Placed(1, List.of(1, 3, 2)));

        cluster.kill(1);
        cluster.run(2_000);

        assertThat(ClusterTwin.partition(cluster.image, 1).leader()).isEqualTo(2);
    }
}
