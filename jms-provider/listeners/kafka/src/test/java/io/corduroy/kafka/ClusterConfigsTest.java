package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ClusterConfigsTest {

    @Test
    void configsAndAssignmentsHoldOnEveryPartitionAfterAFailover(@TempDir Path directory) throws Exception {
        try (InProcessNodes<Node> nodes = new ClusterBuilder(directory, 3)
                .set("node.partitions=3")
                .inProcess(TestNodes::start)
                .startAll()) {
            Map<String, Object> config = TestNodes.clientConfig(nodes.node(2));
            try (var producer = TestNodes.producer(config)) {
                producer.send(new ProducerRecord<>("formed", new byte[1])).get();
            }
            create(config);

            nodes.stop(1);

            assertLimited(config);
        }
    }

    private static void create(Map<String, Object> config) throws Exception {
        NewTopic limited = new NewTopic("limited", Map.of(0, List.of(1, 2), 1, List.of(2, 3), 2, List.of(3, 1)))
                .configs(Map.of("max.message.bytes", "1000", "min.insync.replicas", "2"));
        NewTopic everyReplica = new NewTopic("all", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"));
        try (Admin admin = Admin.create(config)) {
            admin.createTopics(List.of(limited)).all().get();
            assertThatThrownBy(admin.createTopics(List.of(everyReplica)).all()::get)
                    .hasCauseInstanceOf(InvalidConfigurationException.class);
        }
    }

    private static void assertLimited(Map<String, Object> config) throws Exception {
        try (var producer = TestNodes.producer(config)) {
            for (int partition = 0; partition < 3; partition++) {
                assertThatThrownBy(
                                producer.send(new ProducerRecord<>("limited", partition, null, new byte[2_000]))::get)
                        .hasCauseInstanceOf(RecordTooLargeException.class);
            }
        }
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "limited");
        try (Admin admin = Admin.create(config)) {
            assertThat(admin.describeConfigs(List.of(topic)).all().get().values())
                    .extracting(configs -> configs.get("max.message.bytes").value())
                    .containsExactly("1000");
        }
    }
}
