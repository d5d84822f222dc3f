package io.corduroy.interop.connect;

import static io.corduroy.interop.KillScenario.MESSAGES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.corduroy.harness.Postgres;
import io.corduroy.interop.Checkout;
import io.corduroy.interop.Cluster;
import io.corduroy.interop.CommittedRecords;
import io.corduroy.interop.KillScenario;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the manual's distributed Connect worker and Debezium connector on three nodes, with the rights it names. */
@Tag("full")
class DebeziumTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int ROWS_PER_TRANSACTION = 100;

    @ParameterizedTest(name = "exactly once: {0}")
    @ValueSource(booleans = {true, false})
    void capturesEveryRow(boolean exactlyOnce, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        String rest = "http://127.0.0.1:" + LocalPorts.reserve();
        try (Postgres database = new Postgres(directory);
                Cluster cluster = Cluster.withOperator(directory)) {
            cluster.grantOnly(Map.of("connect-*", "send,consume,create", "shop.*", "send,consume,create"));
            database.execute("CREATE TABLE orders (id int PRIMARY KEY, cents int)");
            insert(database, -ROWS_PER_TRANSACTION, 0); // For the initial snapshot.
            String worker = Files.readString(Checkout.example("connect.properties"))
                    + """
                    bootstrap.servers=%s
                    listeners=%s
                    exactly.once.source.support=%s
                    """.formatted(cluster.bootstrap(), rest, exactlyOnce ? "enabled" : "disabled");

            try (CommittedRecords changes = new CommittedRecords(cluster.bootstrap(), "shop.public.orders");
                    KillScenario scenario = new KillScenario(
                            cluster, changes, () -> Workers.start(directory, ConnectDistributed.class, worker))) {
                scenario.await("the worker accepts the connector", () -> submit(rest, database.port));
                scenario.awaitKeys(ROWS_PER_TRANSACTION);
                scenario.run(MESSAGES, (from, to) -> {
                    insert(database, from, to);
                    return ROWS_PER_TRANSACTION + to;
                });

                List<Integer> ids = new ArrayList<>();
                for (var change : changes.read()) {
                    JsonNode row = JSON.readTree(change.value()).required("after");
                    ids.add(row.required("id").asInt());
                    assertThat(row.required("cents").asInt())
                            .isEqualTo(500 + row.required("id").asInt());
                }
                assertThat(exactlyOnce ? ids : ids.stream().distinct().toList())
                        .isEqualTo(IntStream.range(-ROWS_PER_TRANSACTION, MESSAGES)
                                .boxed()
                                .toList());
            }
        }
    }

    private static void insert(Postgres database, int from, int to) throws SQLException {
        StringBuilder sql = new StringBuilder();
        for (int id = from; id < to; id += ROWS_PER_TRANSACTION) {
            sql.append("BEGIN; INSERT INTO orders SELECT id, 500 + id FROM generate_series(%d, %d) id; COMMIT;"
                    .formatted(id, Math.min(id + ROWS_PER_TRANSACTION, to) - 1));
        }
        database.execute(sql.toString());
    }

    private static boolean submit(String rest, int databasePort) throws Exception {
        String config = Files.readString(Checkout.example("debezium.json")).replace("5432", "" + databasePort);
        HttpRequest request = HttpRequest.newBuilder(URI.create(rest + "/connectors/shop/config"))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(config))
                .build();
        HttpResponse<String> response;
        try {
            response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            return false; // The worker is starting.
        }
        assertThat(response.statusCode()).as(response.body()).isNotEqualTo(400);
        return response.statusCode() / 100 == 2;
    }
}
