package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A released cluster without a secret is upgraded and gets one by the steps of the manual, while a released client sends. */
@Tag("full")
@Tag("ci")
final class ReleasedSecretTest {
    private static final String SECRET = "cluster.secret: known-to-all-three-nodes\n";
    private static final List<String> STEPS =
            List.of(SECRET + "cluster.authentication: off", SECRET + "cluster.authentication: optional", SECRET);

    private final List<BrokerProcess> nodes = new ArrayList<>();
    private int sent;

    @AfterEach
    void stopNodes() {
        nodes.forEach(BrokerProcess::close);
    }

    @Test
    void keepsItsQuorumAndItsMessages(@TempDir Path directory) throws Exception {
        Build released = Release.newest().build();
        Path config = Files.writeString(directory.resolve("corduroy.yaml"), "");
        int port = LocalPorts.reserve(6);
        String peers = "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(port, port + 2, port + 4);
        for (int id = 1; id <= 3; id++) {
            nodes.add(released.server(directory.resolve("node-" + id), "node.id=" + id, peers, "--config=" + config));
            nodes.get(id - 1).start();
        }
        String url = nodes.stream()
                .map(node -> node.url().replace("corduroy://", ""))
                .collect(Collectors.joining(",", "corduroy://", "?connectAttempts=100"));

        try (JMSContext client = released.client(url).createContext()) {
            Queue orders = client.createQueue("orders");
            for (String step : STEPS) {
                Files.writeString(config, step);
                for (BrokerProcess node : nodes) {
                    node.terminate(60_000);
                    client.createProducer().send(orders, "order " + sent++); // needs both other nodes
                    node.useJar(Build.current().jar());
                    node.start();
                    awaitHealth(url);
                }
            }

            JMSConsumer consumer = client.createConsumer(orders);
            for (int i = 0; i < sent; i++) {
                assertThat(consumer.receiveBody(String.class)).isEqualTo("order " + i);
            }
        }
    }

    private static void awaitHealth(String url) throws Exception {
        try (Admin admin = new Admin(Build.current(), url)) {
            Await.until(
                    "all nodes are present and in sync",
                    () -> admin.ask(AdminVerb.CLUSTER_STATUS, Map.of()).stream()
                            .allMatch(node -> "here".equals(node.get(AdminColumn.PRESENCE.key()))
                                    && node.getOrDefault("offline", "").isEmpty()
                                    && node.getOrDefault("under-replicated", "").isEmpty()));
        }
    }
}
