package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.protocol.destination.DestinationSettings;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade changes no stored setting, and from cluster level 7 each value keeps its origin. */
class SettingOriginsTest {
    private Map<String, String> configured = Map.of("max-messages", "5");

    private TestPartition partition(int level) {
        BrokerConfig config = BrokerConfig.builder()
                .newDestinations(name -> RecordFields.settings(DestinationSettings.DEFAULTS, configured))
                .build();
        return new TestPartition(1, config, TestPartition.SMALL, 1, level);
    }

    private static Map<String, String> stat(TestClient client) {
        return client.rows("queue.stat", Map.of("name", "orders")).get(0);
    }

    @Test
    void theOriginsOfADestinationFromBelowLevel7AreUnknown() {
        TestClient client = TestClient.attached(partition(ClusterLevel.L6));
        client.done(client.admin("queue.create", Map.of("name", "orders", "max-deliveries", "3")));
        configured = Map.of("max-messages", "9");

        assertThat(stat(client))
                .containsEntry("max-messages", "5")
                .containsEntry("sources", "max-deliveries=unknown; max-messages=unknown");
        assertThat(stat(client).get("warnings"))
                .startsWith("max-messages=5 differs from the configured 9")
                .doesNotContain("max-deliveries");
    }

    @Test
    void originsSurviveACheckpoint() {
        TestPartition partition = partition(ClusterLevel.NEWEST);
        TestClient client = TestClient.attached(partition);
        client.done(client.admin("queue.create", Map.of("name", "orders", "max-deliveries", "3", "max-messages", "1")));
        client.done(
                client.admin("queue.alter", Map.of("name", "orders", "unset", "max-messages", "expiry-queue", "old")));
        partition.engine.checkpoint();
        partition.settle();
        partition.assertRebuilt();

        partition.crash();

        assertThat(stat(TestClient.attached(partition)))
                .containsEntry("max-messages", "5")
                .containsEntry("sources", "max-deliveries=command; expiry-queue=command; max-messages=defaults");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-*", "-*,+max-bytes,+overflow", "+max-deliveries,-overflow"})
    void theStoredTextReadsBack(String text) {
        Map<String, String> stored = new HashMap<>();

        SettingOrigins.UNKNOWN.with(text).putInto(stored);

        assertThat(stored).containsExactly(Map.entry("origins", text));
    }
}
