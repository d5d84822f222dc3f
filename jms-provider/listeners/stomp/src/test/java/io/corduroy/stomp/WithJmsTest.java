package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a JMS application sees and sends. */
@Tag("slow")
class WithJmsTest extends StompFixture {
    @ParameterizedTest
    @CsvSource({"a:b,true", "persistent:,true", "persistent:false,false", "JMSDeliveryMode:1,false"})
    void aMessageIsPersistentUnlessItSaysOtherwise(String header, boolean persistent) throws Exception {
        connect().send(queue, "over TCP", header);
        new StompClient(webSocket()).connect("1.2").send(queue, "over WebSocket", header);

        try (JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
            assertThat(List.of(
                            consumer.receive().getJMSDeliveryMode(),
                            consumer.receive().getJMSDeliveryMode()))
                    .containsOnly(persistent ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT);
        }
    }

    @Test
    void aBareNameMeansTheTopicThatExists() throws Exception {
        try (JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            JMSConsumer subscriber = jms.createConsumer(jms.createTopic(name));
            StompClient client = connect();
            client.subscribe(name);

            client.send(name, "a");

            assertThat(client.receive().headers()).containsEntry("destination", "/topic/" + name);
            assertThat(subscriber.receiveBody(String.class)).isEqualTo("a");
        }
    }

    @Test
    void headersStayTextAndADelayApplies() throws Exception {
        connect().send(queue, "ü", "count:007", "AMQ_SCHEDULED_DELAY:50", "content-length:2", "amq-msg-type:text");
        try (JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            Message message = jms.createConsumer(jms.createQueue(name)).receive();
            assertThat(message.getBody(String.class)).isEqualTo("ü");
            assertThat(message.getObjectProperty("count")).isEqualTo("007");
            assertThat(message.getJMSDeliveryTime()).isGreaterThanOrEqualTo(message.getJMSTimestamp() + 50);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1", "1.2"})
    void textCannotEndItsHeaderOrFrame(String version) throws IOException {
        try (JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            jms.createProducer()
                    .setProperty("note", "😀\nack:x\n\n\0")
                    .setProperty("destination", "other")
                    .send(jms.createQueue(name), "a\0b");
        }
        StompClient client = raw().connect(version);
        client.subscribe(queue);
        Frame message = client.receive();
        assertThat(message.text()).isEqualTo("a\0b");
        assertThat(message.headers())
                .containsEntry("destination", queue)
                .doesNotContainKey("ack")
                .containsEntry("note", version.equals("1.0") ? "😀\\nack:x\\n\\n\uFFFD" : "😀\nack:x\n\n\uFFFD");
    }
}
