package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import java.nio.file.Path;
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
        List<String> zones = List.of("a", "b", "");
        try (InProcessNodes<Node> nodes = new ClusterBuilder(directory, 3)
                .setEach(node -> List.of("node.zone=" + zones.get(node - 1)))
                .inProcess(TestNodes::start)
                .startAll()) {
            PollingMember.await(() -> nodes.running().stream()
                    .allMatch(node -> node.clusterHealth().orElseThrow().isHealthy()));
            assertRacks(nodes.node(3), Map.of(1, "a", 2, "b", 3, NO_RACK));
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
