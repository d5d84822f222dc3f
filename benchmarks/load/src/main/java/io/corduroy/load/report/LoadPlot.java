package io.corduroy.load.report;

import io.corduroy.load.report.Plot.Point;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Plots each contender's median p99 by the offered load. */
final class LoadPlot {

    private LoadPlot() {}

    /** Empty unless several rates were measured. */
    static Optional<Plot> of(List<Results> scenarios) {
        List<String> contenders = scenarios.stream()
                .flatMap(each -> each.contenders().stream())
                .distinct()
                .toList();
        List<Point> all = contenders.stream()
                .flatMap(each -> points(scenarios, each).stream())
                .toList();
        List<Double> rates = all.stream().map(Point::at).distinct().sorted().toList();
        if (rates.size() < 2) {
            return Optional.empty();
        }
        Plot plot = new Plot(
                "p99 latency by offered load",
                "p99 by offered load, in 1,000 messages/s",
                rates.get(0),
                rates.get(rates.size() - 1),
                all);
        rates.forEach(rate -> plot.tick(rate, Plot.number(rate / 1e3)));
        contenders.forEach(each -> plot.labelledLine(Plot.styleOf(contenders, each), each, points(scenarios, each)));
        return Optional.of(plot);
    }

    private static List<Point> points(List<Results> scenarios, String contender) {
        return scenarios.stream()
                .map(each -> new Point(
                        each.offered(), each.values(contender, Metric.P99).median()))
                .filter(point -> point.us() > 0)
                .sorted(Comparator.comparingDouble(Point::at))
                .toList();
    }
}
