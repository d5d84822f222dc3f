package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.activemq.artemis.jms.client.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.activemq.command.ActiveMQTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls that applications written for Classic or Artemis make. */
@Tag("slow")
class PortedApplicationTest {
    private static Broker broker;
    private JMSContext context;

    @BeforeAll
    static void start() throws Exception {
        broker = Brokers.corduroy();
    }

    @AfterAll
    static void stop() throws IOException {
        broker.close();
    }

    @BeforeEach
    void connect() {
        context = broker.factory("tcp://127.0.0.1:" + broker.port()).createContext();
    }

    @AfterEach
    void disconnect() {
        context.close();
    }

    @Test
    void aNumberAsGroupIdFormsAGroup() {
        Queue queue = context.createQueue("grouped");
        List<JMSConsumer> workers = List.of(context.createConsumer(queue), context.createConsumer(queue));

        for (int i = 0; i < 10; i++) {
            context.createProducer()
                    .setProperty("JMSXGroupID", 4711L)
                    .setProperty("JMSXGroupSeq", "" + i)
                    .send(queue, "step");
        }

        assertThat(shares(workers, 10)).containsExactlyInAnyOrder(10, 0);
    }

    private static int[] shares(List<JMSConsumer> workers, int total) {
        int[] counts = new int[workers.size()];
        for (int i = 0; Arrays.stream(counts).sum() < total; i = (i + 1) % counts.length) {
            counts[i] += workers.get(i).receive(1) == null ? 0 : 1;
        }
        return counts;
    }

    @Test
    void aRemainderSplitsAQueue() {
        Queue queue = context.createQueue("accounts");
        context.createProducer().setProperty("account", 2).send(queue, "even");
        context.createProducer().setProperty("account", 3).send(queue, "odd");

        assertThat(context.createConsumer(queue, "account % 2 = 1").receiveBody(String.class))
                .isEqualTo("odd");
    }

    @Test
    void correlationBytesAreKeptAndSelectedAsText() throws JMSException {
        Queue queue = context.createQueue("replies");
        byte[] binary = {-1, 0, -128};
        context.createProducer().setJMSCorrelationIDAsBytes(binary).send(queue, "other");
        context.createProducer()
                .setJMSCorrelationIDAsBytes("order-17".getBytes(StandardCharsets.UTF_8))
                .send(queue, "reply");

        assertThat(context.createConsumer(queue, "JMSCorrelationID = 'order-17'")
                        .receiveBody(String.class))
                .isEqualTo("reply");
        assertThat(context.createConsumer(queue).receive().getJMSCorrelationIDAsBytes())
                .isEqualTo(binary);
    }

    @Test
    void aReceivePastItsDeadlineReturns() {
        JMSConsumer consumer = context.createConsumer(context.createQueue("batch"));

        assertThat(consumer.receive(-100)).isNull();
        assertThat(consumer.receiveBody(String.class, Long.MIN_VALUE)).isNull();
    }

    @Test
    void foreignDestinationsStandForTheirNames() throws JMSException {
        JMSConsumer replies = context.createConsumer(ActiveMQDestination.createTopic("answers"));
        context.createProducer()
                .setJMSReplyTo(new ActiveMQTopic("answers"))
                .send(new ActiveMQQueue("questions"), "question");

        Message request = context.createConsumer(ActiveMQDestination.createQueue("questions"))
                .receive();
        context.createProducer().send(request.getJMSReplyTo(), "answer");

        assertThat(request.getJMSDestination()).isEqualTo(context.createQueue("questions"));
        assertThat(replies.receiveBody(String.class)).isEqualTo("answer");
    }

    @Test
    void aForeignMessageKeepsItsReplyTo() throws JMSException {
        Queue queue = new ActiveMQQueue("bridged");
        Message message = new ActiveMQTextMessage();
        message.setJMSReplyTo(new ActiveMQQueue("back"));

        context.createProducer().send(queue, message);

        assertThat(context.createConsumer(queue).receive().getJMSReplyTo()).isEqualTo(context.createQueue("back"));
    }

    @Test
    void aClassicQueueKeepsItsOptions() {
        Queue queue = new ActiveMQQueue("single?consumer.exclusive=true");
        List<JMSConsumer> workers = List.of(context.createConsumer(queue), context.createConsumer(queue));

        for (int i = 0; i < 10; i++) {
            context.createProducer().send(queue, "job");
        }

        assertThat(shares(workers, 10)).containsExactly(10, 0);
    }

    @Test
    void foreignDestinationsWithoutAUsableNameAreRefused() {
        for (Destination unusable : List.of(new ActiveMQTempQueue("ID:a:1"), (Queue) () -> "", new Destination() {})) {
            assertThatThrownBy(() -> context.createProducer().send(unusable, "lost"))
                    .isInstanceOf(InvalidDestinationRuntimeException.class);
        }
    }
}
