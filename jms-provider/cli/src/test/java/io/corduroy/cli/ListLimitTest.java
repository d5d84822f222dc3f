package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListLimitTest {
    @Test
    void theLimitOfAListCountsTheRowsOfAllLogPartitions() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.inMemory(Map.of("node.partitions", "3"));
                AdminConnection admin =
                        (AdminConnection) new CorduroyConnectionFactory(broker.url()).createConnection()) {
            for (String name : List.of("f", "e", "d", "c", "b", "a")) {
                admin.administer(AdminVerb.QUEUE_CREATE, Map.of("name", name));
                admin.administer(AdminVerb.TOPIC_CREATE, Map.of("name", name));
                admin.administer(AdminVerb.TOPIC_BIND, Map.of("topic", name, "queue", name));
            }

            assertThat(List.of(
                            AdminVerb.QUEUE_LIST,
                            AdminVerb.TOPIC_LIST,
                            AdminVerb.SUBSCRIPTION_LIST,
                            AdminVerb.TOPIC_BINDINGS))
                    .allSatisfy(verb -> assertThat(admin.administer(verb, Map.of("limit", "2")))
                            .extracting(row -> row.getOrDefault("name", row.get("topic")))
                            .containsExactly("a", "b"));
        }
    }
}
