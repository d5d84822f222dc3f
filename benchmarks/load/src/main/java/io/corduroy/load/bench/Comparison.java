package io.corduroy.load.bench;

import io.corduroy.load.report.Median;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The result table of a scenario: medians over rounds, and medians of per-round ratios, which cancel machine noise. */
final class Comparison {

    private final List<Measurement> all;

    Comparison(List<Measurement> all) {
        this.all = List.copyOf(all);
    }

    /** One line per contender. Ratios compare the first with each other one: by p99 at a fixed rate, and otherwise by throughput. */
    String table(List<String> contenders) {
        boolean atRate = all.stream().anyMatch(m -> m.offered() > 0);
        ToDoubleFunction<Measurement> compared =
                m -> atRate ? m.p(99) : m.result().perSecond();
        StringBuilder table = new StringBuilder(String.format(
                "%-14s %12s %9s %9s %9s %9s %9s %10s %10s %10s %10s %10s %10s %9s %11s%n",
                "",
                "messages/s",
                "p50 µs",
                "p99 µs",
                "p99.9 µs",
                "send p50",
                "send p99",
                "CPU µs/msg",
                "leader CPU",
                "client CPU",
                "waits/msg",
                "fsyncs/msg",
                "bytes/msg",
                "RSS MiB",
                atRate ? "p99 ratio" : "rate ratio"));
        for (String contender : contenders) {
            table.append(String.format(
                    Locale.ROOT,
                    "%-14s %,12.0f %,9.0f %,9.0f %,9.0f %,9.0f %,9.0f %10.1f %10.1f %10.1f %10.2f %10s %10s %,9.0f %11s%n",
                    contender,
                    median(contender, m -> m.result().perSecond()),
                    median(contender, m -> m.p(50)),
                    median(contender, m -> m.p(99)),
                    median(contender, m -> m.p(99.9)),
                    median(contender, m -> m.send(50)),
                    median(contender, m -> m.send(99)),
                    median(contender, m -> perMessage(m, m.server().cpuMs() * 1_000)),
                    median(contender, m -> perMessage(m, m.server().firstCpuMs() * 1_000)),
                    median(contender, m -> perMessage(m, m.driver().cpuMs() * 1_000)),
                    median(contender, m -> perMessage(m, m.server().waits())),
                    fsyncs(contender),
                    written(contender),
                    median(contender, m -> m.server().residentKib() / 1024.0),
                    contender.equals(contenders.get(0))
                            ? ""
                            : String.format(Locale.ROOT, "%.2f ×", ratio(contenders.get(0), contender, compared))));
        }
        return table.toString();
    }

    private static double perMessage(Measurement one, long sum) {
        return (double) sum / Math.max(1, one.result().received());
    }

    private String fsyncs(String contender) {
        return orUnknown(
                "%.3f",
                of(contender).stream()
                        .flatMap(m -> m.calls().stream().map(calls -> perMessage(m, calls.fsyncs())))
                        .mapToDouble(Double::doubleValue)
                        .toArray());
    }

    private String written(String contender) {
        return orUnknown(
                "%,.0f",
                of(contender).stream()
                        .flatMapToDouble(m -> m.writtenBytes().stream().mapToDouble(bytes -> perMessage(m, bytes)))
                        .toArray());
    }

    private static String orUnknown(String format, double[] counted) {
        return counted.length == 0 ? "?" : String.format(Locale.ROOT, format, Median.of(counted));
    }

    /** The median ratio of the first contender's value to the second's. */
    private double ratio(String first, String second, ToDoubleFunction<Measurement> metric) {
        return Median.of(of(first).stream()
                .mapToDouble(mine -> of(second).stream()
                        .filter(theirs -> theirs.round() == mine.round())
                        .mapToDouble(theirs -> metric.applyAsDouble(mine) / metric.applyAsDouble(theirs))
                        .findFirst()
                        .orElse(Double.NaN))
                .filter(ratio -> !Double.isNaN(ratio))
                .toArray());
    }

    private List<Measurement> of(String contender) {
        return all.stream().filter(m -> m.contender().equals(contender)).toList();
    }

    private double median(String contender, ToDoubleFunction<Measurement> metric) {
        return Median.of(of(contender).stream().mapToDouble(metric).toArray());
    }
}
