package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.cluster.LastingFault.Kind;
import io.corduroy.simulation.script.Mix;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** A healthy majority serves although the membership views stay wrong. {@code -Dviews.seeds=1000} gives a long run. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class WrongViewsTest {
    private static LongStream seeds(int count) {
        return LongStream.iterate(0, seed -> seed + 1)
                .filter(seed -> Kind.of(seed) == Kind.WRONG_VIEWS)
                .limit(count);
    }

    @Test
    void servesAndReportsTheMismatch() {
        int count = Integer.getInteger("views.seeds", 8);

        Seeds runs = Seeds.run(seeds(count), seed -> Shape.mixed(seed, Mix.LASTING));

        System.out.println("simulation: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().of("lasting " + Kind.WRONG_VIEWS)).isEqualTo(count);
        assertThat(runs.totals().of("wrong views reported")).isPositive();
        assertThat(runs.totals().of("rejoins of the group")).isPositive();
    }

    @Test
    void theProgressCheckFailsIfNodesBelieveEveryView() {
        ClusterMutant credulous = new ClusterMutant() {
            @Override
            public boolean watchesLinks() {
                return false;
            }
        };

        assertThat(seeds(20)
                        .mapToObj(
                                seed -> MutantsTest.violation(new LastingFaultSimulation(seed, 3, 1, false, credulous)))
                        .anyMatch(violation -> violation.contains("has a healthy majority and has not served")))
                .isTrue();
    }
}
