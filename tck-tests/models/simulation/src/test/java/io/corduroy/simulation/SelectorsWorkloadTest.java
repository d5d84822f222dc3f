package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.script.Mix;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Messages that are copied for a topic's many selectors reach the right subscriptions, once and in order. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class SelectorsWorkloadTest {

    @Test
    void copiedMessagesSurviveFaults() {
        Seeds runs = Seeds.run(
                LongStream.rangeClosed(1, 5L * SimulationTest.SCALE), seed -> Shape.mixed(seed, Mix.SELECTORS));

        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("commits with copies")).isPositive();
        assertThat(runs.totals().of("branches with copies")).isPositive();
        assertThat(runs.totals().of("due messages with copies")).isPositive();
    }
}
