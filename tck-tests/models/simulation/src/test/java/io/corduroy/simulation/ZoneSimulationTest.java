package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.script.Mix;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Six nodes in three zones under all faults. {@code zone.seeds} and {@code first} select the seeds. */
@Tag("full")
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
class ZoneSimulationTest {
    @Test
    void anyZoneCanBeCutOffAndNothingIsLost() {
        long seeds = Long.getLong("zone.seeds", 30);
        long first = Long.getLong("first", 1);

        Seeds runs = Seeds.run(first, first + seeds - 1, new Shape(6, 3, Mix.ZONES));

        System.out.println("simulation of three zones: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("zone outages survived")).isEqualTo(3 * seeds);
        assertThat(List.of("messages owed", "runs with late zones", "runs with added partitions", "nodes that came"))
                .allMatch(what -> runs.totals().of(what) > 0);
    }
}
