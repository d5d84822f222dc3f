package io.corduroy.server.metrics;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmCompilationMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A snapshot in the Prometheus text format. Shell scripts rely on integer values and on the partition label coming first,
 * so the node's own metrics do not pass through Prometheus' writer, which writes 1.0E7 and sorts the labels.
 *
 * <p>Only the JVM's metrics need Micrometer's Prometheus registry. No other class refers to it, because an application that
 * embeds the broker may have a Micrometer version without it.
 */
final class PrometheusText {

    private PrometheusText() {}

    /** The whole page: gauges and counters, histograms, and the JVM. */
    static void page(NodeSnapshot node, Consumer<String> lines) {
        metrics(node, lines);
        StringBuilder text = new StringBuilder();
        for (MetricDefinitions.Latency latency : MetricDefinitions.LATENCIES) {
            String name = latency.prometheusName();
            text.append("# HELP " + name + " " + latency.description() + "\n# TYPE " + name + " histogram\n");
            node.partitions().forEach(each -> latency.histogram().apply(each).appendTo(text, name, each.partition()));
        }
        text.append(Jvm.REGISTRY.scrape()).toString().lines().forEach(lines);
    }

    /** Initialized by the first scrape. It starts no thread and registers no listener, so it needs no closing. */
    private static final class Jvm {
        static final PrometheusMeterRegistry REGISTRY = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

        static {
            List.of(
                            new JvmMemoryMetrics(),
                            new JvmThreadMetrics(),
                            new JvmCompilationMetrics(),
                            new ProcessorMetrics(),
                            new FileDescriptorMetrics())
                    .forEach(binder -> binder.bindTo(REGISTRY));
            for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
                FunctionTimer.builder(
                                "jvm.gc.collection",
                                collector,
                                GarbageCollectorMXBean::getCollectionCount,
                                GarbageCollectorMXBean::getCollectionTime,
                                TimeUnit.MILLISECONDS)
                        .description("Garbage collections.")
                        .tag("gc", collector.getName())
                        .register(REGISTRY);
            }
        }
    }

    static String of(MirrorMetrics.Snapshot mirror) {
        StringJoiner text = new StringJoiner("\n", "", "\n");
        write("corduroy.mirror.", MetricDefinitions.OF_MIRROR, Map.of(Tags.empty(), mirror), text::add);
        return text.toString();
    }

    /** The node's gauges and counters. */
    static void metrics(NodeSnapshot node, Consumer<String> lines) {
        write("corduroy.node.", MetricDefinitions.OF_NODE, Map.of(Tags.empty(), node), lines);
        Map<Tags, PartitionSnapshot> partitions = new LinkedHashMap<>();
        node.partitions().forEach(each -> partitions.put(Tags.of("partition", String.valueOf(each.partition())), each));
        write("corduroy.partition.", MetricDefinitions.OF_PARTITION, partitions, lines);
        MetricFamily.ALL.forEach(family -> write(family, node, lines));
    }

    private static <S> void write(MetricFamily<S> family, NodeSnapshot node, Consumer<String> lines) {
        write(family.prefix(), family.metrics(), family.members().apply(node), lines);
    }

    private static <S> void write(
            String prefix, List<Metric<S>> metrics, Map<Tags, S> members, Consumer<String> lines) {
        if (members.isEmpty()) {
            return;
        }
        for (Metric<S> metric : metrics) {
            String name = metric.prometheusName(prefix.replace('.', '_'));
            lines.accept("# HELP " + name + " " + metric.description());
            lines.accept("# TYPE " + name + (metric.counts() ? " counter" : " gauge"));
            members.forEach((tags, member) -> {
                double value = metric.value().applyAsDouble(member);
                lines.accept(name + labels(tags) + " " + (Double.isNaN(value) ? "NaN" : Long.toString((long) value)));
            });
        }
    }

    /** Values have no line breaks, because {@link MetricFamily#label} has escaped them. */
    private static String labels(Tags tags) {
        StringJoiner labels = new StringJoiner(",", "{", "}").setEmptyValue("");
        tags.stream()
                .sorted(Comparator.comparing(tag -> !tag.getKey().equals("partition")))
                .forEach(tag -> labels.add(tag.getKey() + "=\""
                        + tag.getValue().replace("\\", "\\\\").replace("\"", "\\\"") + '"'));
        return labels.toString();
    }
}
