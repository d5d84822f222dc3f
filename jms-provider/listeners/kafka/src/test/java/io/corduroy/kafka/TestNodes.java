package io.corduroy.kafka;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.Node;
import io.corduroy.server.admin.AdminAuthorizer;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Nodes with a Kafka listener, for tests that need more of them than {@link TestBroker} offers. */
final class TestNodes {

    private TestNodes() {}

    static Node start(String... assignments) throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("kafka.address=127.0.0.1:0")
                .withAssignment("kafka.initial-rebalance-delay=0s")
                .withAssignment("listen.address=127.0.0.1:0")
                .with(Settings.NODE_DATA, Optional.empty());
        for (String assignment : assignments) {
            config = config.withAssignment(assignment);
        }
        Node node = Node.start(config);
        node.listen();
        return node;
    }

    /** Runs a verb with every right. */
    static List<Map<String, String>> run(Node node, AdminVerb verb, Map<String, String> arguments) throws Exception {
        CompletableFuture<List<Map<String, String>>> rows = new CompletableFuture<>();
        node.administration()
                .execute(
                        new AdminAuthorizer.Caller(AdminAuthorizer.Source.JMX, "", ""),
                        AdminRequest.parse(verb, arguments),
                        Completion.of(
                                rows::complete,
                                failure -> rows.completeExceptionally(new AssertionError(failure.text()))));
        return rows.get();
    }

    static KafkaProducer<byte[], byte[]> producer(Map<String, Object> config) {
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> config) {
        return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    static Map<String, Object> clientConfig(Node node) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                node.address(ListenerProtocol.KAFKA).orElseThrow(),
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                20,
                "retry.backoff.ms",
                10,
                "metric.reporters",
                ""));
    }
}
