package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a JMS application sees and sends, with {@code stomp.force-persistent}. */
@Tag("slow")
class WithJmsTest extends StompFixture {
    WithJmsTest() {
        super(Map.of("stomp.force-persistent", "true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:b", "persistent:false", "JMSDeliveryMode:1"})
    void everyMessageIsPersistent(String header) throws IOException {
        StompClient client = connect();
        client.send(queue, "a", header);
        client.subscribe(queue);
        assertThat(client.receive().headers()).containsEntry("persistent", "true");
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
