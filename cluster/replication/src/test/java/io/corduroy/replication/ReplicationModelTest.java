package io.corduroy.replication;

import static io.corduroy.replication.InitialState.AN_OLD_BATCH_IS_COPIED;
import static io.corduroy.replication.InitialState.AN_OLD_BATCH_IS_ON_ITS_WAY;
import static io.corduroy.replication.InitialState.A_DISK_GETS_A_VOTE;
import static io.corduroy.replication.InitialState.A_DISK_LOSES_ITS_VOTE;
import static io.corduroy.replication.InitialState.NO_LEADER_ANY_MORE;
import static io.corduroy.replication.InitialState.NO_LEADER_YET;
import static io.corduroy.replication.InitialState.ONE_ASKS_AND_ONE_IS_AWAY;
import static io.corduroy.replication.InitialState.ONE_LEADS;
import static io.corduroy.replication.InitialState.ONE_LEADS_AND_ONE_IS_BEHIND;
import static io.corduroy.replication.InitialState.ONE_LEARNS;
import static io.corduroy.replication.InitialState.TWO_LEAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.replication.MutantsTest.Mutant;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Model-checks three real replicas on the real log, up to a bound. Messages arrive in any order, late, twice or never;
 * any node is nominated for any epoch at any time; leases expire; one node loses power or its disk; owners append and
 * change the voters. {@link Judge} has the checks, and {@code decisions/0004-every-course-of-events.md} the omissions.
 *
 * <p>{@code -DmoreSteps=2} searches two steps deeper than the build, and {@code -Dtest.jvm.args=-Xmx16g} gives it room:
 * each step takes three to six times the time and memory of all earlier ones. The search is deterministic and prints a
 * violation step by step, which a debugger can follow from {@link EventSequence#tell}.
 */
@Tag("slow")
class ReplicationModelTest {
    private static final int MORE_STEPS = Integer.getInteger("moreSteps", 0);
    /** So far a search goes for what a missing rule allows. */
    private static final int ENOUGH_STEPS = 9;

    /** 3,000 random courses of events do not show why this is wrong. */
    private static final SafetyRules VOTES_FOR_ANY_DISK = new SafetyRules() {
        @Override
        boolean isForCandidate(long disk, long votedTo) {
            return true;
        }
    };

    @TestFactory
    Stream<DynamicTest> nothingHappensThatMustNot() {
        return Stream.of(
                search(NO_LEADER_YET, SearchBound.of(2, 0), 7, 1, 0),
                search(ONE_ASKS_AND_ONE_IS_AWAY, SearchBound.of(2, 0).withDiskLosses(1), 4, 0, 0),
                search(NO_LEADER_ANY_MORE, SearchBound.of(3, 0).withPowerCuts(1, 2), 4, 2, 1),
                search(ONE_LEADS, SearchBound.of(2, 1), 5, 2, 1),
                search(ONE_LEADS, SearchBound.of(2, 1).withAppends(1).withPowerCuts(1, 2), 4, 1, 2),
                search(ONE_LEADS, SearchBound.of(2, 1).withChangesOfVoters(2), 3, 1, 2),
                search(ONE_LEARNS, SearchBound.of(2, 1).withChangesOfVoters(2), 3, 1, 3),
                search(A_DISK_LOSES_ITS_VOTE, SearchBound.of(2, 1).withDiskLosses(2), 3, 1, 2),
                search(A_DISK_GETS_A_VOTE, SearchBound.of(2, 1).withDiskLosses(2), 3, 1, 3),
                search(TWO_LEAD, SearchBound.of(3, 0).withDiskLosses(1), 4, 3, 1),
                search(ONE_LEADS_AND_ONE_IS_BEHIND, SearchBound.of(3, 1), 4, 2, 2),
                search(AN_OLD_BATCH_IS_ON_ITS_WAY, SearchBound.of(5, 1).withSingleBatches(), 3, 4, 1));
    }

    /**
     * @param epochs the number of leaders that some execution must reach, since a search without leaders proves nothing
     * @param batches the number of batches that some execution must commit
     */
    private static DynamicTest search(InitialState beginning, SearchBound bound, int steps, int epochs, int batches) {
        return DynamicTest.dynamicTest(beginning + " " + bound, () -> {
            Exploration search = new Exploration(new SafetyRules(), bound);

            search.search(beginning.in(search), steps + MORE_STEPS);

            System.out.println(beginning + ", " + bound + ": " + search);
            assertThat(search.epochs()).as("reigns").isGreaterThanOrEqualTo(epochs);
            assertThat(search.committedBatches()).as("committed batches").isGreaterThanOrEqualTo(batches);
            assertThat(search.compareFutures(200))
                    .as("steps by which fingerprints were tried")
                    .isPositive();
        });
    }

    @TestFactory
    Stream<DynamicTest> noRuleCanBeLeftOut() {
        SearchBound inOneEpoch = SearchBound.of(1, 0).withAppends(2);
        return Stream.of(
                without("two promises in an epoch", NO_LEADER_YET, SearchBound.of(1, 0)),
                without(
                        "votes for a disk that is lost",
                        VOTES_FOR_ANY_DISK,
                        ONE_LEADS,
                        SearchBound.of(1, 0).withDiskLosses(1)),
                without(
                        "a first leader that not everybody has elected",
                        ONE_ASKS_AND_ONE_IS_AWAY,
                        SearchBound.of(2, 0).withDiskLosses(1)),
                without(
                        "promises that a crash takes back",
                        NO_LEADER_ANY_MORE,
                        SearchBound.of(2, 0).withPowerCuts(1, 2)),
                without("leaders that lack something", ONE_LEADS_AND_ONE_IS_BEHIND, SearchBound.of(3, 1)),
                without("former leaders that are followed", ONE_LEADS, SearchBound.of(2, 1)),
                without(
                        "batches appended without a look at the one before",
                        AN_OLD_BATCH_IS_ON_ITS_WAY,
                        SearchBound.of(5, 1).withSingleBatches()),
                without("late requests that take back what came after them", ONE_LEADS, inOneEpoch),
                without("followers that vouch for what is not forced", ONE_LEADS, inOneEpoch.withPowerCuts(1, 2)),
                without("followers that vouch for what is not proven", TWO_LEAD, SearchBound.of(3, 0)),
                without("a leader that counts what it has not forced", ONE_LEADS, inOneEpoch.withPowerCuts(1, 0)),
                without("followers that commit what is not proven", ONE_LEADS, inOneEpoch),
                without("voters that elect while a leader is heard", ONE_LEADS, SearchBound.of(2, 0)));
    }

    /** What takes longer to find. */
    @TestFactory
    Stream<DynamicTest> noOtherRuleEither() {
        return Stream.of(
                        without(
                                "voters that have lost their disks",
                                TWO_LEAD,
                                SearchBound.of(3, 0).withDiskLosses(1)),
                        without(
                                "memberships changed by leaps",
                                ONE_LEADS,
                                SearchBound.of(2, 1).withChangesOfVoters(1)),
                        without("leaders that serve unheard", ONE_LEADS, SearchBound.of(2, 1)),
                        without(
                                "batches of earlier reigns committed by counting copies",
                                AN_OLD_BATCH_IS_COPIED,
                                SearchBound.of(5, 1).withSingleBatches()))
                .filter(test -> MORE_STEPS > 0);
    }

    private static DynamicTest without(String rule, InitialState beginning, SearchBound bound) {
        SafetyRules rules = MutantsTest.mutants().stream()
                .filter(mutant -> mutant.name().equals(rule))
                .map(Mutant::rules)
                .findAny()
                .orElseThrow();
        return without(rule, rules, beginning, bound);
    }

    private static DynamicTest without(String rule, SafetyRules rules, InitialState beginning, SearchBound bound) {
        return DynamicTest.dynamicTest(rule, () -> {
            Exploration search = new Exploration(rules, bound);

            assertThatThrownBy(() -> search.search(beginning.in(search), ENOUGH_STEPS))
                    .isInstanceOf(Judge.Violation.class);

            System.out.println(rule + ", found from " + beginning + " on: " + search);
        });
    }
}
