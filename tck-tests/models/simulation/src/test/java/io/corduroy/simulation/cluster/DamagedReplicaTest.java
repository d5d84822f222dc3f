package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Damage that only a particular order of events exposes. */
class DamagedReplicaTest {
    private final World world = new World(1, false);

    private void runSeconds(long seconds) {
        world.run(world.nowUs() + seconds * 1_000_000);
    }

    private static LogConfig small(LogConfig log) {
        return log.withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(64 << 10, 64 << 10);
    }

    private SimulatedCluster startCluster() {
        NodeSettings settings = new NodeSettings(
                1,
                BrokerConfig.builder().maxMessageBytes(4 << 10).build(),
                small(LogConfig.durable()),
                small(LogConfig.transientLog()),
                5,
                50);
        SimulatedCluster cluster = new SimulatedCluster(
                world,
                new SimulatedNetwork(world, 20, false),
                settings,
                new Ledger(world, new Totals()),
                3,
                50,
                ClusterMutant.NONE);
        cluster.start();
        runSeconds(3);
        return cluster;
    }

    /** No leader contacts a removed node, so one that cannot open its metadata has to announce itself. */
    @Test
    void aRemovedNodeJoinsAsANewNodeAndIsRepaired() {
        SimulatedCluster cluster = startCluster();
        Machine replacement = cluster.install(List.of(2, 3));
        Machine damaged = cluster.machines().get(0);
        damaged.switchOff();
        damaged.disk().flipBit("/partition-0/promise", 72);
        runSeconds(10);
        Objects.requireNonNull(replacement.process()).administer(AdminVerb.CLUSTER_LEAVE, Map.of("node", "1"));
        runSeconds(10);
        assertThat(cluster.metadata().left()).containsKey(1);

        damaged.switchOn();
        runSeconds(60);

        assertThat(cluster.metadata().nodes()).containsKey(1);
        assertThat(new BitRot(damaged, 0).isRepaired()).isTrue();
        assertThat(cluster.isInAgreement()).as(cluster.describe()).isTrue();
        assertThat(world.violations()).isEmpty();
    }

    @Test
    void aNewLeaderThatCannotReadItsUncommittedBatchStepsDown() {
        SimulatedCluster cluster = startCluster();
        List<Machine> others = new ArrayList<>(cluster.machines());
        ClusterHealth health =
                Objects.requireNonNull(others.get(0).process()).health().orElseThrow();
        Machine leader = others.remove(health.partitions().get(0).leader().orElseThrow() - 1);
        String segment = leader.disk().files().stream()
                .filter(path -> path.matches("/partition-0/0{20}-.*\\.log"))
                .findFirst()
                .orElseThrow();
        byte[] committed = leader.disk().bytes(segment);
        others.forEach(Machine::switchOff);
        Objects.requireNonNull(leader.process()).administer(AdminVerb.CLUSTER_DRAIN, Map.of("node", "2"));
        runSeconds(1);
        leader.switchOff();
        leader.switchOn();
        runSeconds(1);
        int uncommitted = Arrays.mismatch(committed, leader.disk().bytes(segment));
        leader.disk().flipBit(segment, 8L * uncommitted);

        others.get(0).switchOn(); // only the longer log can win this election
        runSeconds(10);
        others.get(1).switchOn();
        runSeconds(60);

        assertThat(new BitRot(leader, 0).isRepaired()).isTrue();
        assertThat(cluster.isInAgreement()).as(cluster.describe()).isTrue();
        assertThat(world.violations()).isEmpty();
    }
}
