package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.metadata.ActualReplicas;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterSettings;
import io.corduroy.metadata.NodeReleases;
import io.corduroy.metadata.Zones;
import io.corduroy.replication.FollowerProgress;
import io.corduroy.server.cluster.ClusterHealth.PartitionHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaState;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HealthTrackerTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final ClusterImage IMAGE = ledByNode1();

    private final HealthTracker tracker = new HealthTracker();

    private static ClusterImage ledByNode1() {
        ClusterImage.Node node = new ClusterImage.Node(1, 1, "", "", true, false, false);
        ClusterImage.Partition partition =
                new ClusterImage.Partition(1, List.of(1, 2), List.of(1, 2), ActualReplicas.UNKNOWN, 5, 1, 5, 1, 77);
        return new ClusterImage(
                1,
                1,
                new TreeMap<>(Map.of(1, node)),
                new TreeMap<>(),
                new TreeMap<>(Map.of(1, partition)),
                false,
                NodeReleases.UNKNOWN,
                ClusterSettings.NONE,
                Zones.NONE);
    }

    private static ReplicaStatus leading(long matchPosition, long lagBytes, boolean reachable) {
        return new ReplicaStatus(
                1, ReplicaState.IN_SYNC, 5, List.of(new FollowerProgress(2, matchPosition, lagBytes, reachable, true)));
    }

    private PartitionHealth after(int node, ReplicaStatus status, int second) {
        tracker.onStatus(node, status, second * SECOND_NS);
        return tracker.health(1, IMAGE, second * SECOND_NS);
    }

    @Test
    void aLeaderInTheMetadataThatHasStoppedOrIsSilentLeavesThePartitionOffline() {
        assertThat(after(1, leading(9, 0, true), 0).isOffline()).isFalse();
        assertThat(tracker.health(1, IMAGE, 3 * SECOND_NS).isOffline()).isTrue();
        assertThat(after(1, new ReplicaStatus(1, ReplicaState.STOPPED, 0, List.of()), 4)
                        .isOffline())
                .isTrue();
    }

    @Test
    void aFollowerThatDoesNotRespondIsShownWithItsLag() {
        PartitionHealth health = after(1, leading(9, 30 << 20, false), 0);

        assertThat(health.isUnderReplicated()).isTrue();
        assertThat(health.replicaOn(2))
                .contains(new ReplicaHealth(2, ReplicaState.UNREACHABLE, OptionalLong.of(30 << 20)));
    }

    @Test
    void aSmallLagCountsOnlyWhenTheFollowerMakesNoProgress() {
        assertThat(after(1, leading(9, 100, true), 0).isUnderReplicated()).isFalse();
        assertThat(after(1, leading(10, 100, true), 4).isUnderReplicated()).isFalse();
        assertThat(after(1, leading(10, 100, true), 8).isUnderReplicated()).isTrue();
    }

    @Test
    void aDamagedFollowerIsOutOfSyncThoughItKeepsUp() {
        assertThat(after(1, leading(9, 0, true), 0).isUnderReplicated()).isFalse();
        assertThat(after(2, new ReplicaStatus(1, ReplicaState.DAMAGED, 0, List.of()), 0)
                        .isUnderReplicated())
                .isTrue();
    }

    @Test
    void theNoteKeepsItsFormat() {
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of()
                .parseHex("00000001" + "0000000100000000000000000500000001"
                        + "000000020000000000000009000000000000000703"));

        assertThat(ReplicaStatus.encode(List.of(leading(9, 7, true)))).isEqualTo(golden);
        assertThat(ReplicaStatus.decode(golden)).containsExactly(leading(9, 7, true));
        assertThatThrownBy(() -> ReplicaStatus.decode(golden.limit(30))).isInstanceOf(IllegalArgumentException.class);
    }
}
