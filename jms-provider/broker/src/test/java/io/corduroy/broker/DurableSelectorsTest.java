package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JMSPriority % 2 = 0",
                "a + 'b' = 'ab'",
                "JMSReplyTo IS NULL",
                "a = 1or NULL",
                "convert_string_expressions:a = 1"
            })
    void newerSyntaxStaysOutOfALevel3Log(String selector) {
        TestClient client = TestClient.attached(TestPartition.atLevel(3));
        int topic = client.open(TestClient.NEWS);
        client.open(TestClient.ORDERS);

        assertThat(client.failed(client.consumer(1, 1, topic, DURABLE, selector, 10, List.of()))
                        .text())
                .contains("cluster level 4");
        assertThat(client.failed(client.admin(
                                "subscription.create",
                                Map.of("topic", "news", "subscription", "audit", "selector", selector)))
                        .text())
                .contains("cluster level 4");
        assertThat(client.failed(client.admin(
                                "queue.fork", Map.of("name", "orders", "new", "even", "selector", selector)))
                        .text())
                .contains("cluster level 4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"a-b\" = 1", "hyphenated_props:a-b = 1", "no_convert_string_expressions:a = 1"})
    void foreignNamesStayOutOfALevel4Log(String selector) {
        TestPartition partition = TestPartition.atLevel(4);
        TestClient client = TestClient.attached(partition);
        int topic = client.open(TestClient.NEWS);

        assertThat(client.failed(client.consumer(1, 1, topic, DURABLE, selector, 10, List.of()))
                        .text())
                .contains("cluster level 5");

        partition.level = 5;
        partition.settle();
        client.subscribe(1, topic, DURABLE, selector);
        partition.assertRebuilt();
    }

    @ParameterizedTest
    @CsvSource({
        "3, JMSCorrelationID = 'a', 0",
        "4, JMSCorrelationID = 'a', 1",
        "4, JMSPriority % 2 = 0, 1",
        "4, JMSCorrelationID + '-' + JMSPriority = 'a-4', 1"
    })
    void replicasSelectByCorrelationBytesAndRemaindersFromLevel4(int level, String selector, int deliveries) {
        TestPartition partition = TestPartition.atLevel(level);
        TestClient client = TestClient.attached(partition);
        int topic = client.open(TestClient.NEWS);
        client.subscribe(1, topic, DURABLE, selector);
        long producer = client.producer(1);
        ByteBuffer message = MessageEncoder.encode(new MessageFields().correlationIdBytes(new byte[] {'a'}));

        client.tell(client.message(producer, client.nextSequence(producer), topic, 0, true, 4, message));
        partition.settle();

        assertThat(client.takeDeliveries()).hasSize(deliveries);
        partition.assertRebuilt();
    }
}
