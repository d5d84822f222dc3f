package io.corduroy.load.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The explanation of a missed target, for the report.
 *
 * @param holds the bottleneck
 * @param needed what would have to change
 */
record Finding(Pattern scenarios, Metric metric, String holds, String needed) {

    private static final List<Finding> ALL = read();

    /** The first finding for this scenario and metric. */
    static Optional<Finding> of(String scenario, Metric metric) {
        return ALL.stream()
                .filter(each -> each.metric == metric
                        && each.scenarios.matcher(scenario).matches())
                .findFirst();
    }

    private static List<Finding> read() {
        try (InputStream yaml = Objects.requireNonNull(Finding.class.getResourceAsStream("findings.yaml"))) {
            List<?> all = (List<?>) new Load(LoadSettings.builder().build()).loadFromInputStream(yaml);
            return all.stream().map(each -> of((Map<?, ?>) each)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Finding of(Map<?, ?> entry) {
        return new Finding(
                Pattern.compile(text(entry, "scenarios")),
                Metric.valueOf(text(entry, "figure")),
                text(entry, "holds"),
                text(entry, "needed"));
    }

    private static String text(Map<?, ?> entry, String key) {
        return Objects.requireNonNull(entry.get(key), () -> "a finding without \"" + key + "\": " + entry)
                .toString()
                .strip();
    }
}
