package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurableSelectorsTest {
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);

    @ParameterizedTest
    @ValueSource(strings = {"JMSExpiration = 0", "JMSPriority > --1"})
    void extensionsSelect(String selector) {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        int topic = client.open(TestClient.NEWS);
        client.subscribe(1, topic, DURABLE, selector);

        client.send(client.producer(1), topic, "a");

        assertThat(client.takeDeliveries()).hasSize(1);
        partition.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"a-b\" = 1", "hyphenated_props:a-b = 1", "no_convert_string_expressions:a = 1"})
    void foreignNamesAreStored(String selector) {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        int topic = client.open(TestClient.NEWS);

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
