package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.script.Mix;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Idle deletion rejects and loses no send, and the workload notices a node that does. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class RulesWorkloadTest {

    @Test
    void queuesAreDeletedAndCreatedAgainWithoutLoss() {
        long seeds = 10L * SimulationTest.SCALE;

        Seeds runs = Seeds.run(LongStream.rangeClosed(1, seeds), seed -> Shape.mixed(seed, Mix.RULES));

        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("first deliveries from new queues"))
                .isGreaterThan(4 * seeds); // a run has two names
        assertThat(runs.totals().of("deliveries from bindings with selectors")).isPositive();
    }

    @Test
    void noticesIdsThatClientsKeep() {
        assertThat(firstViolation(WorkloadMutants::letsClientsKeepIdleIds)).contains("deleted under a client");
    }

    @Test
    @Tag("full")
    void noticesASendThatRacesWithTheDeletion() {
        assertThat(firstViolation(WorkloadMutants::overlooksQueuedSends)).contains("deleted under a client");
    }

    private static String firstViolation(Supplier<Mutant> mutant) {
        return LongStream.rangeClosed(1, 200)
                .mapToObj(seed -> MutantsTest.violation(new Simulation(seed, 1, false, mutant.get(), Mix.RULES)))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
    }
}
