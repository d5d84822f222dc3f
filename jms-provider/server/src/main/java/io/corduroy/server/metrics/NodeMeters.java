package io.corduroy.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Publishes the metrics to the embedding application's Micrometer registries. */
final class NodeMeters implements MeterBinder {

    private record FamilyGauge<S>(Family<S> family, Figure<S> figure, MultiGauge gauge) {
        void publish(NodeSnapshot node) {
            List<Row<?>> rows = new ArrayList<>();
            family.members()
                    .apply(node)
                    .forEach((tags, member) ->
                            rows.add(Row.of(tags, figure.value().applyAsDouble(member))));
            gauge.register(rows, true);
        }
    }

    private final Supplier<Optional<NodeSnapshot>> latest;
    private final List<FamilyGauge<?>> gauges = new ArrayList<>();
    /** A registry holds counter sources only weakly; once a source is collected, its counter stops. */
    private final List<Supplier<Number>> sources = new ArrayList<>();

    NodeMeters(Supplier<Optional<NodeSnapshot>> latest) {
        this.latest = latest;
    }

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        for (Figure<NodeSnapshot> figure : Figures.OF_NODE) {
            bind(registry, "corduroy.node.", figure, Tags.empty(), latest);
        }
        List<Integer> partitions = latest.get().stream()
                .flatMap(node -> node.partitions().stream())
                .map(PartitionSnapshot::partition)
                .toList();
        for (int number : partitions) {
            Tags tags = Tags.of("partition", String.valueOf(number));
            for (Figure<PartitionSnapshot> figure : Figures.OF_PARTITION) {
                bind(
                        registry,
                        "corduroy.partition.",
                        figure,
                        tags,
                        () -> latest.get().flatMap(node -> node.partition(number)));
            }
        }
        Family.ALL.forEach(family -> bind(registry, family));
        latest.get().ifPresent(node -> node.partitions().forEach(partition -> bindLatencies(registry, partition)));
        latest.get().ifPresent(this::publish);
    }

    private static void bindLatencies(MeterRegistry registry, PartitionSnapshot partition) {
        for (Figures.Latency latency : Figures.LATENCIES) {
            FunctionTimer.builder(
                            "corduroy.partition." + latency.name(),
                            latency.histogram().apply(partition),
                            LatencyHistogram::count,
                            LatencyHistogram::totalNs,
                            TimeUnit.NANOSECONDS)
                    .description(latency.description())
                    .tag("partition", String.valueOf(partition.partition()))
                    .register(registry);
        }
    }

    private <S> void bind(MeterRegistry registry, Family<S> family) {
        for (Figure<S> figure : family.figures()) {
            MultiGauge gauge = MultiGauge.builder(family.prefix() + figure.name())
                    .description(figure.description())
                    .register(registry);
            gauges.add(new FamilyGauge<>(family, figure, gauge));
        }
    }

    private <S> void bind(
            MeterRegistry registry, String prefix, Figure<S> figure, Tags tags, Supplier<Optional<S>> snapshot) {
        Supplier<Number> value = () ->
                snapshot.get().map(known -> figure.value().applyAsDouble(known)).orElse(0.0);
        if (figure.counts()) {
            sources.add(value);
            AtomicLong highest = new AtomicLong(); // a snapshot lacks a partition that is being reopened
            FunctionCounter.builder(prefix + figure.name(), value, read ->
                            (double) highest.accumulateAndGet(read.get().longValue(), Math::max))
                    .description(figure.description())
                    .tags(tags)
                    .register(registry);
        } else {
            Gauge.builder(prefix + figure.name(), value)
                    .description(figure.description())
                    .tags(tags)
                    .register(registry);
        }
    }

    /** Destinations come and go: each snapshot replaces their rows. */
    synchronized void publish(NodeSnapshot node) {
        gauges.forEach(gauge -> gauge.publish(node));
    }
}
