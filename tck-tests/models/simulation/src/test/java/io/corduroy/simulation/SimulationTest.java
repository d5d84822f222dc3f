package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.history.Totals;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs of one node through crashes, power cuts and broken links. System properties: {@code seeds} how many, {@code seed}
 * one of them with its trace, {@code partitions} how many partitions, {@code trace} how many of its last events are printed.
 */
@DisabledIfSystemProperty(named = "nodes", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class SimulationTest {

    static final String ANY_NUMBER = "[0-9]+";
    static final int SCALE = Integer.getInteger("test.scale", 1);

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void keepsItsInvariantsUnderFaults() {
        long first = Long.getLong("first", 1);
        Seeds runs =
                Seeds.run(first, first + Long.getLong("seeds", 50L * SCALE) - 1, Integer.getInteger("partitions", 1));

        System.out.println("simulation: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
    }

    @Test
    @Tag("full")
    @DisabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void runsMeanSomething() {
        Seeds runs = Seeds.run(1, 300, 1);
        Totals totals = runs.totals();

        assertThat(runs.failures()).isEmpty();
        for (String what : List.of(
                "kills",
                "power cuts",
                "crashes during recovery",
                "applications killed",
                "reconnections",
                "connections stopped",
                "revocations",
                "rewinds",
                "forks",
                "traces",
                "redeliveries",
                "releases",
                "unseen at close",
                "drains",
                "reads",
                "checkpoints",
                "turns that read pages",
                "states compared with a paged schedule",
                "sends refused at a memory limit",
                "sends stored beyond a limit",
                "states compared",
                "messages owed to retention",
                "deliveries judged for order",
                "deliveries to exclusive consumers",
                "deliveries to wildcard subscriptions",
                "dead letters",
                "dead releases",
                "bodies in pieces",
                "bodies given up half way",
                "bodies lost half way",
                "looks over a whole queue",
                "messages browsed",
                "offsets seen again",
                "messages owed to readers",
                "seeks judged",
                "rollbacks of readers",
                "sends failed with DESTINATION_UNKNOWN",
                "full disks",
                "failed forces",
                "failed partitions",
                "turns on the reserve",
                "sends failed with RESOURCE_EXHAUSTED",
                "sends CONFIRMED",
                "sends UNKNOWN",
                "transactions CONFIRMED",
                "transactions VOID",
                "transactions UNKNOWN",
                "acknowledgments CONFIRMED",
                "branches undone",
                "branches not prepared",
                "branches refused in one phase",
                "branches with work of several sessions",
                "branches recovered COMMITTED",
                "branches recovered ROLLED_BACK",
                "branches HEURISTICALLY_ROLLED_BACK",
                "commits asked for again",
                "transaction managers killed between two steps")) {
            assertThat(totals.of(what)).as(what + " in " + totals).isPositive();
        }
        assertThat(totals.of("messages owed")).isGreaterThan(5_000);
        assertThat(totals.of("branches committed in two phases")).isGreaterThan(500);
        assertThat(totals.of("branches committed in one phase")).isGreaterThan(500);
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void keepsThemOverThreePartitionsToo() {

        Seeds runs = Seeds.run(1, 60L * SCALE, 3);

        System.out.println("simulation of three partitions: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
        for (String what : List.of(
                "round trips with pages",
                "offline subscriptions",
                "subscribers that came or went",
                "subscriptions deleted")) {
            assertThat(runs.totals().of(what)).as(what).isPositive();
        }
        assertThat(runs.totals().of("online subscriptions")).isGreaterThan(500L * SCALE);
        assertThat(runs.totals().of("parts to prepare")).isGreaterThan(150L * SCALE);
        assertThat(runs.totals().of("messages between partitions")).isGreaterThan(150L * SCALE);
        assertThat(runs.totals().of("branches over several partitions")).isGreaterThan(50L * SCALE);
        assertThat(runs.totals().of("sends to spread queues")).isGreaterThan(2_500L * SCALE);
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void aRollbackBeforeACrashKeepsItsOrderBesideAnIdleCompetitor() {
        assertThat(new Shape(1, 4).prepare(18_107_359, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void aSecondCopyIsNotShownOnceTheFirstIsSettled() {
        assertThat(new Shape(1, 1).prepare(1_500_626, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void retentionCatchesUpWithSmallRecordsOnASlowDisk() {
        assertThat(new Shape(1, 2).prepare(7_100_062, false).run().world().violations())
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void theSameSeedGoesTheSameWay() {
        for (long seed = 1; seed <= 5L * SCALE; seed++) {
            Simulation once = new Simulation(seed, false).run();
            Simulation again = new Simulation(seed, true).run();

            assertThat(again.world().trace().hash())
                    .as("seed " + seed)
                    .isEqualTo(once.world().trace().hash());
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "seed", matches = ANY_NUMBER)
    void replaysOneSeed() {
        long seed = Long.getLong("seed", 0);
        int partitions = Integer.getInteger("partitions", 1);
        Run run = Seeds.replay(new Shape(1, partitions).prepare(seed, true));

        assertThat(run.world().violations())
                .as(new Shape(1, partitions).replay(seed))
                .isEmpty();
    }
}
