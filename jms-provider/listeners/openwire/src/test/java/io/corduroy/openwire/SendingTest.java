package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SendingTest extends ListenerFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeRequestsAndRepliesPassBetweenTheClients(boolean classicAsks) throws Exception {
        Session classic = session("jms.useCompression=true", Session.AUTO_ACKNOWLEDGE);
        Session asking = classicAsks ? classic : ours("&compression=lz4");
        Session serving = classicAsks ? ours("") : classic;
        String text = "é😀x".repeat(500_000);
        Queue replies = asking.createTemporaryQueue();
        Message request = asking.createTextMessage(text);
        request.setJMSReplyTo(replies);
        asking.createProducer(asking.createQueue(queue.getQueueName())).send(request);

        Message got = next(serving.createConsumer(serving.createQueue(queue.getQueueName())));
        Message reply = serving.createTextMessage(got.getBody(String.class));
        reply.setJMSCorrelationID(got.getJMSMessageID());
        serving.createProducer(got.getJMSReplyTo()).send(reply);

        Message response = next(asking.createConsumer(replies));
        assertThat(response.getJMSCorrelationID()).isEqualTo(request.getJMSMessageID());
        assertThat(show(response).equals(text)).isTrue();
    }

    @Test
    void aCompositeReachesQueuesVirtualTopicsAndWildcards() throws Exception {
        Session session = session();
        MessageConsumer virtual = session.createConsumer(session.createQueue("Consumer.A.VirtualTopic.Orders"));
        MessageConsumer wildcard = session.createConsumer(session.createTopic("prices.>"));
        session.createProducer(
                        session.createQueue(queue.getQueueName() + ",topic://VirtualTopic.Orders,topic://prices.eu"))
                .send(session.createTextMessage("a"));

        assertThat(show(next(virtual))).isEqualTo("a");
        assertThat(next(wildcard).getJMSDestination()).isEqualTo(session.createTopic("prices.eu"));
        assertThat(rest()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10_000})
    void closingWaitsForOneWaySends(int window) throws Exception {
        Connection connection = classic("jms.useAsyncSend=true&jms.producerWindowSize=" + window);
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(queue);
        for (int i = 0; i < 3_000; i++) {
            producer.send(session.createTextMessage("m" + i));
        }
        connection.close();

        MessageConsumer consumer = session().createConsumer(queue);
        for (int i = 0; i < 3_000; i++) {
            assertThat(show(next(consumer))).isEqualTo("m" + i);
        }
    }

    @Test
    void aFailedOneWaySendFailsItsTransactionOrReachesTheExceptionListener() throws Exception {
        Connection connection = classic("jms.useAsyncSend=true");
        CompletableFuture<JMSException> raised = new CompletableFuture<>();
        connection.setExceptionListener(raised::complete);
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        Message refused = session.createMessage();
        refused.setStringProperty("AMQ_SCHEDULED_CRON", "* * * * *");
        session.createProducer(queue).send(session.createTextMessage("a"));
        session.createProducer(queue).send(refused);
        assertThatThrownBy(session::commit)
                .isInstanceOf(TransactionRolledBackException.class)
                .hasMessageContaining("AMQ_SCHEDULED_CRON");

        connection.createSession().createProducer(queue).send(refused);

        assertThat(raised.get(WAIT_MS, TimeUnit.MILLISECONDS)).hasMessageContaining("AMQ_SCHEDULED_CRON");
        assertThat(rest()).isEmpty();
    }

    @Test
    void anOversizedSendFailsAndLeavesTheConnectionOpen() throws Exception {
        try (EmbeddedBroker small = EmbeddedBroker.inMemory(
                        Map.of("openwire.address", "127.0.0.1:0", "gateway.max-message-size", "64KiB"));
                Connection connection = new ActiveMQConnectionFactory(
                                "tcp://" + small.openWireAddress().orElseThrow() + "?jms.producerWindowSize=1000")
                        .createConnection()) {
            Session session = connection.createSession();
            Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
            Message large = session.createTextMessage("x".repeat(1 << 20));
            MessageProducer producer = transacted.createProducer(queue);

            assertThatThrownBy(() -> session.createProducer(queue).send(large))
                    .hasMessageContaining("gateway.max-message-size");
            producer.send(large);
            assertThatThrownBy(transacted::commit)
                    .isInstanceOf(TransactionRolledBackException.class)
                    .hasMessageContaining("gateway.max-message-size");
            producer.send(session.createMessage());
            transacted.commit();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "t?consumer.retroactive=true,retroactive",
        "t?consumer.priority=3,priority",
        "ActiveMQ.Advisory.Connection,Advisory"
    })
    void unsupportedConsumersAreRefusedByName(String topic, String named) throws Exception {
        Session session = session();

        assertThatThrownBy(() -> session.createConsumer(session.createTopic(topic)))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining(named);
    }
}
