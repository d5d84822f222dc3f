package io.corduroy.load.report;

import java.util.ArrayList;
import java.util.List;

/** One text table of the latency ratios of all scenarios with a fixed rate. */
final class LatencyTable {
    private static final List<Metric> METRICS = List.of(Metric.P50, Metric.P99, Metric.P999);
    private static final String ROW = "%-20s %-14s %10s %10s  %-22s %-22s %-22s %s";

    private LatencyTable() {}

    static String of(Results results) {
        List<String> lines = new ArrayList<>();
        lines.add("Latency of " + results.ours()
                + " divided by the peer's: the median and range of the rounds. Below 1 is better.");
        lines.add(ROW.formatted(
                "scenario", "peer", "our p99", "peer's p99", "p50 ratio", "p99 ratio", "p99.9 ratio", ""));
        for (String scenario : results.scenarios()) {
            if (results.of(scenario, results.ours()).stream().anyMatch(run -> run.number("offered") > 0)) {
                results.peers(scenario).forEach(peer -> lines.add(row(results, scenario, peer)));
            }
        }
        lines.add(
                "A saturated broker did not keep up with the offered rate, so its latency grows with the length of a turn.");
        return String.join("\n", lines.stream().map(String::stripTrailing).toList()) + "\n";
    }

    private static String row(Results results, String scenario, String peer) {
        List<Object> cells = new ArrayList<>(List.of(scenario, peer));
        List<String> saturated = new ArrayList<>();
        for (String contender : List.of(results.ours(), peer)) {
            cells.add(Metric.P99.text(results.median(scenario, contender, Metric.P99)));
            List<Run> runs = results.of(scenario, contender);
            long count = runs.stream().filter(Run::isSaturated).count();
            if (count > 0) {
                saturated.add(contender + " in " + count + " of " + runs.size());
            }
        }
        for (Metric metric : METRICS) {
            Ratio ratio = Ratio.of(results, scenario, metric, peer);
            cells.add(ratio.text() + (ratio.spread().isEmpty() ? "" : " (" + ratio.spread() + ")"));
        }
        cells.add(saturated.isEmpty() ? "" : "saturated: " + String.join(", ", saturated));
        return ROW.formatted(cells.toArray());
    }
}
