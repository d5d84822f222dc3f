package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the leader changes of three nodes while their processes pause. {@code -Dsteady.seconds} sets the duration. */
@Tag("slow")
class SteadyLeadersTest {
    private static final long SECOND_US = 1_000_000;
    private static final int PARTITIONS = 3;
    private static final long STANDSTILL_US = 2_500_000;

    /** Of the shipped JGroups stack. */
    private static final long DETECTION_US = 3_400_000;

    private final World world = new World(Long.getLong("steady.seed", 1), false);
    private final Chance chance = world.chance("pauses");
    private final SimulatedCluster cluster = new SimulatedCluster(
            world,
            new SimulatedNetwork(world, 20, false),
            new NodeSettings(
                    PARTITIONS,
                    BrokerConfig.builder().maxMessageBytes(4 << 10).build(),
                    small(LogConfig.durable()),
                    small(LogConfig.transientLog()),
                    5,
                    50),
            new Ledger(world, new Totals()),
            3,
            50,
            ClusterMutant.NONE);

    private static LogConfig small(LogConfig log) {
        return log.withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(64 << 10, 64 << 10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatKeepsPausingLosesItsLeadershipsForGood(boolean isController) {
        form();
        Machine victim = cluster.machines().get((controller() - (isController ? 1 : 0)) % 3);

        every(6_500_000, () -> victim.sleep(2_500_000));

        assertThat(Arrays.stream(countLeaderChanges()).max().orElseThrow()).isBetween(1, 3);
    }

    /** The nodes take turns on a processor, and now and then the whole host stands still for longer than two leases. */
    @Test
    void saturatedProcessorsMoveNoLeader() {
        form();

        cluster.views.detectSilenceAfter(DETECTION_US + STANDSTILL_US); // JGroups counts its checks, not the time
        cluster.machines().forEach(this::starve);

        assertThat(countLeaderChanges()).containsOnly(0);
    }

    private void starve(Machine machine) {
        long periodUs = 20 * SECOND_US;
        long intoPeriodUs = world.nowUs() % periodUs;

        long pauseUs = intoPeriodUs < STANDSTILL_US
                ? STANDSTILL_US - intoPeriodUs + chance.between(0L, 50_000L)
                : chance.between(1_000L, 200_000L);
        machine.sleep(pauseUs);
        world.after(pauseUs + chance.between(1_000L, 150_000L), () -> starve(machine));
    }

    private void form() {
        cluster.calmDown();
        cluster.views.detectSilenceAfter(DETECTION_US);
        cluster.start();
        world.run(15 * SECOND_US);
        assertThat(cluster.metadata().partitions().values())
                .hasSize(PARTITIONS)
                .allMatch(each -> each.leader() == each.replicas().get(0));
    }

    private void every(long periodUs, Runnable action) {
        action.run();
        world.after(periodUs, () -> every(periodUs, action));
    }

    /** By partition, starting with the metadata partition. */
    private int[] countLeaderChanges() {
        int[] changes = new int[PARTITIONS + 1];
        long[] before = leaderships();
        for (long endUs = world.nowUs() + Long.getLong("steady.seconds", 45) * SECOND_US; world.nowUs() < endUs; ) {
            world.run(world.nowUs() + SECOND_US / 4);
            long[] now = leaderships();
            for (int partition = 0; partition <= PARTITIONS; partition++) {
                if (now[partition] > 0 && now[partition] != before[partition]) {
                    changes[partition]++;
                    before[partition] = now[partition];
                }
            }
        }
        assertThat(world.violations()).isEmpty();
        return changes;
    }

    private long[] leaderships() {
        return IntStream.rangeClosed(0, PARTITIONS)
                .mapToLong(partition -> partition == 0 ? controller() : cluster.life(partition))
                .toArray();
    }

    /** The leader of partition 0 according to two nodes; 0 if they do not agree. */
    private int controller() {
        int[] seen = cluster.machines().stream()
                .map(machine -> Objects.requireNonNull(machine.process()).health())
                .mapToInt(health -> health.map(ClusterHealth::partitions)
                        .map(partitions -> partitions.get(0).leader().orElse(0))
                        .orElse(0))
                .sorted()
                .toArray();
        return seen[0] == seen[1] || seen[1] == seen[2] ? seen[1] : 0;
    }
}
