package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.script.Mix;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class BookingWorkloadTest {

    @Test
    void transactionsAreWholeDespiteSharedDuplicateIdsAndLostReplies() {
        Seeds runs = Seeds.run(
                LongStream.rangeClosed(1, 30L * SimulationTest.SCALE), seed -> Shape.mixed(seed, Mix.BOOKINGS));

        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("bookings CONFIRMED")).isPositive();
        assertThat(runs.totals().of("bookings that overlapped another")).isPositive();
        assertThat(runs.totals().of("bookings with a lost reply VOID")).isPositive();
    }
}
