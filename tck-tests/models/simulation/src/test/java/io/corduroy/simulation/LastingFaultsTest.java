package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.cluster.LastingFault.Kind;
import io.corduroy.simulation.script.Mix;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A healthy majority serves while a partial fault lasts. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class LastingFaultsTest {
    private static final int KINDS = Kind.values().length;

    @Test
    void servesThroughEveryKindOfFault() {
        Seeds runs = Seeds.run(LongStream.range(0, 2L * KINDS), seed -> Shape.mixed(seed, Mix.LASTING));

        assertThat(runs.failures()).isEmpty();
        assertThat(Kind.values()).allMatch(kind -> runs.totals().of("lasting " + kind) == 2);
        assertThat(runs.totals().of("outages reported by clients")).isPositive();
    }

    @ParameterizedTest
    @EnumSource(names = {"HUNG_DISK", "SLOW_DISK", "FULL_DISK"})
    void theProgressCheckFailsWithoutHandover(Kind kind) {
        ClusterMutant blind = new ClusterMutant() {
            @Override
            public boolean watchesDisks() {
                return false;
            }
        };

        boolean noticed = LongStream.range(0, 10L * KINDS)
                .filter(seed -> Kind.of(seed) == kind)
                .mapToObj(seed -> MutantsTest.violation(new LastingFaultSimulation(seed, 3, 1, false, blind)))
                .anyMatch(violation -> violation.contains("has a healthy majority and has not served"));

        assertThat(noticed).isTrue();
    }
}
