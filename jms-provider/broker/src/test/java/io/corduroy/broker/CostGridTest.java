package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.CostCell.Activity;
import io.corduroy.broker.CostCell.Backlog;
import io.corduroy.broker.CostCell.Selectors;
import io.corduroy.broker.CostCell.Target;
import io.corduroy.broker.CostRun.Cost;
import io.corduroy.broker.tuning.Threshold;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts the cost of a message in generated workloads, which cover every pair of the values in {@link CostCell} (invariant 20). */
@Tag("slow")
class CostGridTest {
    private static final int MESSAGES = 800;

    /** Enough for {@link Threshold#MANY_SUBSCRIPTIONS}. */
    private static final int RULED_OUT = 40;

    static List<CostCell> cells() {
        return CostCell.pairwise(1);
    }

    /** Fewer where each is delivered many times. */
    private static int messagesFor(CostCell cell) {
        long copies = IntStream.range(0, cell.consumers())
                .filter(each -> cell.accepts(each, 0))
                .count();
        return cell.target() == Target.QUEUE || copies < 10 ? MESSAGES : (int) Math.max(16, 3 * MESSAGES / copies);
    }

    @ParameterizedTest
    @MethodSource("cells")
    void tenTimesTheBacklogAtMostDoublesTheCost(CostCell cell) {
        int messages = messagesFor(cell);

        assertAtMostDoubled(cell, CostRun.of(cell, messages, 0), CostRun.of(cell, 10 * messages, 0));
    }

    @ParameterizedTest
    @MethodSource("cells")
    void tenTimesTheSelectorsThatAnIndexRulesOutAtMostDoubleTheCost(CostCell cell) {
        int messages = messagesFor(cell);

        assertAtMostDoubled(cell, CostRun.of(cell, messages, RULED_OUT), CostRun.of(cell, messages, 10 * RULED_OUT));
    }

    /** A small backlog is cached and shares few fsyncs, so reading a record four times, or a rare fsync, counts as no cost. */
    private static void assertAtMostDoubled(CostCell cell, Cost small, Cost large) {
        // Each LIKE selector may have to see each message, although a lucky order of turns saves that.
        double unindexed = cell.selectors() == Selectors.LIKE ? cell.consumers() / 2.0 : 0;
        assertThat(large.visits()).as("visits").isLessThanOrEqualTo(Math.max(2 * small.visits(), unindexed));
        assertThat(large.readBytes()).as("bytes read").isLessThanOrEqualTo(2 * Math.max(small.readBytes(), 1_000));
        assertThat(large.fsyncs()).as("fsyncs").isLessThanOrEqualTo(2 * Math.max(small.fsyncs(), 0.01));
        assertThat(large.mostVisitsPerTurn())
                .as("visits in a turn")
                .isLessThan(2L * Threshold.VISITS_PER_TURN.standard());
    }

    @ParameterizedTest
    @CsvSource({"4, NONE", "30, NONE", "30, OVERLAPPING", "30, DISJOINT", "30, ONE_AMONG_PLAIN"})
    void anIdleWorkerBesideADeepGroupedBacklogAddsAboutOneReading(int workers, Selectors selectors) {
        Cost busy = CostRun.of(
                CostCell.queue(workers, Activity.ALL_BUSY, selectors, 400, Backlog.WITHIN_MEMORY), 20_000, 0);
        Cost idle = CostRun.of(
                CostCell.queue(workers, Activity.ONE_IDLE, selectors, 400, Backlog.BEYOND_MEMORY), 20_000, 0);

        assertThat(idle.visits()).isLessThanOrEqualTo(3 * busy.visits());
    }

    @ParameterizedTest
    @CsvSource({"ALL_BUSY, 0", "ALL_BUSY, 1000", "ONE_IDLE, 0", "ONE_IDLE, 1000"})
    void overlappingSelectorsCostAboutAsMuchAsNone(Activity activity, int groups) {
        Cost plain = CostRun.of(CostCell.queue(300, activity, Selectors.NONE, groups, Backlog.WITHIN_MEMORY), 8_000, 0);
        Cost overlapping = CostRun.of(
                CostCell.queue(300, activity, Selectors.OVERLAPPING, groups, Backlog.WITHIN_MEMORY), 8_000, 0);

        assertThat(overlapping.visits()).isLessThanOrEqualTo(2 * plain.visits());
    }
}
