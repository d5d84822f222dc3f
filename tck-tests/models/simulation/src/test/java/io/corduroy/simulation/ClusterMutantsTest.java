package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.fail;

import io.corduroy.simulation.cluster.ClusterMutant;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The checkers catch a cluster whose nodes break a rule. {@code -Dmutants=true} prints the seed and the violation. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class ClusterMutantsTest {

    private static final int SEEDS = 100;

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void isFoundOut(String rule, Supplier<ClusterMutant> mutant, int firstSeed) {
        for (int seed : MutantsTest.seedsFrom(firstSeed, SEEDS)) {
            String found = MutantsTest.violation(new ClusterSimulation(seed, 3, 1, false, mutant.get()));
            if (!found.isEmpty()) {
                if (Boolean.getBoolean("mutants")) {
                    System.out.printf("%s: seed %d, %s%n", rule, seed, found);
                }
                return;
            }
        }
        fail("no checker notices within " + SEEDS + " seeds that each node " + rule);
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                breaking("confirms what nobody else has", ClusterMutants::confirmsWhatNoOtherConsumerHas),
                breaking("applies what may be taken back", ClusterMutants::appliesWhatMayBeTakenBack),
                breaking("hands out without a lease", ClusterMutants::dispatchesWithoutALease, 4),
                breaking("keeps no history in checkpoints", ClusterMutants::keepsNoHistoryInCheckpoints),
                breaking("vouches for what it has not forced", ClusterMutants::acknowledgesWhatItHasNotFsynced),
                breaking("announces what is not committed", ClusterMutants::announcesWhatIsNotCommitted),
                breaking("votes for everybody", ClusterMutants::votesForEveryCandidate, 7),
                breaking("keeps its clients when it resigns", ClusterMutants::keepsItsClientsWhenItResigns, 4),
                breaking("forces nothing", ClusterMutants::fsyncsNothing, 8),
                breaking("forces no promises", ClusterMutants::fsyncsNoVotes, 22));
    }

    private static Arguments breaking(String rule, Supplier<ClusterMutant> mutant) {
        return breaking(rule, mutant, 1);
    }

    private static Arguments breaking(String rule, Supplier<ClusterMutant> mutant, int firstSeed) {
        return Arguments.of(rule, mutant, firstSeed);
    }
}
