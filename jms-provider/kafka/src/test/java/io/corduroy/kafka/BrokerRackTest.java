package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.Node;
import io.corduroy.transport.LocalPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerRackTest {
    private static final String NO_RACK = "(no rack)";

    @Test
    void aStandaloneServerReportsItsZone() throws Exception {
        try (Node node = TestNodes.start("node.zone=eu-1a")) {
            assertRacks(node, Map.of(1, "eu-1a"));
        }
    }

    @Test
    @Tag("full")
    void aClusterReportsTheZoneOfEachNodeThatHasOne(@TempDir Path directory) throws Exception {
        int port = LocalPorts.reserve(6);
        String members =
                "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(port, port + 2, port + 4);
        List<Node> nodes = new ArrayList<>();
        try {
            for (String zone : List.of("a", "b", "")) {
                int id = nodes.size() + 1;
                nodes.add(TestNodes.start(
                        "node.id=" + id, members, "node.zone=" + zone, "node.data=" + directory.resolve("node-" + id)));
            }
            PollingMember.await(() -> nodes.stream()
                    .allMatch(node -> node.clusterHealth().orElseThrow().isHealthy()));
            assertRacks(nodes.get(2), Map.of(1, "a", 2, "b", 3, NO_RACK));
        } finally {
            nodes.forEach(Node::close);
        }
    }

    private static void assertRacks(Node node, Map<Integer, String> expected) throws Exception {
        Map<String, Object> config = TestNodes.clientConfig(node);
        try (var producer = TestNodes.producer(config)) {
            producer.send(new ProducerRecord<>("formed", new byte[1])).get();
        }
        try (var consumer = TestNodes.consumer(config);
                Admin admin = Admin.create(config)) {
            assertThat(racks(List.of(consumer.partitionsFor("formed").get(0).replicas())))
                    .as("Metadata")
                    .isEqualTo(expected);
            assertThat(racks(admin.describeCluster().nodes().get()))
                    .as("DescribeCluster")
                    .isEqualTo(expected);
            for (int id : expected.keySet()) {
                assertThat(configuredRack(admin, "" + id)).isEqualTo(expected.get(id));
            }
            assertThat(configuredRack(admin, "")).as("the cluster's defaults").isEqualTo(NO_RACK);
        }
    }

    private static Map<Integer, String> racks(Collection<org.apache.kafka.common.Node> brokers) {
        return brokers.stream()
                .collect(Collectors.toMap(each -> each.id(), each -> each.hasRack() ? each.rack() : NO_RACK));
    }

    private static String configuredRack(Admin admin, String broker) throws Exception {
        ConfigEntry rack = admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.BROKER, broker)))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get("broker.rack");
        return rack == null ? NO_RACK : rack.value();
    }
}
