package io.corduroy.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.Node;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.server.cluster.ClusterHealth.PartitionHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaState;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class NodeHttpTest {
    @Test
    void anAddressWithoutTheModuleNamesTheArtifact() {
        assertThatThrownBy(() -> Node.start(NodeConfig.defaults().withAssignment("http.address=127.0.0.1:0")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("io.corduroy:corduroy-http");
    }

    @Test
    void aNodeIsReadyOnceItHasCaughtUpAndWhileThereAreLeaders() {
        ReadinessCheck readiness = new ReadinessCheck(1);

        assertThat(readiness.problem(health(OptionalInt.of(2), ReplicaState.LAGGING)))
                .contains("catching up on partitions [0, 1]");
        assertThat(readiness.problem(health(OptionalInt.of(2), ReplicaState.IN_SYNC)))
                .isEmpty();
        assertThat(readiness.problem(health(OptionalInt.of(2), ReplicaState.LAGGING)))
                .isEmpty();
        assertThat(readiness.problem(health(OptionalInt.empty(), ReplicaState.LAGGING)))
                .isPresent();
    }

    private static ClusterHealth health(OptionalInt leader, ReplicaState own) {
        List<ReplicaHealth> replicas = List.of(new ReplicaHealth(1, own, OptionalLong.empty()));
        return new ClusterHealth(
                List.of(new PartitionHealth(0, leader, replicas), new PartitionHealth(1, leader, replicas)), Map.of());
    }
}
