package io.corduroy.load.report;

import java.util.List;

/** A bar chart of one metric for a scenario's contenders: a bar to the median and a mark for each round. */
final class Bars {

    private static final double WIDTH = 480;
    private static final double ROW = 50;
    private static final double BAR = 16;
    private static final double END = 470;

    private Bars() {}

    static Markup of(Results results, String scenario, Metric metric) {
        List<String> contenders = results.contenders(scenario);
        double greatest = results.runs().stream()
                .filter(run -> run.scenario().equals(scenario))
                .mapToDouble(metric::of)
                .filter(Double::isFinite)
                .max()
                .orElse(1);
        Markup svg = new Markup();
        svg.open("svg", "viewBox", "0 0 " + (int) WIDTH + " " + (int) (ROW * contenders.size()), "role", "img");
        svg.element("title", metric.title() + ", " + scenario);
        double top = 0;
        for (String contender : contenders) {
            svg.open("g", "class", PercentilePlot.styleOf(results, contender));
            row(svg, results, scenario, contender, metric, top, END / Math.max(greatest, 1e-9));
            svg.close();
            top += ROW;
        }
        return svg.close();
    }

    private static void row(
            Markup svg, Results results, String scenario, String contender, Metric metric, double top, double scale) {
        double median = results.median(scenario, contender, metric);
        svg.element("text", contender, "x", 0, "y", top + 18, "class", "who");
        svg.element(
                "text",
                words(results.of(scenario, contender), metric, median),
                "x",
                END,
                "y",
                top + 18,
                "class",
                "end");
        if (!Double.isNaN(median)) {
            svg.empty("rect", "class", "bar", "x", 0, "y", top + 24, "width", median * scale, "height", BAR);
        }
        for (Run run : results.of(scenario, contender)) {
            double value = metric.of(run);
            if (Double.isFinite(value)) {
                svg.empty(
                        "circle",
                        "class",
                        run.isRight() ? "dot" : "dot wrong",
                        "cx",
                        Math.max(4, value * scale),
                        "cy",
                        top + 24 + BAR / 2,
                        "r",
                        4);
            }
        }
    }

    private static String words(List<Run> runs, Metric metric, double median) {
        long wrong = runs.stream().filter(run -> !run.isRight()).count();
        return wrong == 0
                ? metric.text(median)
                : metric.text(median) + " (" + wrong + " of " + runs.size() + " rounds ✗ wrong)";
    }
}
