package io.corduroy.load.report;

import io.corduroy.load.bare.BareServer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Results as Markdown tables whose columns are aligned for a console. */
final class Tables {
    private static final List<Metric> PERCENTILES = List.of(Metric.P50, Metric.P99, Metric.P999);

    private Tables() {}

    /** For each known metric, every contender's values, and the first one's ratios to the others. */
    static String of(Results results) {
        List<String> contenders = results.contenders();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("metric", "contender", "median (range)", contenders.get(0) + " / it", ""));
        for (Metric metric : Metric.values()) {
            String title = metric.title();
            for (String each : contenders) {
                Spread values = results.values(each, metric);
                if (metric == Metric.PER_SECOND || !values.values().isEmpty()) {
                    String ratio = each.equals(contenders.get(0))
                            ? ""
                            : results.ratios(contenders.get(0), each, metric).ratioText();
                    rows.add(List.of(
                            title,
                            each,
                            values.text(metric),
                            ratio,
                            metric == Metric.PER_SECOND ? remarks(results, each) : ""));
                    title = "";
                }
            }
        }
        return results.scenario() + ":\n" + aligned(rows);
    }

    /** The latency ratios of the first contender to each other one, and of each other one to the bare server. */
    static String latencies(List<Results> scenarios) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("scenario", "latency of", "divided by that of", "p50", "p99", "p99.9", ""));
        for (Results results : scenarios) {
            List<String> contenders = results.contenders();
            for (String first : contenders) {
                for (String second : contenders) {
                    if (!first.equals(second) && (first.equals(contenders.get(0)) || second.equals(BareServer.NAME))) {
                        List<String> row = new ArrayList<>(List.of(results.scenario(), first, second));
                        PERCENTILES.forEach(metric ->
                                row.add(results.ratios(first, second, metric).ratioText()));
                        row.add((remarks(results, first) + " " + remarks(results, second)).strip());
                        rows.add(row);
                    }
                }
            }
        }
        return aligned(rows);
    }

    private static String remarks(Results results, String contender) {
        List<Run> runs = results.of(contender);
        int wrong = runs.size() - results.right(contender).size();
        long saturated = runs.stream().filter(Run::isSaturated).count();
        if (wrong == 0 && saturated == 0) {
            return "";
        }
        return contender + (wrong > 0 ? " WRONG in " + wrong : " saturated in " + saturated) + " of " + runs.size();
    }

    private static String aligned(List<List<String>> rows) {
        StringBuilder format = new StringBuilder("|");
        StringBuilder rule = new StringBuilder("|");
        IntStream.range(0, rows.get(0).size()).forEach(column -> {
            int width = rows.stream().mapToInt(row -> row.get(column).length()).reduce(1, Math::max);
            format.append(" %-" + width + "s |");
            rule.append("-".repeat(width + 2) + "|");
        });
        List<String> lines = new ArrayList<>();
        rows.forEach(row -> lines.add(format.toString().formatted(row.toArray())));
        lines.add(1, rule.toString());
        return String.join("\n", lines) + "\n";
    }
}
