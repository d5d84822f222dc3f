package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.script.Mix;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs of a cluster whose nodes die, stop, are cut off and are taken for dead. With the system property {@code nodes} the others, {@code seeds}, {@code seed}, {@code partitions} and
 * {@code trace}, are for this and not for {@link SimulationTest}; {@code first} is the first of the seeds.
 */
@Tag("slow")
class ClusterSimulationTest {

    private static final int NODES = 3;
    private static final long SEEDS = 300;

    private static ClusterSimulation cluster(long seed, int nodes, int partitions, boolean keepsTrace) {
        return new ClusterSimulation(seed, nodes, partitions, keepsTrace, ClusterMutant.NONE);
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void keepsItsInvariantsAcrossLeaders() {
        int asked = Integer.getInteger("nodes", 0);
        int nodes = asked == 0 ? NODES : asked;
        int partitions = asked == 0 ? 1 : Integer.getInteger("partitions", 1);
        long seeds = asked == 0 ? Long.getLong("cluster.seeds", SEEDS) : Long.getLong("seeds", SEEDS);

        long first = Long.getLong("first", 1);

        Seeds runs = Seeds.run(first, first + seeds - 1, new Shape(nodes, partitions));

        System.out.println("simulation of " + nodes + " nodes: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
        if (seeds >= SEEDS) {
            assertMeaningful(runs.totals(), seeds);
        }
    }

    private static void assertMeaningful(Totals totals, long seeds) {
        assertThat(totals.of("reigns")).as("reigns in " + totals).isGreaterThan(2 * seeds);
        assertThat(totals.of("committed batches")).isGreaterThan(100 * seeds);
        assertThat(totals.of("messages owed")).isGreaterThan(10 * seeds);
        for (String what : List.of(
                "kills",
                "power cuts",
                "crashes during recovery",
                "stopped processes",
                "runs whose hung node resumes under load",
                "nodes that resumed after more than a minute",
                "cuts between nodes",
                "frames lost between nodes",
                "slow disks",
                "stalled flushes",
                "commits ahead of the leader's disk",
                "full disks",
                "failed forces",
                "lost disks",
                "flipped bits",
                "offers of whole logs",
                "drained nodes",
                "strange nominations",
                "nodes that came",
                "queues on added partitions",
                "runs with added partitions",
                "runs with another replication factor",
                "nodes that left",
                "votes that came or went",
                "commands done",
                "redeliveries",
                "metrics samples",
                "states compared")) {
            assertThat(totals.of(what)).as(what + " in " + totals).isPositive();
        }
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void keepsThemOverThreePartitionsToo() {
        Seeds runs = Seeds.run(1, 15L * SimulationTest.SCALE, new Shape(NODES, 3));

        System.out.println("simulation of 3 nodes and 3 partitions: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("round trips with pages")).isPositive();
        assertThat(runs.totals().of("offline subscriptions")).isPositive();
        assertThat(runs.totals().of("parts to prepare")).isGreaterThan(50L * SimulationTest.SCALE);
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void aFollowerCatchesUpAfterTheLeaderHasForgottenItsLastEpoch() {
        assertThat(cluster(10_852, NODES, 2, false).run().world().violations()).isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void aNodeWithANewDiskDoesNotCreateAPartitionAgainWhileItReplaysTheMetadata() {
        Run run = new Shape(NODES, 2, Mix.KAFKA).prepare(9_202_835, false).run();

        assertThat(run.world().violations()).isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void aNewLeaderOfALogPartitionThatCannotReadItsUncommittedBatchStepsDown() {
        assertThat(cluster(18_005_885, NODES, 4, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void aNominationBeforeTheClusterHasALevelStartsNoPartition() {
        assertThat(cluster(18_842_435, NODES, 1, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void aRollbackKeepsItsOrderAcrossAFailoverAfterAnotherBranchHasSettledALaterMessage() {
        assertThat(cluster(18_406_750, NODES, 2, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void unsubscribingAsksAPartitionThatWasAddedDuringAnOutage() {
        assertThat(cluster(18_607_360, NODES, 3, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void aRunWhoseOnlySenderIsFrozenGoesOn() {
        assertThat(new Shape(3, 1).prepare(7_100_155, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    void theSameSeedGoesTheSameWay() {
        for (long seed = 1; seed <= 3L * SimulationTest.SCALE; seed++) {
            Run once = cluster(seed, NODES, 1, false).run();
            Run again = cluster(seed, NODES, 1, true).run();

            assertThat(again.world().trace().hash())
                    .as("seed " + seed)
                    .isEqualTo(once.world().trace().hash());
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
    @EnabledIfSystemProperty(named = "nodes", matches = SimulationTest.ANY_NUMBER)
    void replaysOneSeed() {
        long seed = Long.getLong("seed", 0);
        int nodes = Integer.getInteger("nodes", NODES);
        int partitions = Integer.getInteger("partitions", 1);

        Run run = Seeds.replay(new Shape(nodes, partitions).prepare(seed, true));

        assertThat(run.world().violations())
                .as(new Shape(nodes, partitions).replay(seed))
                .isEmpty();
    }
}
