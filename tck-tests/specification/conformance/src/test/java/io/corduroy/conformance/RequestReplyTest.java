package io.corduroy.conformance;

import static io.corduroy.conformance.Broker.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replies and their acknowledgments may wait for a shared socket write, but never for the application. */
@Tag("slow")
class RequestReplyTest {
    private static final int REQUESTS = 100;
    private static final int REPLIES = 5;

    private final Broker broker = Broker.reached(Broker.Reach.TCP, 3);
    private final Queue requests = new CorduroyQueue("requests");

    RequestReplyTest() throws IOException {}

    @AfterEach
    void stop() throws JMSException {
        broker.close();
    }

    private interface Responder {
        void onRequest(Session session, MessageProducer producer, Message request) throws JMSException;
    }

    private void respond(Responder responder) throws JMSException {
        Session session = broker.connect().createSession();
        MessageProducer producer = session.createProducer(null);
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        session.createConsumer(requests).setMessageListener(request -> {
            try {
                responder.onRequest(session, producer, request);
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void ask(Session session, Queue replies, String text) throws JMSException {
        Message request = session.createTextMessage(text);
        request.setJMSReplyTo(replies);
        try (MessageProducer producer = session.createProducer(requests)) {
            producer.send(request, DeliveryMode.NON_PERSISTENT, Message.DEFAULT_PRIORITY, 0);
        }
    }

    @Test
    void aReplyArrivesWhileItsListenerIsStillRunning() throws JMSException {
        CompletableFuture<Boolean> received = new CompletableFuture<>();
        respond((session, producer, request) -> {
            producer.send(request.getJMSReplyTo(), session.createTextMessage("early"));
            received.join();
        });
        Session session = broker.connect().createSession();
        Queue replies = session.createTemporaryQueue();
        ask(session, replies, "hello");

        try {
            assertThat(text(session.createConsumer(replies).receive(20_000))).isEqualTo("early");
        } finally {
            received.complete(true);
        }
    }

    @Test
    void theLastReplyIsAcknowledgedWithoutAFurtherCall() throws Exception {
        respond((session, producer, request) -> producer.send(request.getJMSReplyTo(), request));
        Session session = broker.connect().createSession();
        Queue replies = session.createTemporaryQueue();
        ask(session, replies, "hello");
        Connection admin = broker.connect();

        assertThat(text(session.createConsumer(replies).receive())).isEqualTo("hello");

        Await.until(
                "the reply is acknowledged", () -> acknowledged(admin, replies).equals("1"));
    }

    private static String acknowledged(Connection admin, Queue queue) throws JMSException {
        return ((AdminConnection) admin)
                .administer(AdminVerb.QUEUE_STAT, Map.of("name", queue.getQueueName()))
                .get(0)
                .getOrDefault("acknowledged", "");
    }

    @ParameterizedTest
    @CsvSource({"256, 8192", "1, 1", "0, 2"})
    void repliesOfAllSizesArriveOnceAndInOrder(String prefetch, String sendWindow) throws JMSException {
        broker.factory.setOption("prefetch", prefetch);
        broker.factory.setOption("sendWindow", sendWindow);
        Random sizes = new Random(1);
        respond((session, producer, request) -> {
            for (int i = 0; i < REPLIES; i++) {
                String padding = " ".repeat(sizes.nextInt(4) == 0 ? 20_000 : sizes.nextInt(3_000));
                producer.send(request.getJMSReplyTo(), session.createTextMessage(text(request) + "/" + i + padding));
            }
        });
        Session session = broker.connect().createSession();
        Queue replies = session.createTemporaryQueue();
        MessageConsumer consumer = session.createConsumer(replies);

        for (int number = 0; number < REQUESTS; number++) {
            ask(session, replies, "request" + number);
            for (int i = 0; i < REPLIES; i++) {
                assertThat(text(consumer.receive()).strip()).isEqualTo("request" + number + "/" + i);
            }
        }
        assertThat(consumer.receiveNoWait()).isNull();
    }
}
