package io.corduroy.load.report;

import io.corduroy.load.bare.BareServer;
import io.corduroy.load.report.Plot.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Plots latency by percentile, on an axis of 1/(1−p). Each round is a faint line, and their median a strong one. */
final class PercentilePlot {
    private static final int FEWEST_MESSAGES = 10;
    private static final double STEPS_PER_DECADE = 20;

    private PercentilePlot() {}

    /** Empty if too little was recorded. */
    static Optional<Plot> of(Results results) {
        long count =
                results.runs().stream().mapToLong(PercentilePlot::count).max().orElse(0);
        List<Point> all = results.runs().stream()
                .flatMap(run -> median(List.of(run)).stream())
                .toList();
        if (count < FEWEST_MESSAGES || all.isEmpty()) {
            return Optional.empty();
        }
        Plot plot = new Plot("Latency by percentile, " + results.scenario(), "percentile of messages", 1, count, all);
        plot.tick(1, "0");
        plot.tick(2, "50");
        for (double inverse = 10; inverse <= count; inverse *= 10) {
            plot.tick(inverse, percent(inverse));
        }
        List<String> contenders = results.contenders();
        for (int i = contenders.size() - 1; i >= 0; i--) { // the first one is drawn above the others
            String contender = contenders.get(i);
            String style = Plot.styleOf(contenders, contender);
            results.of(contender).forEach(run -> plot.faintLine(style, median(List.of(run))));
            plot.labelledLine(style, label(results, contender), median(results.right(contender)));
        }
        if (contenders.contains(BareServer.NAME)) {
            plot.footnote("×: p99 / limit");
        }
        return Optional.of(plot);
    }

    /** The median of several rounds at each percentile, up to the resolution of the smallest round. */
    static List<Point> median(List<Run> rounds) {
        long count = rounds.stream().mapToLong(PercentilePlot::count).min().orElse(0);
        List<Point> points = new ArrayList<>();
        for (int step = 0; Math.pow(10, step / STEPS_PER_DECADE) <= count; step++) {
            double inverse = Math.pow(10, step / STEPS_PER_DECADE);
            Spread us = new Spread(rounds.stream()
                    .map(run -> Run.microseconds(run.result().latencies(), 100 - 100 / inverse))
                    .toList());
            if (us.median() > 0) {
                points.add(new Point(inverse, us.median()));
            }
        }
        return points;
    }

    /** 90 for 10, 99.9 for 1,000. */
    static String percent(double inverse) {
        int decades = (int) Math.round(Math.log10(inverse));
        return String.format(Locale.ROOT, "%." + Math.max(0, decades - 2) + "f", 100 - 100 / inverse);
    }

    private static long count(Run run) {
        return run.result().latencies().getTotalCount();
    }

    private static String label(Results results, String contender) {
        if (results.right(contender).size() < results.of(contender).size()) {
            return contender + " ✗";
        }
        double distance = results.ratios(contender, BareServer.NAME, Metric.P99).median();
        return contender.equals(BareServer.NAME) || Double.isNaN(distance)
                ? contender
                : contender + " " + Metric.digits(distance) + "×";
    }
}
