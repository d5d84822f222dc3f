package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A NON_PERSISTENT send at a limit either throws or is delivered, although it does not normally wait for its result. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class RejectedProducerTest {
    private static final int WINDOW = 8_192;

    private Node node;
    private AdminConnection connection;
    private Session session;
    private MessageProducer producer;
    private int returned;

    private void start(NodeConfig config) throws Exception {
        node = Node.start(config.with("node.id", "7144", "test").with("listen.address", "127.0.0.1:0", "test"));
        connection = (AdminConnection)
                new CorduroyConnectionFactory(node.listen().replace("corduroy:", "tcp:")).createConnection();
        connection.start();
        session = connection.createSession();
        producer = session.createProducer(null);
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        node.close();
    }

    private void send(Destination destination, int bodyChars) throws JMSException {
        Message message = session.createTextMessage("x".repeat(bodyChars));
        message.setIntProperty("n", returned);
        producer.send(destination, message);
        returned++;
    }

    private String sendUntilRejected(Destination destination, int bodyChars) throws JMSException {
        while (true) {
            try {
                send(destination, bodyChars);
            } catch (ResourceAllocationException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    private void assertReceivesAll(MessageConsumer consumer) throws JMSException {
        for (int n = 0; n < returned; n++) {
            Message message = consumer.receive(10_000);
            assertThat(message).as("message %d of %d", n, returned).isNotNull();
            assertThat(message.getIntProperty("n")).isEqualTo(n);
        }
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {50, WINDOW + 2_000})
    void theFirstSendBeyondMaxMessagesThrows(int limit) throws Exception {
        start(NodeConfig.defaults());
        connection.administer(AdminVerb.QUEUE_CREATE, Map.of("name", "q", "max-messages", String.valueOf(limit)));
        Queue queue = session.createQueue("q");

        assertThat(sendUntilRejected(queue, 1)).contains("max-messages");

        assertThat(returned).isEqualTo(limit);
        assertReceivesAll(session.createConsumer(queue));
    }

    @Test
    void aLimitThatIsSetLaterIsExceededByOneWindowAtMost() throws Exception {
        start(NodeConfig.defaults());
        Queue queue = session.createQueue("q");
        send(queue, 1);
        connection.administer(AdminVerb.QUEUE_ALTER, Map.of("name", "q", "max-messages", "1"));

        assertThat(sendUntilRejected(queue, 1)).contains("max-messages");

        assertThat(returned).isBetween(2, 2 + WINDOW);
        assertReceivesAll(session.createConsumer(queue));
    }

    @Test
    void theLimitOfAWildcardSubscriptionCountsToo() throws Exception {
        start(NodeConfig.defaults());
        MessageConsumer consumer = session.createSharedDurableConsumer(session.createTopic("t.*"), "s");
        consumer.close();
        connection.administer(AdminVerb.TOPIC_ALTER, Map.of("name", "corduroy.wildcard:t.*", "max-messages", "50"));

        sendUntilRejected(session.createTopic("t.a"), 1);

        assertThat(returned).isEqualTo(50);
        assertReceivesAll(session.createSharedDurableConsumer(session.createTopic("t.*"), "s"));
    }

    @Test
    void aSendWithoutAKeyToACompactedStreamThrowsAfterOnesWithAKey() throws Exception {
        start(NodeConfig.defaults());
        connection.administer(AdminVerb.TOPIC_CREATE, Map.of("name", "s", "stream", "true", "compact", "true"));
        Destination stream = session.createTopic("s");
        Message keyed = session.createTextMessage("value");
        keyed.setStringProperty("JMSXGroupID", "key");
        producer.send(stream, keyed);

        assertThatThrownBy(() -> send(stream, 1))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("key");
    }

    @Test
    @Tag("full")
    void sendsInFlightSurviveAFullDisk() throws Exception {
        start(NodeConfig.defaults().with("node.memory", "32MiB", "test"));
        Queue queue = session.createQueue("q");

        assertThat(sendUntilRejected(queue, 400)).contains("disk");

        assertReceivesAll(session.createConsumer(queue));
    }

    @Test
    @Tag("full")
    void sendsInFlightSurviveTheMemoryLimit() throws Exception {
        start(NodeConfig.defaults().with("node.partition-memory", "32MiB", "test"));
        Queue queue = session.createQueue("q");

        assertThat(sendUntilRejected(queue, 1)).contains("memory limit");

        assertReceivesAll(session.createConsumer(queue));
    }
}
