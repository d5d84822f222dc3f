package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ProcessWatch;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three server processes, scraped by the {@code prometheus} on the PATH with the shipped rules. */
@Tag("full")
class ClusterOperationsTest extends OperationsContract {
    private static final Path MONITORING =
            Path.of("../distribution/src/main/dist/monitoring").toAbsolutePath();
    /** A metrics port per node, and one for Prometheus. */
    private static final int FIRST_PORT = LocalPorts.reserve(4);

    @TempDir
    private static Path directory;

    private static Servers servers;

    @BeforeAll
    static void startAll() throws Exception {
        servers = new ClusterBuilder(directory, 3)
                .set("node.partitions=3", "log.segment-size=8MiB")
                .setEach(node -> List.of("metrics.http-port=" + (FIRST_PORT + node)))
                .processes();
        startMissing();
    }

    @AfterAll
    static void stopAll() {
        servers.close();
    }

    private static void startMissing() throws Exception {
        servers.startTogether();
        for (String url : servers.urls()) {
            Await.until(
                    "the cluster is healthy",
                    () -> CommandRun.of("cluster", "status", "--check", "--url", url)
                                    .status()
                            == 0);
        }
        try (Connection connection =
                new CorduroyConnectionFactory(servers.urls().get(0)).createConnection()) {
            Await.until("the preferred replicas lead, so that no handover interrupts a command", () -> {
                List<Map<String, String>> partitions =
                        ((AdminConnection) connection).administer(AdminVerb.CLUSTER_PARTITIONS, Map.of());
                return partitions.stream()
                        .allMatch(row -> String.valueOf(row.get("replicas")).startsWith(row.get("leader") + " "));
            });
        }
    }

    private static String address(int offset) {
        return "127.0.0.1:" + (FIRST_PORT + offset);
    }

    @Override
    List<String> urls() {
        return servers.urls();
    }

    @Test
    void theShippedAlertsFireWhenANodeIsKilled() throws Exception {
        run("queue", "create", "watched", "--partitions", "3");
        run("queue", "pause", "watched");
        run("message", "send", "watched", "--text", "a");
        Process prometheus = startPrometheus();
        ProcessWatch watch = ProcessWatch.ofServer(
                prometheus, "Prometheus", () -> ProcessWatch.tail(directory.resolve("prometheus.log")));
        try {
            awaitResult("sum(up) == 3 and sum(corduroy_partition_leader) == 3");
            awaitResult("sum(corduroy_destination_sent_total{name='watched'}) == 1");
            awaitResult("absent(ALERTS{alertname=~'CorduroyNodeDown|CorduroyPartitions.*'})");
            assertThat(dashboardQueries())
                    .isNotEmpty()
                    .allSatisfy(each -> assertThat(query(each)).contains("success"));

            servers.kill(3);
            try {
                awaitResult("ALERTS{alertname='CorduroyNodeDown',alertstate='firing',instance='" + address(3) + "'}");
                awaitResult("ALERTS{alertname='CorduroyPartitionsUnderReplicated',alertstate='firing'}");
                awaitResult(
                        "ALERTS{alertname='CorduroyNodeProblem',node_id='3',kind='node-unreachable',severity='warning'}");
                awaitResult("sum(resets(corduroy_destination_sent_total[10m])) == 0");
                assertThat(run("queue", "diagnose", "watched").lines())
                        .filteredOn(line -> line.contains("paused"))
                        .hasSize(3);
                assertThat(run("connection", "list")).contains("connected");
            } finally {
                startMissing();
            }
        } finally {
            watch.expectExit();
            prometheus.destroyForcibly().waitFor();
        }
    }

    private static Process startPrometheus() throws IOException {
        String targets = String.join("\", \"", address(1), address(2), address(3));
        String shipped = Files.readString(MONITORING.resolve("prometheus.yml"));
        assertThat(shipped).contains("[\"127.0.0.1:9780\"]");
        Path config = Files.writeString(
                directory.resolve("prometheus.yml"),
                shipped.replace("127.0.0.1:9780", targets).replace("15s", "3s"));
        Files.copy(MONITORING.resolve("alerts.yml"), directory.resolve("alerts.yml"));
        return new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=" + address(0),
                        "--log.level=warn")
                .redirectError(directory.resolve("prometheus.log").toFile())
                .start();
    }

    private static List<String> dashboardQueries() throws IOException {
        List<String> queries = new ArrayList<>();
        try (JsonParser json = new JsonFactory()
                .createParser(MONITORING.resolve("grafana-dashboard.json").toFile())) {
            while (json.nextToken() != null) {
                if ("expr".equals(json.currentName())) {
                    queries.add(json.nextTextValue().replace("$job", "corduroy").replace("$__rate_interval", "1m"));
                }
            }
        }
        return queries;
    }

    private static String query(String expression) {
        URI uri = URI.create("http://" + address(0) + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        try (InputStream in = uri.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString(); // Prometheus is starting, or the query is invalid
        }
    }

    private static void awaitResult(String expression) throws Exception {
        Await.until(
                "Prometheus has a result for " + expression,
                () -> query(expression).contains("\"value\""));
    }
}
