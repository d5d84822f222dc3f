package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.gateway.GatewayMutant;
import io.corduroy.simulation.script.Mix;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The gateway keeps invariant 17, and the checks notice when it does not. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class OverloadSimulationTest {
    @Test
    void overloadOnlySlowsClients() {
        Seeds runs = Seeds.run(
                LongStream.rangeClosed(1, 12L * SimulationTest.SCALE), seed -> Shape.mixed(seed, Mix.OVERLOAD));

        assertThat(runs.failures()).isEmpty();
        assertThat(List.of(
                        "jobs over ClassicWire",
                        "jobs over AmqpWire",
                        "jobs over StompWire",
                        "drains",
                        "suspensions",
                        "announcements",
                        "workers crashed",
                        "sends behind a rate limit",
                        "moments with scarce memory for output",
                        "moments with scarce memory for tracking"))
                .allMatch(what -> runs.totals().of(what) > 0);
    }

    /** A worker crashes while the release of its unwritten messages has to wait. */
    @Test
    void aRareScheduleChargesNoDelivery() {
        assertThat(Seeds.run(LongStream.of(261), seed -> Shape.mixed(seed, Mix.OVERLOAD))
                        .failures())
                .isEmpty();
    }

    @Test
    void aSeedRepeatsItsRun() {
        assertThat(simulation(3, GatewayMutant.NONE).run().world().eventCount())
                .isEqualTo(simulation(3, GatewayMutant.NONE).run().world().eventCount());
    }

    @Test
    @Tag("full")
    void noticesThatQueuedMessagesCountAsWritten() {
        GatewayMutant mutant = new GatewayMutant() {
            @Override
            public boolean awaitsWrites() {
                return false;
            }
        };

        assertNoticed("was charged a delivery", 25, mutant);
        assertNoticed("is lost", 41, mutant);
    }

    @Test
    @Tag("full")
    void noticesThatDispatchIgnoresTheBudget() {
        assertNoticed("more than its budgets", 43, new GatewayMutant() {
            @Override
            public boolean limitsDispatch() {
                return false;
            }
        });
    }

    private static GatewaySimulation simulation(long seed, GatewayMutant mutant) {
        return new GatewaySimulation(seed, 4, false, mutant, Mix.OVERLOAD);
    }

    private static void assertNoticed(String violation, int firstSeed, GatewayMutant mutant) {
        OptionalInt found = IntStream.of(MutantsTest.seedsFrom(firstSeed, 300))
                .filter(seed -> MutantsTest.violation(simulation(seed, mutant)).contains(violation))
                .findFirst();
        assertThat(found).isPresent();
        if (Boolean.getBoolean("mutants")) {
            System.out.printf("%s: seed %d%n", violation, found.getAsInt());
        }
    }
}
