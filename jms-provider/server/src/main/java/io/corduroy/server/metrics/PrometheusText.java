package io.corduroy.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmCompilationMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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

    static String of(NodeSnapshot node) {
        StringBuilder text = new StringBuilder();
        metrics(node, line -> text.append(line).append('\n'));
        return text.toString();
    }

    static String of(MirrorMetrics.Snapshot mirror) {
        PrometheusText text = new PrometheusText();
        try {
            text.add("corduroy.mirror.", MetricDefinitions.OF_MIRROR, Tags.empty(), mirror);
            return text.registry
                    .scrape()
                    .lines()
                    .map(line -> (line.isEmpty() || line.startsWith("#") ? line : stableForm(line)) + "\n")
                    .collect(Collectors.joining());
        } finally {
            text.registry.close();
        }
    }

    private static void metrics(NodeSnapshot node, Consumer<String> lines) {
        PrometheusText text = new PrometheusText();
        try {
            text.scrape(node, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            text.registry.close();
        }
    }

    private void scrape(NodeSnapshot node, Consumer<String> lines) throws IOException {
        add("corduroy.node.", MetricDefinitions.OF_NODE, Tags.empty(), node);
        for (PartitionSnapshot partition : node.partitions()) {
            Tags tags = Tags.of("partition", String.valueOf(partition.partition()));
            add("corduroy.partition.", MetricDefinitions.OF_PARTITION, tags, partition);
        }
        MetricFamily.ALL.forEach(family -> add(family, node));
        registry.scrape(
                new Lines(line -> lines.accept(line.isEmpty() || line.startsWith("#") ? line : stableForm(line))));
    }

    /** Cuts UTF-8 into lines. */
    private static final class Lines extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final Consumer<String> action;

        Lines(Consumer<String> action) {
            this.action = action;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            int start = offset;
            for (int i = offset; i < offset + length; i++) {
                if (bytes[i] == '\n') {
                    line.write(bytes, start, i - start);
                    action.accept(line.toString(StandardCharsets.UTF_8));
                    line.reset();
                    start = i + 1;
                }
            }
            line.write(bytes, start, offset + length - start);
        }
    }

    private <S> void add(MetricFamily<S> family, NodeSnapshot node) {
        family.members().apply(node).forEach((tags, member) -> add(family.prefix(), family.metrics(), tags, member));
    }

    private <S> void add(String prefix, List<Metric<S>> metrics, Tags tags, S snapshot) {
        for (Metric<S> metric : metrics) {
            double value = metric.value().applyAsDouble(snapshot);
            if (metric.counts()) {
                Counter.builder(prefix + metric.name())
                        .description(metric.description())
                        .tags(tags)
                        .register(registry)
                        .increment(value);
            } else {
                Gauge.builder(prefix + metric.name(), () -> value)
                        .description(metric.description())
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
