package io.corduroy.load.bench;

import io.corduroy.load.Workload;
import io.corduroy.load.report.Metric;
import io.corduroy.load.report.Results;
import io.corduroy.load.report.Spread;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The scenarios that compare the flow control of two builds: a producer that does not wait, beside one consumer. */
final class FlowMatrix {
    private static final double LEAST_RATIO = 0.9;
    private static final int FURTHER_ROUNDS = 6;
    private static final double OFFERED = 0.8;

    /** Below this share of the sent messages, the backlog counts as growing. */
    private static final double KEPT_UP = 0.95;

    private static final String COMMON =
            "shape=FLOW http=true driver-vm=-Xmx2g warmup-ms=30000 lead-in-ms=300 measure-ms=2000";

    private FlowMatrix() {}

    /** Their names are such as {@code flow/connection/slow/persistent}. */
    static List<Scenario> cells() {
        Map<String, String> consumers = new TreeMap<>(Map.of("fast", "", "slow", "work-ms=2", "idle", "consumers=0"));
        List<Scenario> cells = new ArrayList<>();
        for (Workload.Sharing sharing : Workload.Sharing.values()) {
            consumers.forEach((speed, option) -> {
                for (boolean persistent : new boolean[] {false, true}) {
                    cells.add(Scenario.of(
                            String.join(
                                    "/",
                                    "flow",
                                    Scenario.wordOf(sharing),
                                    speed,
                                    persistent ? "persistent" : "non-persistent"),
                            FlowMatrix::run,
                            COMMON + " sharing=" + sharing + " persistent=" + persistent + " " + option));
                }
            });
        }
        return cells;
    }

    private static boolean run(Comparison comparison) throws IOException, InterruptedException {
        for (String contender : comparison.contenders()) {
            if (!comparison.isRunning(contender)) {
                warmUp(comparison, contender);
            }
        }
        String ours = comparison.first();
        Workload cell = comparison.plan(ours).workload();
        double ratio = 0;
        for (int round = 1; round <= comparison.rounds() + (ratio < LEAST_RATIO ? FURTHER_ROUNDS : 0); round++) {
            comparison.round(round);
            ratio = leastRatio(cell, comparison.results(), ours, comparison.otherBuilds());
        }
        boolean passes = true;
        for (String other : comparison.otherBuilds()) {
            ratio = leastRatio(cell, comparison.results(), ours, List.of(other));
            boolean fast = cell.consumers() > 0 && cell.workMs() == 0;
            double taken = fast ? takenBelow(other, comparison) : 1;
            String kept = fast ? String.format(Locale.ROOT, "; the consumer takes %.2f at 80%% of it", taken) : "";
            passes &= comparison.verdict(
                    ratio >= LEAST_RATIO && taken >= KEPT_UP,
                    String.format(Locale.ROOT, "%.2f of the throughput of %s%s", ratio, other, kept));
        }
        return passes;
    }

    /** New processes warm up once for all cells, with a fast consumer, in both delivery modes and with each kind of sharing. */
    private static void warmUp(Comparison comparison, String contender) throws IOException, InterruptedException {
        Plan plan = comparison.plan(contender);
        Workload.Sharing[] kinds = Workload.Sharing.values();
        for (int turn = 0; turn < plan.workload().warmupMs() / plan.workload().measureMs(); turn++) {
            comparison.turn(
                    contender,
                    plan.turn()
                            .with(
                                    "consumers=1",
                                    "work-ms=0",
                                    "persistent=" + (turn % 2 == 1),
                                    "sharing=" + kinds[turn / 2 % kinds.length]));
        }
    }

    /** Compares the messages received by a fast consumer, those sent beside an idle one, and both for a slow one. */
    static double leastRatio(Workload cell, Results results, String ours, List<String> others) {
        return Stream.of(Metric.PER_SECOND, Metric.SENT_PER_SECOND)
                .filter(metric ->
                        metric == Metric.PER_SECOND ? cell.consumers() > 0 : cell.consumers() == 0 || cell.workMs() > 0)
                .flatMap(metric -> others.stream()
                        .map(other -> results.values(ours, metric).median()
                                / results.values(other, metric).median()))
                .reduce(Double.POSITIVE_INFINITY, Math::min);
    }

    /** The share of the sent messages that our consumer takes when a part of the other build's throughput is offered. */
    private static double takenBelow(String other, Comparison comparison) throws IOException, InterruptedException {
        Results results = comparison.results();
        double most = Math.min(
                results.values(other, Metric.SENT_PER_SECOND).median(),
                results.values(other, Metric.PER_SECOND).median());
        Workload offered =
                comparison.plan(comparison.first()).turn().with("rate=" + Math.max(1, (int) (OFFERED * most)));
        List<Double> shares = new ArrayList<>();
        do {
            shares.add(comparison
                    .turn(comparison.first(), offered)
                    .map(result -> (double) result.received() / (double) result.sent())
                    .orElse(0.0));
        } while (new Spread(shares).median() < KEPT_UP && shares.size() <= FURTHER_ROUNDS);
        return new Spread(shares).median();
    }
}
