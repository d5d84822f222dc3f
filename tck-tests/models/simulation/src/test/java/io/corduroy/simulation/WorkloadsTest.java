package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.script.Feature;
import io.corduroy.simulation.world.Sizes;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The seeds that have a {@link Feature} exercise it, on one node and in a cluster, and its model notices a faulty node. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class WorkloadsTest {

    private static final Shape SINGLE = new Shape(1, 3);
    private static final Shape CLUSTER = new Shape(3, 3);

    static Stream<Arguments> features() {
        List<String> routing = List.of(
                "deliveries from bound queues",
                "deliveries from members of composites",
                "composites over partitions CONFIRMED",
                "deliveries from topics that are older than their pattern",
                "sends to topics that were gathered in use",
                "forwarded messages");
        List<String> groups = List.of(
                "group assignments",
                "group commits with NONE",
                "group offsets fetched",
                "offsets of deleted streams removed");
        List<String> access = List.of(
                "rights revoked",
                "group commits allowed",
                "group commits denied",
                "sends allowed",
                "sends denied",
                "consumers denied",
                "deliveries under a revocable grant");
        return Stream.of(
                Arguments.of(
                        Feature.ROUTING,
                        SINGLE,
                        10,
                        with(routing, "deliveries from queues bound by pattern", "composite senders killed")),
                Arguments.of(Feature.ROUTING, CLUSTER, 4, routing),
                Arguments.of(
                        Feature.GROUPS,
                        SINGLE,
                        40,
                        with(groups, "group members killed", "group commits with UNKNOWN_MEMBER_ID")),
                Arguments.of(Feature.GROUPS, CLUSTER, 4, groups),
                Arguments.of(
                        Feature.ACCESS,
                        SINGLE,
                        10,
                        with(
                                access,
                                "consumers closed with NOT_AUTHORIZED",
                                "redeliveries to a user with a lasting grant")),
                Arguments.of(Feature.ACCESS, CLUSTER, 4, access),
                Arguments.of(
                        Feature.OPERATIONS,
                        CLUSTER,
                        10,
                        List.of(
                                "operations CONFIRMED",
                                "operations UNKNOWN",
                                "operations judged",
                                "operations on delayed messages")));
    }

    private static List<String> with(List<String> some, String... more) {
        return Stream.concat(some.stream(), Stream.of(more)).toList();
    }

    /** Without the seeds of bursts, which cost the most. */
    private static LongStream seedsWith(Feature feature) {
        return LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> feature.isIn(seed) && Sizes.thresholdOf(seed) < Sizes.PREFETCH);
    }

    @ParameterizedTest(name = "{0} on {1}")
    @MethodSource("features")
    void isExercised(Feature feature, Shape shape, int seeds, List<String> events) {
        Seeds runs = Seeds.run(seedsWith(feature).limit((long) seeds * SimulationTest.SCALE), seed -> shape);

        assertThat(runs.failures()).isEmpty();
        events.forEach(what -> assertThat(runs.totals().of(what))
                .as(what + " in " + runs.totals())
                .isPositive());
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                mutant(Feature.ROUTING, "routing: lost", WorkloadMutants::forgetsBindings),
                mutant(Feature.GROUPS, "groups: forgotten", WorkloadMutants::forgetsCommittedOffsets),
                mutant(Feature.GROUPS, "has the owners", WorkloadMutants::givesEveryMemberTheFirstAssignment),
                mutant(Feature.ACCESS, "without the right", () -> WorkloadMutants.ignores(AdminVerb.ACL_REVOKE)),
                mutant(Feature.ACCESS, "without the right", () -> WorkloadMutants.ignores(AdminVerb.ACL_ENABLE)));
    }

    private static Arguments mutant(Feature feature, String finding, Supplier<Mutant> mutant) {
        return Arguments.of(feature, finding, mutant);
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mutants")
    void notices(Feature feature, String finding, Supplier<Mutant> mutant) {
        assertThat(firstViolation(feature, 1, mutant)).contains(finding);
    }

    @Test
    void noticesTopicsThatStayApart() {
        assertThat(firstViolation(Feature.ROUTING, 4, WorkloadMutants::gathersNothing))
                .contains("older topics: out of order");
    }

    private static String firstViolation(Feature feature, int partitions, Supplier<Mutant> mutant) {
        return seedsWith(feature)
                .limit(20)
                .mapToObj(seed -> MutantsTest.violation(new Simulation(seed, partitions, false, mutant.get())))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
    }
}
