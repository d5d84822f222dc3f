package io.corduroy.load.report;

import static io.corduroy.load.report.PercentilePlot.BOTTOM;
import static io.corduroy.load.report.PercentilePlot.HEIGHT;
import static io.corduroy.load.report.PercentilePlot.LABEL;
import static io.corduroy.load.report.PercentilePlot.LEFT;
import static io.corduroy.load.report.PercentilePlot.RIGHT;
import static io.corduroy.load.report.PercentilePlot.TOP;
import static io.corduroy.load.report.PercentilePlot.WIDTH;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A log-log plot of each contender's median p99 by the offered load. */
final class LoadPlot {
    private static final Pattern OFFERED = Pattern.compile("offered-(\\d+)");

    private LoadPlot() {}

    /** Empty unless several rates were measured. */
    static Optional<Markup> of(Results results) {
        TreeMap<Integer, String> scenarios = new TreeMap<>();
        DoubleSummaryStatistics values = new DoubleSummaryStatistics();
        for (Run run : results.runs()) {
            Matcher offered = OFFERED.matcher(run.scenario());
            if (offered.lookingAt() && Metric.P99.of(run) > 0) {
                scenarios.put(Integer.valueOf(offered.group(1)), run.scenario());
                values.accept(Metric.P99.of(run));
            }
        }
        if (scenarios.size() < 2) {
            return Optional.empty();
        }
        LogAxis x = new LogAxis(scenarios.firstKey(), scenarios.lastKey(), LEFT, RIGHT);
        LogAxis y = LogAxis.around(values.getMin(), values.getMax(), BOTTOM, TOP);
        Markup svg = new Markup().open("svg", "viewBox", "0 0 " + (int) WIDTH + " " + (int) HEIGHT, "role", "img");
        svg.element("title", "p99 latency by offered load");
        PercentilePlot.latencyGrid(svg, y);
        for (int rate : scenarios.keySet()) {
            svg.element("text", Markup.number(rate / 1e3), "x", x.at(rate), "y", BOTTOM + 22, "class", "middle");
        }
        svg.element(
                "text",
                "p99 by offered load, in 1,000 messages/s",
                "x",
                (LEFT + RIGHT) / 2,
                "y",
                BOTTOM + 46,
                "class",
                "middle soft");
        for (String contender : results.contenders()) {
            List<Double> places = new ArrayList<>();
            scenarios.forEach((rate, scenario) -> {
                double us = results.median(scenario, contender, Metric.P99);
                if (us > 0) {
                    places.addAll(List.of(x.at(rate), y.at(us)));
                }
            });
            if (!places.isEmpty()) {
                int index = results.contenders().indexOf(contender);
                svg.open("g", "class", PercentilePlot.styleOf(results, contender))
                        .empty("path", "class", "median", "d", PercentilePlot.path(places));
                svg.element("text", contender, "x", RIGHT + 12, "y", TOP + LABEL * (index + 1), "class", "who small");
                svg.close();
            }
        }
        return Optional.of(svg.close());
    }
}
