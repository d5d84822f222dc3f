package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The seeds reach both sides of the thresholds in {@link Sizes}. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class SizesTest {
    /** Only about one burst in 50 lets a receive window grow to the default prefetch. */
    private static final long FULL_WINDOW_SEED = 871;

    /** Few transactions beyond a chunk, or beyond the send window, are complete before the faults end. */
    private static final long[] LARGE_TRANSACTION_SEEDS = {10_040, 11_295};

    @Test
    void drawsBothSidesOfAThreshold() {
        Chance chance = new World(1, false).chance("sizes");

        assertThat(IntStream.range(0, 100).map(any -> Sizes.around(256, chance)).boxed())
                .contains(255, 256, 257)
                .allMatch(size -> size >= 255 && size <= 320);
    }

    @Test
    void burstsExceedTheSmallThresholds() {
        Totals totals = totalsOf(Sizes.PREFETCH, 15 * SimulationTest.SCALE, FULL_WINDOW_SEED);

        assertThat(totals.of("backlogs above 256")).isPositive();
        assertThat(totals.of("transactions CONFIRMED with sends above 256")).isPositive();
        assertThat(totals.of("transactions CONFIRMED with sends above 32")).isPositive();
        assertThat(totals.of("receive windows of the default prefetch")).isPositive();
        assertThat(totals.of("whole bodies at the large-message size")).isPositive();
    }

    @Test
    @Tag("full")
    void burstsExceedTheLargeThresholds() {
        Totals totals = totalsOf(Sizes.SEND_WINDOW, 30, LARGE_TRANSACTION_SEEDS);

        for (int threshold : List.of(Sizes.CHUNK, Sizes.SEND_WINDOW)) {
            assertThat(totals.of("backlogs above " + threshold)).isPositive();
            assertThat(totals.of("transactions CONFIRMED with sends above " + threshold))
                    .isPositive();
        }
    }

    private static Totals totalsOf(int threshold, int count, long... further) {
        LongStream seeds = LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> Sizes.thresholdOf(seed) == threshold)
                .limit(count);
        Seeds runs = Seeds.run(LongStream.concat(seeds, LongStream.of(further)), seed -> Shape.ONE_PARTITION);
        assertThat(runs.failures()).isEmpty();
        return runs.totals();
    }
}
