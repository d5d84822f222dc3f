package io.corduroy.simulation;

import static org.junit.jupiter.api.Assertions.fail;

import io.corduroy.simulation.node.Mutant;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The checkers catch a node that breaks a rule. {@code -Dmutants=true} prints the seed and the violation. */
@Tag("slow")
class MutantsTest {

    private static final int SEEDS = 200;

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void isFoundOut(String rule, int partitions, Supplier<Mutant> mutant, int firstSeed) {
        for (int seed : seedsFrom(firstSeed, SEEDS)) {
            String found = violation(new Simulation(seed, partitions, false, mutant.get()));
            if (!found.isEmpty()) {
                if (Boolean.getBoolean("mutants")) {
                    System.out.printf("%s: seed %d, %s%n", rule, seed, found);
                }
                return;
            }
        }
        fail("no checker notices within " + SEEDS + " seeds that the node " + rule);
    }

    /** The seeds 1 to {@code count}, rotated to begin with one that is likely to catch the mutant, which only saves time. */
    static int[] seedsFrom(int first, int count) {
        return IntStream.range(0, count).map(i -> 1 + (first - 1 + i) % count).toArray();
    }

    static String violation(Run simulation) {
        try {
            return simulation.run().world().violations().stream().findFirst().orElse("");
        } catch (RuntimeException e) {
            return "a client threw " + e; // it was told what cannot be
        }
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                breaking("forces nothing", 1, DiskMutants::fsyncsNothing, 15),
                breaking("forces no names", 1, DiskMutants::fsyncsNoNames),
                breaking("takes a failed force for done", 1, DiskMutants::takesAFailedFsyncForDone, 163),
                breaking("writes half a flush", 1, DiskMutants::writesOnlyTheFirstBatchOfAFlush),
                breaking("confirms before it flushes", 1, DiskMutants::confirmsBeforeItFlushes),
                breaking("inverts priorities", 1, CommandMutants::invertsPriorities),
                breaking("ignores expiry", 1, CommandMutants::ignoresExpiry, 10),
                breaking("ignores delivery delays", 1, CommandMutants::ignoresDeliveryDelays, 14),
                breaking("loses persistence", 1, CommandMutants::losesThePersistenceOfMessages),
                breaking("ignores selectors", 1, CommandMutants::ignoresSelectors),
                breaking("ignores claims", 1, CommandMutants::ignoresClaims, 8),
                breaking("shares exclusive queues", 1, CommandMutants::sharesExclusiveQueues),
                breaking("lets browsers take", 1, CommandMutants::letsBrowsersTake),
                breaking("gives more than credit", 1, CommandMutants::givesMoreThanCredit),
                breaking("counts no releases", 1, CommandMutants::countsNoReleases, 12),
                breaking("forgets what was unseen at close", 1, CommandMutants::forgetsWhatWasUnseenAtClose, 13),
                breaking("forgets what was seen at close", 1, CommandMutants::forgetsWhatWasSeenAtClose, 12),
                breaking("mixes up pieces", 1, CommandMutants::mixesUpChunks),
                breaking("applies half a transaction", 1, CommandMutants::appliesHalfATransaction),
                breaking("rolls back instead of committing", 1, CommandMutants::rollsBackInsteadOfCommitting),
                breaking("forgets acknowledgments", 1, CommandMutants::forgetsAcknowledgments, 5),
                breaking("forgets lost links", 1, CommandMutants::forgetsTheLinksThatAreLost, 49),
                breaking("drops the redelivered flag", 1, ResponseMutants::dropsTheRedeliveredFlag, 4),
                breaking("marks nothing after a restart", 1, ResponseMutants::marksNothingAfterARestart, 5),
                breaking("stops counting deliveries", 1, ResponseMutants::stopsCounting, 27),
                breaking("confirms what it refuses", 1, ResponseMutants::confirmsWhatItRefuses),
                breaking("confirms one more", 1, ResponseMutants::confirmsOneMore, 8),
                breaking("takes repetitions for new", 1, RepetitionMutant::new, 9),
                breaking("loses deliveries", 1, ResponseMutants::losesDeliveries),
                breaking("shifts offsets", 1, ResponseMutants::shiftsOffsets),
                breaking("delivers twice", 1, ResponseMutants::deliversTwice),
                breaking("swaps deliveries", 1, ResponseMutants::swapsDeliveries),
                breaking("tells commits only", 3, ResponseMutants::tellsCommitsOnly, 23),
                breaking("tells rollbacks only", 3, ResponseMutants::tellsRollbacksOnly),
                breaking("commits no branch", 1, BranchMutants::commitsNothing),
                breaking("prepares no branch", 1, BranchMutants::preparesNothing),
                breaking("only prepares branches", 1, BranchMutants::onlyPrepares, 3),
                breaking("commits branches that are to be prepared", 1, BranchMutants::commitsWhatIsToBePrepared),
                breaking(
                        "rolls back branches that are to be committed", 1, BranchMutants::rollsBackWhatIsToBeCommitted),
                breaking("commits branches that are to be rolled back", 1, BranchMutants::commitsWhatIsToBeRolledBack),
                breaking("lists no branches", 1, BranchMutants::listsNothing, 96));
    }

    private static Arguments breaking(String rule, int partitions, Supplier<Mutant> mutant) {
        return breaking(rule, partitions, mutant, 1);
    }

    private static Arguments breaking(String rule, int partitions, Supplier<Mutant> mutant, int firstSeed) {
        return Arguments.of(rule, partitions, mutant, firstSeed);
    }
}
