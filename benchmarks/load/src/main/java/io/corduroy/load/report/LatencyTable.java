package io.corduroy.load.report;

import io.corduroy.load.bare.BareServer;
import java.util.ArrayList;
import java.util.List;

/** Text tables of all scenarios with a fixed rate: the latency ratios to the peers, and each broker's distance from the limit. */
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
        List<String> scenarios = results.scenarios().stream()
                .filter(each -> results.of(each, results.ours()).stream().anyMatch(run -> run.number("offered") > 0))
                .toList();
        for (String scenario : scenarios) {
            results.peers(scenario).forEach(peer -> lines.add(row(results, scenario, peer)));
        }
        lines.add(
                "A saturated broker did not keep up with the offered rate, so its latency grows with the length of a turn.");
        lines.addAll(
                distances(results, scenarios.stream().filter(results::hasLimit).toList()));
        return String.join("\n", lines.stream().map(String::stripTrailing).toList()) + "\n";
    }

    private static List<String> distances(Results results, List<String> scenarios) {
        if (scenarios.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of(
                "",
                "Distance from this machine's limit, a bare server that only reads, fsyncs and forwards each message.",
                ROW.formatted("scenario", "server", "p50", "p99", "p50 / limit", "p99 / limit", "p99.9 / limit", "")));
        for (String scenario : scenarios) {
            lines.add(distance(results, scenario, BareServer.NAME));
            results.brokers(scenario).forEach(broker -> lines.add(distance(results, scenario, broker)));
        }
        return lines;
    }

    private static String distance(Results results, String scenario, String contender) {
        List<Object> cells = new ArrayList<>(List.of(scenario, contender));
        for (Metric metric : List.of(Metric.P50, Metric.P99)) {
            cells.add(metric.text(results.median(scenario, contender, metric)));
        }
        for (Metric metric : METRICS) {
            cells.add(
                    contender.equals(BareServer.NAME)
                            ? ""
                            : results.distance(scenario, contender, metric).textWithSpread());
        }
        cells.add(results.of(scenario, contender).stream().anyMatch(Run::isSaturated) ? "saturated" : "");
        return ROW.formatted(cells.toArray());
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
            cells.add(Ratio.of(results, scenario, metric, peer).textWithSpread());
        }
        cells.add(saturated.isEmpty() ? "" : "saturated: " + String.join(", ", saturated));
        return ROW.formatted(cells.toArray());
    }
}
