package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class TopicAdministrationTest {
    @Test
    void describesTheCluster() throws Exception {
        try (TestBroker broker = TestBroker.start(Map.of());
                Admin admin = broker.admin()) {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(node -> node.host() + ":" + node.port())
                    .containsExactly(broker.bootstrap());
        }
    }
}
