package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A range of seeds in mixed shapes: {@code -Dtest=LongRunTest -Dseeds=20000 -Dfirst=N}, optionally {@code -Dmix=kafka}. */
class LongRunTest {
    @Test
    @EnabledIfSystemProperty(named = "test", matches = "LongRunTest")
    @EnabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
    void findsNoViolation() {
        long first = Long.getLong("first", 1);

        Seeds runs = Seeds.run(LongStream.range(first, first + Long.getLong("seeds", 0)), Shape::mixed);

        System.out.println("simulation: " + runs.totals());
        assertThat(runs.failedSeeds())
                .withFailMessage("failed seeds: %s%n%s", runs.failedSeeds(), String.join("\n", runs.failures()))
                .isEmpty();
    }

    @Test
    @DisabledIfSystemProperty(
            named = "mix",
            matches = "lasting|zones|gateway|overload|limits",
            disabledReason = "these mixes fix their nodes")
    void clustersAFifthOfTheSeeds() {
        assertThat(LongStream.range(7, 107).mapToObj(Shape::mixed).filter(shape -> shape.nodes() > 1))
                .hasSize(20);
    }

    @Test
    void listsEverySeedThatThrows() {
        Seeds runs = Seeds.run(
                LongStream.rangeClosed(1, 7),
                seed -> {
                    throw new IllegalStateException("on purpose");
                },
                seed -> "seed " + seed);

        assertThat(runs.failedSeeds()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
    }
}
