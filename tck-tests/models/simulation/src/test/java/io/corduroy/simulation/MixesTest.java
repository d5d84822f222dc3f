package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.script.Mix;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first seeds of every mix. {@link LongRunTest} runs any other range. */
@Tag("full")
class MixesTest {
    @ParameterizedTest
    @EnumSource
    void findsNoViolation(Mix mix) {
        Seeds runs = Seeds.run(
                LongStream.rangeClosed(1, seedCount(mix) * SimulationTest.SCALE), seed -> Shape.mixed(seed, mix));

        assertThat(runs.failures()).isEmpty();
    }

    private static long seedCount(Mix mix) {
        return switch (mix) {
            case ORDINARY, GATEWAY, OVERLOAD, LIMITS -> 200;
            case RULES, BOOKINGS -> 100;
            case CONSUMERS, LASTING -> 50;
            case SELECTORS -> 30;
            case ZONES, KAFKA, MIRROR -> 10; // each also has a long test of its own
        };
    }
}
