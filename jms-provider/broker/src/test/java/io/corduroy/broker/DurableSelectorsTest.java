package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.SubscriptionSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurableSelectorsTest {
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);

    @ParameterizedTest
    @ValueSource(strings = {"JMSExpiration = 0", "JMSPriority > --1"})
    void extensionsStayOutOfALevel1Log(String selector) {
        TestClient client = TestClient.attached(TestPartition.atLevel(1));
        int topic = client.open(TestClient.NEWS);

        assertThat(client.failed(client.consumer(1, 1, topic, DURABLE, selector, 10, List.of()))
                        .text())
                .contains("cluster level 2");
        assertThat(client.failed(client.admin(
                                "subscription.create",
                                Map.of("topic", "news", "subscription", "audit", "selector", selector)))
                        .text())
                .contains("cluster level 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JMSExpiration = 0", "JMSPriority > --1"})
    void extensionsSelectAtLevel2(String selector) {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        int topic = client.open(TestClient.NEWS);
        client.subscribe(1, topic, DURABLE, selector);

        client.send(client.producer(1), topic, "a");

        assertThat(client.takeDeliveries()).hasSize(1);
        partition.assertRebuilt();
    }
}
