package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
@Tag("ci")
class FailoverTest {

    private static final int RECORDS = 30_000;
    private static final int PARTITIONS = 6;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void clientsFollowLeadersWhenTheirBootstrapNodeStops(boolean idempotent, @TempDir Path directory) throws Exception {
        try (InProcessNodes<Node> nodes = new ClusterBuilder(directory, 3)
                .set("node.partitions=3", "kafka.default-partitions=" + PARTITIONS)
                .inProcess(TestNodes::start)
                .startAll()) {
            produceAndReadWhileStopping(nodes.node(1), idempotent);
        }
    }

    private static void produceAndReadWhileStopping(Node node, boolean idempotent) throws Exception {
        Map<String, Object> config = TestNodes.clientConfig(node);
        Map<String, Object> producing = new HashMap<>(config);
        producing.put("enable.idempotence", idempotent);
        producing.put("max.in.flight.requests.per.connection", idempotent ? 5 : 1);
        try (var producer = TestNodes.producer(producing);
                var consumer = TestNodes.consumer(config)) {
            producer.send(record(0)).get();
            var records = Clients.read(consumer, "moving", 1);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(node::close);
            for (int i = 1; i < RECORDS; i++) {
                Future<RecordMetadata> sent = producer.send(record(i));
                if (i % 500 == 0) {
                    assertThat(sent.get().offset()).isEqualTo(i / PARTITIONS);
                }
            }
            stopped.get();
            records.addAll(Clients.read(consumer, "moving", RECORDS - 1));

            assertThat(records)
                    .hasSize(RECORDS)
                    .allMatch(each -> Long.parseLong(Clients.text(each.value()))
                            == each.offset() * PARTITIONS + each.partition());
        }
    }

    private static ProducerRecord<byte[], byte[]> record(int number) {
        return new ProducerRecord<>("moving", number % PARTITIONS, null, Clients.utf8(String.valueOf(number)));
    }
}
