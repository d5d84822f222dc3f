package io.corduroy.load.report;

import java.util.List;
import java.util.function.Function;

/** The values of several rounds in ascending order, without the unknown ones. */
public record Spread(List<Double> values) {

    /** Sorts the values. */
    public Spread {
        values = values.stream().filter(Double::isFinite).sorted().toList();
    }

    /** NaN if there is no value. */
    public double median() {
        return values.isEmpty()
                ? Double.NaN
                : (values.get((values.size() - 1) / 2) + values.get(values.size() / 2)) / 2;
    }

    /** The median and the range of a metric. */
    String text(Metric metric) {
        return metric.text(median()) + range(metric::text);
    }

    /** The median and the range of ratios. */
    String ratioText() {
        return values.isEmpty() ? "–" : Metric.digits(median()) + "×" + range(Metric::digits);
    }

    private String range(Function<Double, String> format) {
        return values.size() < 2
                ? ""
                : " (" + format.apply(values.get(0)) + "–" + format.apply(values.get(values.size() - 1)) + ")";
    }
}
