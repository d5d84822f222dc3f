package io.corduroy.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.health.Problem;
import io.corduroy.server.health.ProblemKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonitoringFilesTest {
    private static final Pattern METRIC = Pattern.compile("\\b(corduroy|jvm|process)_[a-z0-9_]*[a-z0-9]\\b");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../distribution/src/main/dist/monitoring/alerts.yml",
                "../distribution/src/main/dist/monitoring/grafana-dashboard.json",
                "../../docs/monitoring.md"
            })
    void everyMetricThatIsNamedExists(String file) throws IOException {
        PartitionSnapshot partition = new PartitionSnapshot(
                1,
                false,
                1,
                0,
                0,
                0,
                1,
                1,
                0,
                1,
                MessageRates.NONE,
                0,
                new FlushMeter(),
                List.of(DestinationSnapshot.others(List.of())),
                true,
                TrafficCounts.NONE,
                new LatencyHistogram(),
                List.of(new SubscriptionSnapshot("news", "archive", "", true, 0, DispatchSnapshot.NONE)),
                KafkaTransactionSnapshot.NONE);
        Availability cluster = new Availability(0, 0, List.of(new Availability.Replica(1, 1, true, 0)), 0, 0);

        NodeSnapshot node = new NodeSnapshot(
                0,
                0,
                0,
                0,
                0,
                0,
                List.of(partition),
                cluster,
                List.of(),
                Map.of("client", Instant.EPOCH),
                List.of(),
                Map.of(),
                new Stalls().snapshot(0));
        StringJoiner page = new StringJoiner("\n");

        PrometheusText.page(node.withProblems(List.of(new Problem(1, ProblemKind.FENCED, ""))), page::add);
        page.add(PrometheusText.of(new MirrorMetrics.Snapshot(0, true, true, 0, 0)));

        assertThat(namesIn(Files.readString(Path.of(file)))).isNotEmpty().isSubsetOf(namesIn(page.toString()));
    }

    private static List<String> namesIn(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).distinct().toList();
    }
}
