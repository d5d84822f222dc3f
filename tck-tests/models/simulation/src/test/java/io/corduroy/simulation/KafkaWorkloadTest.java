package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.script.Mix;
import java.util.List;
import java.util.Map;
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

/** The seeds of {@link Mix#KAFKA} exercise transactions and compaction, and the model notices a faulty node. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class KafkaWorkloadTest {

    private static final int MUTANT_SEEDS = 200;

    @Test
    void isExercised() {
        Seeds runs =
                Seeds.run(LongStream.rangeClosed(1, 20L * SimulationTest.SCALE), seed -> Shape.mixed(seed, Mix.KAFKA));

        assertThat(runs.failures()).isEmpty();
        for (String event : List.of(
                "commits confirmed",
                "aborts confirmed",
                "producers fenced",
                "producers fenced by a timeout",
                "late requests",
                "batches DUPLICATE",
                "batches that expand beyond a log record",
                "uncommitted records skipped",
                "undecided records read uncommitted",
                "records processed",
                "values compacted",
                "tombstones removed",
                "scans judged",
                "deletions",
                "records trimmed",
                "JMS writes CONFIRMED",
                "JMS deliveries, DURABLE",
                "JMS deliveries, WILDCARD",
                "JMS deliveries, LATE",
                "JMS deliveries, READER")) {
            assertThat(runs.totals().of("kafka: " + event))
                    .as(event + " in " + runs.totals())
                    .isPositive();
        }
        assertThat(runs.totals().of("Kafka batches decoded")).isPositive();
    }

    @Test
    void aClusterFetchesStoredBatchesAndRecoversSparseSegments() {
        Seeds runs = Seeds.run(1, 30L * SimulationTest.SCALE, new Shape(3, 1, Mix.KAFKA));

        System.out.println("simulation of Kafka clients on 3 nodes: " + runs.totals());
        assertThat(runs.failures()).isEmpty();
        for (String event : List.of(
                "kafka: batches that expand beyond a log record",
                "records fetched in place",
                "Kafka batches fetched from memory",
                "Kafka batches fetched from files",
                "sparse segments recovered",
                "sparse segments moved on a full disk")) {
            assertThat(runs.totals().of(event))
                    .as(event + " in " + runs.totals())
                    .isPositive();
        }
    }

    @Test
    void hasTransactionsLargerThanAChunk() {
        Seeds runs = Seeds.run(LongStream.of(1_016, 1_506), seed -> Shape.mixed(seed, Mix.KAFKA));

        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().toString()).contains("kafka: transactions above 4096");
    }

    @Test
    @Tag("full")
    void meetsTheRareEvents() {
        Seeds runs = Seeds.run(LongStream.rangeClosed(1, 500), seed -> Shape.mixed(seed, Mix.KAFKA));

        assertThat(runs.failures()).isEmpty();
        assertThat(runs.totals().toString())
                .contains(
                        "rollbacks by the operator",
                        "transaction calls with STALE_CONNECTION",
                        "offset fetches that must wait",
                        "transactional offsets with FENCED_INSTANCE_ID",
                        "deletions stopped by a transaction",
                        "faults aimed at compaction");
    }

    @Test
    void theSameSeedGoesTheSameWay() {
        for (long seed = 4; seed <= 5; seed++) {
            Shape shape = Shape.mixed(seed, Mix.KAFKA);

            assertThat(shape.prepare(seed, true).run().world().trace().hash())
                    .isEqualTo(shape.prepare(seed, false).run().world().trace().hash());
        }
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                mutant("aborted read", 1, () -> KafkaMutants.endsEveryTransactionWith(true)),
                mutant("lost write", 7, () -> KafkaMutants.endsEveryTransactionWith(false)),
                mutant("torn transaction", 6, KafkaMutants::tearsTransactions),
                mutant("undecided read: committed reader", 1, KafkaMutants::readsUncommitted),
                mutant("undecided read: JMS DURABLE", 17, KafkaMutants::storesBatchesOutsideTheirTransaction),
                mutant("undecided read: JMS WILDCARD", 16, KafkaMutants::storesBatchesOutsideTheirTransaction),
                mutant("never delivered", 14, KafkaMutants::hidesAKeyFromWildcardSubscribers),
                mutant("duplicate", 4, KafkaMutants::storesRepeatedBatches),
                mutant("wrong offset", 4, KafkaMutants::reportsOffsetZeroForRepeatedBatches),
                mutant("waiting read not woken", 1, KafkaMutants::forgetsWaitingReads),
                mutant("(aborted|undecided) read", 26, KafkaMutants::acceptsLateRequests),
                mutant("zombie write", 10, KafkaMutants::fencesNoProducer),
                mutant("stuck stable offset", 2, () -> KafkaMutants.timesOutAfter(3_600_000)),
                mutant("fenced without cause", 4, () -> KafkaMutants.timesOutAfter(100)),
                mutant("processed twice", 3, () -> KafkaMutants.shiftsTransactionalOffsets(-1)),
                mutant("never processed", 5, () -> KafkaMutants.shiftsTransactionalOffsets(1)),
                mutant("read: processor .* the offset", 5, KafkaMutants::commitsOffsetsBeforeTheirTransaction),
                compacting("newest value lost", 8, Map.of("compact", "with-retention", "retention-time", "1s")),
                compacting("compacted within the lag", 5, Map.of("compaction-lag", "0ms")),
                compacting("tombstone removed early", 21, Map.of("tombstone-retention", "0ms")),
                compacting("no progress: .* from record", 1, Map.of("compaction-lag", "1h")),
                compacting("no progress: .* from tombstone", 2, Map.of("tombstone-retention", "1h")),
                mutant("lost write|torn transaction", 29, KafkaMutants::deletesAllRecords),
                mutant("records not deleted", 6, KafkaMutants::deletesNoRecords));
    }

    private static Arguments compacting(String finding, int firstSeed, Map<String, String> settings) {
        return mutant(finding, firstSeed, () -> KafkaMutants.compactsWith(settings));
    }

    private static Arguments mutant(String finding, int firstSeed, Supplier<Mutant> mutant) {
        return Arguments.of(finding, firstSeed, mutant);
    }

    /** A mutant can break several rules, so the seeds go on until the given one is the first to be noticed. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void notices(String finding, int firstSeed, Supplier<Mutant> mutant) {
        for (int seed : MutantsTest.seedsFrom(firstSeed, MUTANT_SEEDS)) {
            String found = MutantsTest.violation(new Simulation(seed, 2, false, mutant.get(), Mix.KAFKA));
            if (Pattern.compile(finding).matcher(found).find()) {
                if (Boolean.getBoolean("mutants")) {
                    System.out.printf("%s: seed %d, %s%n", finding, seed, found);
                }
                return;
            }
        }
        fail("none of " + MUTANT_SEEDS + " seeds finds: " + finding);
    }
}
