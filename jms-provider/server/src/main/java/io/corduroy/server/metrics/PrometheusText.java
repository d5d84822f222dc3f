package io.corduroy.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A snapshot in the Prometheus text format. Only this class refers to Micrometer's Prometheus registry, and it is loaded only when the
 * metrics port is on: an application that embeds the broker may have a Micrometer version without that registry.
 */
final class PrometheusText {

    private static final Pattern PARTITION_LAST = Pattern.compile("\\{(.*),(partition=\"\\d+\")}$", Pattern.DOTALL);

    /** One registry per scrape, so that deleted destinations and moved partitions leave no series behind. */
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private PrometheusText() {}

    static String of(NodeSnapshot node) {
        PrometheusText text = new PrometheusText();
        try {
            return text.scrape(node);
        } finally {
            text.registry.close();
        }
    }

    private String scrape(NodeSnapshot node) {
        add("corduroy.node.", Figures.OF_NODE, Tags.empty(), node);
        for (PartitionSnapshot partition : node.partitions()) {
            Tags tags = Tags.of("partition", String.valueOf(partition.partition()));
            add("corduroy.partition.", Figures.OF_PARTITION, tags, partition);
            for (DestinationSnapshot destination : partition.destinations()) {
                Tags named = tags.and("kind", destination.kind(), "name", destination.name());
                add("corduroy.destination.", Figures.OF_DESTINATION, named, destination);
            }
        }
        return Arrays.stream(registry.scrape().split("\n", -1))
                .map(line -> line.isEmpty() || line.startsWith("#") ? line : stableForm(line))
                .collect(Collectors.joining("\n"));
    }

    private <S> void add(String prefix, List<Figure<S>> figures, Tags tags, S snapshot) {
        for (Figure<S> figure : figures) {
            double value = figure.value().applyAsDouble(snapshot);
            if (figure.counts()) {
                Counter.builder(prefix + figure.name())
                        .description(figure.description())
                        .tags(tags)
                        .register(registry)
                        .increment(value);
            } else {
                Gauge.builder(prefix + figure.name(), () -> value)
                        .description(figure.description())
                        .tags(tags)
                        .register(registry);
            }
        }
    }

    /** Shell scripts rely on integer values and on the partition label coming first; the registry writes 1.0E7 and sorts labels. */
    private static String stableForm(String sample) {
        int space = sample.lastIndexOf(' ');
        String series = PARTITION_LAST.matcher(sample.substring(0, space)).replaceFirst("{$2,$1}");
        String value = sample.substring(space + 1);
        boolean finite = Character.isDigit(value.charAt(value.length() - 1));
        return series + " " + (finite ? new BigDecimal(value).toBigInteger().toString() : value);
    }
}
