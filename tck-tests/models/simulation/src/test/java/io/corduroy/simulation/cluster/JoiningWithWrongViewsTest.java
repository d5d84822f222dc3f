package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.World;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new node needs to name only one running node, also while the membership views never list it. */
class JoiningWithWrongViewsTest {
    private static final long STEP_US = 3_000_000;

    private static LogConfig small(LogConfig log) {
        return log.withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(64 << 10, 64 << 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNodeJoinsWhicheverNodeItNames(int named) {
        World world = new World(1, false);
        SimulatedCluster cluster = new SimulatedCluster(
                world,
                new SimulatedNetwork(world, 20, false),
                new NodeSettings(
                        1,
                        BrokerConfig.builder().maxMessageBytes(4 << 10).build(),
                        small(LogConfig.durable()),
                        small(LogConfig.transientLog()),
                        5,
                        50),
                new Ledger(world, new Totals()),
                3,
                50,
                ClusterMutant.NONE);
        cluster.start();
        world.run(STEP_US);
        cluster.views.stayWrong(false);

        Machine added = cluster.install(List.of(named));
        world.run(2 * STEP_US);

        assertThat(List.of(1, 2, 3))
                .allSatisfy(node -> assertThat(cluster.views.viewOf(node)).doesNotContain(added.number));
        assertThat(cluster.metadata().isPresent(added.number))
                .as(cluster.describe())
                .isTrue();
        assertThat(world.violations()).isEmpty();
    }
}
