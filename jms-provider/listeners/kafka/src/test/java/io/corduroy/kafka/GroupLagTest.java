package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class GroupLagTest {
    @Test
    void lagAndOwnersAppearInCommandsAndMetrics() throws Exception {
        try (Node node = TestNodes.start("node.partitions=3");
                Admin admin = Admin.create(TestNodes.clientConfig(node));
                var producer = TestNodes.producer(TestNodes.clientConfig(node))) {
            Clients.create(admin, "orders", 1);
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>("orders", Clients.utf8("m" + i)))
                        .get();
            }
            Map<String, String> reset = Map.of("group", "g", "position", "1", "topic", "orders");
            TestNodes.run(node, AdminVerb.GROUP_RESET, reset);
            Map<String, Object> config = TestNodes.clientConfig(node);
            config.putAll(Map.of("group.id", "g", "client.id", "c", "enable.auto.commit", false));
            CompletableFuture<String> first = new CompletableFuture<>();

            PollingMember member = new PollingMember(TestNodes.consumer(config), "orders", first::complete);

            assertThat(first.get()).isEqualTo("m1");
            assertThat(TestNodes.run(node, AdminVerb.GROUP_DESCRIBE, Map.of("group", "g"))
                            .get(0))
                    .containsEntry("lag", "2")
                    .containsEntry("client-id", "c");
            assertThatThrownBy(() -> TestNodes.run(node, AdminVerb.GROUP_RESET, reset))
                    .hasMessageContaining("has members");
            PollingMember.await(() -> {
                node.metrics().sample();
                return node.metrics().text().contains("corduroy_group_lag{");
            });
            assertThat(node.metrics().text()).containsPattern("corduroy_group_lag.*group=\"g\".*topic=\"orders\"} 2\n");
            member.stop();
        }
    }
}
