package io.corduroy.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.DestinationName;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PrometheusTextTest {

    @Test
    void everyMetricHasItsDeclaredNameAndAnIntegerValue() {
        MessageRates rates = new MessageRates(0, 0);
        DestinationSnapshot queue = new DestinationSnapshot(
                "queue",
                "a \\\n$1}",
                1,
                1,
                0,
                0,
                0,
                rates,
                new TrafficCounts(12_345_678_901L, 0, 0, 0, 0, 0, 0),
                0,
                DispatchSnapshot.NONE,
                0);
        PartitionSnapshot partition = new PartitionSnapshot(
                2,
                false,
                1,
                0,
                0,
                0,
                1,
                1,
                0,
                1,
                rates,
                0,
                new FlushMeter(),
                List.of(queue),
                true,
                TrafficCounts.NONE,
                new LatencyHistogram(),
                List.of(),
                KafkaTransactionSnapshot.NONE);
        List<String> names = new ArrayList<>();
        MetricDefinitions.OF_NODE.forEach(metric -> names.add(metric.prometheusName("corduroy_node_")));
        MetricDefinitions.OF_PARTITION.forEach(metric -> names.add(metric.prometheusName("corduroy_partition_")));
        MetricDefinitions.OF_DESTINATION.forEach(metric -> names.add(metric.prometheusName("corduroy_destination_")));

        List<String> lines = new ArrayList<>();
        PrometheusText.metrics(NodeSnapshot.of(List.of(partition), List.of()), lines::add);

        assertThat(lines.stream().filter(line -> !line.startsWith("#")))
                .contains(
                        "corduroy_destination_sent_total{partition=\"2\",kind=\"queue\",name=\"a \\\\\\\\n$1}\"} 12345678901")
                .allMatch(line -> line.matches(".* -?\\d+"))
                .map(line -> line.split("[ {]", 2)[0])
                .containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void aLabelLongerThanADestinationNameIsShortenedAndStaysDistinct() {
        String longest = "n".repeat(DestinationName.MAX_NAME_LENGTH);
        String start = "s".repeat(60_000);

        assertThat(MetricFamily.label(longest)).isEqualTo(longest);
        assertThat(MetricFamily.label(start + 1))
                .hasSizeLessThanOrEqualTo(longest.length())
                .startsWith("sss")
                .isNotEqualTo(MetricFamily.label(start + 2));
    }

    @Test
    void onlyTheMetricsPortNeedsTheRegistry() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("micrometer-registry-prometheus")) {
                classPath.add(Path.of(entry).toUri().toURL());
            }
        }
        Supplier<CompletableFuture<?>> source = CompletableFuture::new;
        Supplier<List<?>> problems = List::of;
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> check = loader.loadClass(ScrapeCheck.class.getName());
            Object open = check.getField("OPEN").get(null);
            Method start = loader.loadClass(NodeMetrics.class.getName())
                    .getMethod("start", Supplier.class, Supplier.class, Optional.class, int.class, check);

            ((AutoCloseable) start.invoke(null, source, problems, Optional.empty(), 0, open)).close();

            assertThatThrownBy(() -> start.invoke(null, source, problems, Optional.empty(), 1, open))
                    .cause()
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("metrics.http-port", "micrometer-registry-prometheus");
        }
    }
}
