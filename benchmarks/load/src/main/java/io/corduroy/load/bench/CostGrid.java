package io.corduroy.load.bench;

import io.corduroy.load.GridCell;
import io.corduroy.load.Workload;
import io.corduroy.load.report.Metric;
import io.corduroy.load.report.Results;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The scenarios that compare what generated workloads cost the servers of several builds. */
final class CostGrid {
    static final String PREFIX = "grid/";

    private static final double MOST_RATIO = 1.5;

    /** Differences below a few clock ticks, reads or fsyncs per turn are noise. */
    private static final Map<Metric, Integer> NOISE_PER_TURN =
            new EnumMap<>(Map.of(Metric.SERVER_CPU, 50_000, Metric.READ, 1 << 20, Metric.FSYNCS, 50));

    private static final String COMMON =
            "shape=GRID messages=30000 http=true set=node.partitions=4 small-prefetch=true own-client=true"
                    + " corduroy-vm=-Xms512m corduroy-vm=-Xmx512m driver-vm=-Xmx2g";

    private CostGrid() {}

    static List<Scenario> cells() {
        return GridCell.covering(1).stream().map(CostGrid::cell).toList();
    }

    static Scenario cell(GridCell cell) {
        return Scenario.of(PREFIX + cell.name(), CostGrid::run, COMMON + " cell=" + cell.name());
    }

    private static boolean run(Comparison comparison) throws Exception {
        Method.ROUNDS.run(comparison);
        Workload workload = comparison.plan(comparison.first()).workload();
        int messages = GridCell.named(workload.cell()).messages(workload.messages());
        boolean passes = true;
        for (String other : comparison.otherBuilds()) {
            List<Metric> costlier = costlier(comparison.results(), comparison.first(), other, messages);
            passes &= comparison.verdict(
                    costlier.isEmpty(),
                    (costlier.isEmpty() ? "no cost" : costlier.toString()) + " above " + MOST_RATIO + " times that of "
                            + other);
        }
        return passes;
    }

    /** The metrics in which our median exceeds what the other's allows. */
    static List<Metric> costlier(Results results, String ours, String other, int messages) {
        return NOISE_PER_TURN.entrySet().stream()
                .filter(noise -> results.values(ours, noise.getKey()).median()
                        > MOST_RATIO * results.values(other, noise.getKey()).median()
                                + (double) noise.getValue() / messages)
                .map(Map.Entry::getKey)
                .toList();
    }
}
