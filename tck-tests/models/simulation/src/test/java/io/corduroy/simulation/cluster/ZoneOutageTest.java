package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Six nodes in three zones, without other faults and without a rebalance that could hide a bad placement. */
@Tag("slow")
class ZoneOutageTest {
    private final World world = new World(1, false);
    private final SimulatedCluster cluster = new SimulatedCluster(
            world,
            new SimulatedNetwork(world, 20, false),
            new NodeSettings(
                    3,
                    BrokerConfig.builder().maxMessageBytes(4 << 10).build(),
                    small(LogConfig.durable()),
                    small(LogConfig.transientLog()),
                    5,
                    50),
            new Ledger(world, new Totals()),
            6,
            50,
            ClusterMutant.NONE);
    private final ZoneFaults zones = new ZoneFaults(world, cluster);

    private static LogConfig small(LogConfig log) {
        return log.withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(64 << 10, 64 << 10);
    }

    private void runSeconds(long seconds) {
        world.run(world.nowUs() + seconds * 1_000_000);
    }

    @Test
    void anyZoneCanBeCutOffAfterCreationAndAfterGrowth() {
        cluster.start();
        runSeconds(3);
        zones.cutOffEach();

        Machine added = cluster.install(List.of(1));
        runSeconds(3);
        Objects.requireNonNull(added.process()).administer(AdminVerb.CLUSTER_GROW, Map.of("partition-count", "5"));
        runSeconds(3);
        zones.cutOffEach();

        assertThat(world.violations()).isEmpty();
        assertThat(cluster.metadata().partitions().values())
                .hasSize(5)
                .anyMatch(each -> each.replicas().contains(added.number));
    }

    @Test
    void theFirstAssignmentWaitsForTheZoneOfALateNode() {
        cluster.machines().subList(0, 5).forEach(Machine::start);
        runSeconds(3);
        assertThat(cluster.metadata().partitions()).isEmpty();

        cluster.machines().get(5).start();
        runSeconds(3);

        assertThat(cluster.isInAgreement()).as(cluster.describe()).isTrue();
        assertThat(cluster.metadata().partitions().values())
                .allSatisfy(each -> assertThat(each.founders())
                        .extracting(cluster.zoneOf::apply)
                        .containsExactlyInAnyOrder("a", "b", "c"));
    }

    @Test
    void theCheckNoticesNodesThatClaimTheWrongZones() {
        cluster.zoneOf = node -> "wrong-" + node;
        cluster.start();
        runSeconds(3);

        zones.cutOffEach();

        assertThat(world.violations()).singleElement().asString().contains("has no leader without zone");
    }
}
