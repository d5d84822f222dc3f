package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.mirror.MirrorMutant;
import io.corduroy.simulation.script.Mix;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A few seeds of the mix {@code mirror}, those that found faults, and its mutants. {@link LongRunTest} runs any number. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class MirrorSimulationTest {

    private static final int MUTANT_SEEDS = 100;

    private static Run run(long seed, boolean keepsTrace) {
        return Shape.mixed(seed, Mix.MIRROR).prepare(seed, keepsTrace).run();
    }

    private static Totals runClean(long seeds) {
        Seeds runs = Seeds.run(LongStream.rangeClosed(1, seeds), seed -> Shape.mixed(seed, Mix.MIRROR));

        System.out.println("simulation of mirrors: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
        return runs.totals();
    }

    @Test
    void promotionsLeaveAConsistentPrefix() {
        Totals totals = runClean(10);

        assertThat(List.of("messages after a promotion", "branches over several partitions", "mirrored logs compared"))
                .allMatch(what -> totals.of(what) > 0);
    }

    @Test
    @Tag("full")
    void runsExerciseEveryPath() {
        Totals totals = runClean(200);

        assertThat(List.of(
                        "disasters",
                        "attachments to a promoted site",
                        "stranded messages",
                        "switches",
                        "switches failed",
                        "fail-backs",
                        "unfences",
                        "unfences refused",
                        "later copies",
                        "mirrored queues on added partitions",
                        "power cuts of a mirror",
                        "mirrors stopped by their disk",
                        "crashes during a promotion",
                        "branches with two associations",
                        "branches recovered after a promotion"))
                .allSatisfy(what -> assertThat(totals.of(what)).as(what).isPositive());
    }

    @Test
    void theSameSeedGoesTheSameWay() {
        assertThat(run(4, true).world().trace().hash())
                .isEqualTo(run(4, false).world().trace().hash());
    }

    @Test
    void aPromotionRollsBackABranchThatTheCutCaughtDuringItsPrepare() {
        assertThat(run(2, false).world().violations()).isEmpty();
    }

    @Test
    void aPromotionRollsBackABranchWhoseLastAssociationTheCutLacks() {
        assertThat(run(23, false).world().violations()).isEmpty();
    }

    @Test
    void clientsIgnoreTheDeliveriesThatAFrozenLeaderHeldForACut() {
        assertThat(run(21_425, false).world().violations()).isEmpty();
    }

    @Test
    void aCutThatAKilledMirrorLeftSurvivesALaterPowerCut() {
        assertThat(run(142, false).world().violations()).isEmpty();
    }

    @Test
    void aMirrorWithAFullDiskLiftsItsFence() {
        assertThat(run(73, false).world().violations()).isEmpty();
    }

    @Test
    void aRepeatedRequestDoesNotInterruptTheHoldOfACut() {
        assertThat(run(5, false).world().violations()).isEmpty();
    }

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void isFoundOut(String rule, Supplier<MirrorMutant> mutant, int firstSeed, String violation) {
        assertThat(Arrays.stream(MutantsTest.seedsFrom(firstSeed, MUTANT_SEEDS)).anyMatch(seed -> {
                    String found = MutantsTest.violation(new MirrorSimulation(seed, 1, 2, false, mutant.get()));
                    if (Boolean.getBoolean("mutants") && !found.isEmpty()) {
                        System.out.printf("%s: seed %d, %s%n", rule, seed, found);
                    }
                    return Pattern.compile(violation).matcher(found).find();
                }))
                .as("a checker notices that a mirror " + rule)
                .isTrue();
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                breaking(
                        "ends logs at different moments",
                        MirrorMutants::endsLogsAtDifferentMoments,
                        1,
                        "is lost|delivered again"),
                breaking("stores the cut before", MirrorMutants::storesTheCutBefore, 4, "confirmed before the cut"),
                breaking("fsyncs no log", MirrorMutants::storesACutWithoutFsyncingTheLogs, 1, "is damaged|Corrupt"),
                breaking("switches without a fence", MirrorMutants::switchesWithoutAFence, 6, "after the switch"),
                breaking(
                        "has clients that forget the promotion",
                        MirrorMutants::hasClientsThatForgetThePromotion,
                        11,
                        "goes back"),
                breaking("never lifts its fence", MirrorMutants::neverLiftsItsFence, 3, "after the faults"));
    }

    private static Arguments breaking(String rule, Supplier<MirrorMutant> mutant, int firstSeed, String violation) {
        return Arguments.of(rule, mutant, firstSeed, violation);
    }
}
