package io.corduroy.load.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The ratios at the top of a report, grouped by metric. */
final class Summary {

    private static final List<Metric> METRICS = List.of(
            Metric.PER_SECOND,
            Metric.P50,
            Metric.P99,
            Metric.P999,
            Metric.SEND_P99,
            Metric.SERVER_CPU,
            Metric.RESIDENT,
            Metric.WRITTEN,
            Metric.FSYNCS);

    private Summary() {}

    /** Omits the metrics that have no ratios. */
    static Map<Metric, List<Ratio>> of(Results results) {
        Map<Metric, List<Ratio>> all = new LinkedHashMap<>();
        for (Metric metric : METRICS) {
            List<Ratio> ratios = results.scenarios().stream()
                    .filter(scenario -> results.has(scenario, metric))
                    .flatMap(scenario -> Ratio.of(results, scenario, metric).stream())
                    .filter(ratio -> ratio.target().isPresent() || !needsTarget(ratio))
                    .toList();
            if (!ratios.isEmpty()) {
                all.put(metric, ratios);
            }
        }
        return all;
    }

    /** Whether a ratio is meaningless without a target, such as throughput at a fixed rate. */
    private static boolean needsTarget(Ratio ratio) {
        return switch (ratio.metric()) {
            case P50, P999, SEND_P99 -> true;
            case PER_SECOND -> ratio.scenario().matches("(rate|beside)-.*|first-message|killed");
            case P99, SERVER_CPU, WRITTEN, FSYNCS -> ratio.scenario().equals("first-message");
            default -> false;
        };
    }
}
