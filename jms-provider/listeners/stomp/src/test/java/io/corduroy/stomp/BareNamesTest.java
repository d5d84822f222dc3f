package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.StompClient;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names without a prefix, as applications for Artemis write them. */
@Tag("slow")
class BareNamesTest extends StompFixture {
    BareNamesTest() {
        super(Map.of("gateway.name-syntax", "artemis"));
    }

    @Test
    void aJmsServiceCanReply() throws Exception {
        StompClient client = connect();
        client.send(name, "question", "reply-to:replies" + name);

        try (JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            Message request = jms.createConsumer(jms.createQueue(name)).receive();
            jms.createProducer().send(request.getJMSReplyTo(), "reply");
        }

        client.subscribe("replies" + name);
        assertThat(client.receive().text()).isEqualTo("reply");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ANYCAST", "MULTICAST"})
    void aSubscriberGetsTheNamesAsTheyWereWritten(String type) throws IOException {
        StompClient client = connect();
        client.subscribe(name, "subscription-type:" + type);

        client.send(name, "a", "destination-type:" + type, "reply-to:replies");

        assertThat(client.receive().headers())
                .containsEntry("destination", name)
                .containsEntry("reply-to", "replies");
    }

    @Test
    void aSubscriberThatWritesAPrefixGetsIt() throws IOException {
        StompClient client = connect();
        client.subscribe(queue);

        client.send(name, "a", "reply-to:/topic/replies");

        assertThat(client.receive().headers())
                .containsEntry("destination", queue)
                .containsEntry("reply-to", "/topic/replies");
    }
}
