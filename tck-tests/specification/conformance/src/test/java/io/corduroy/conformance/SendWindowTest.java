package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.conformance.Broker.Reach;
import io.corduroy.harness.TcpProxy;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A producer waits for its own window, and for consumers only while its sends hold them up. */
@Tag("slow")
class SendWindowTest {
    private static final int FULL_WINDOW = 8_192;

    @Test
    void aPublisherDoesNotWaitForConfirmationsBesideAConsumer() throws Exception {
        try (Broker broker = Broker.reached(Reach.TCP);
                TcpProxy uplink = broker.slowUplink();
                Connection connection = new CorduroyConnectionFactory(uplink.url()).createConnection()) {
            connection.start();
            Session session = connection.createSession();
            Topic topic = session.createTopic("prices");
            MessageConsumer neighbor = connection.createSession().createConsumer(topic);
            MessageProducer producer = session.createProducer(topic);
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            producer.send(session.createMessage());
            assertThat(neighbor.receive(30_000)).isNotNull();
            uplink.toServer().hold();
            long before = waits();

            for (int i = 0; i < 1_000; i++) {
                producer.send(session.createMessage());
            }

            long waited = waits() - before;
            uplink.release();
            assertThat(waited).as("waits of the sending thread").isZero();
        }
    }

    /** Each acknowledgment or commit travels behind the sends that are unconfirmed at that time. */
    @ParameterizedTest
    @ValueSource(ints = {Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.SESSION_TRANSACTED})
    void aConsumerDoesNotWaitForAFullSendWindowAfterEveryMessage(int mode) throws Exception {
        int jobs = 30;
        try (Broker broker = Broker.reached(Reach.TCP);
                TcpProxy uplink = broker.slowUplink();
                Connection connection = new CorduroyConnectionFactory(uplink.url()).createConnection()) {
            connection.start();
            Session publishing = connection.createSession();
            MessageProducer producer = publishing.createProducer(null);
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            Queue queue = publishing.createQueue("jobs");
            for (int i = 0; i < jobs; i++) {
                producer.send(queue, publishing.createMessage());
            }
            Session working = connection.createSession(mode);
            CountDownLatch left = new CountDownLatch(jobs);
            MessageConsumer worker = working.createConsumer(queue);
            Topic topic = publishing.createTopic("prices");
            Message price = publishing.createTextMessage("x".repeat(200));

            for (int sent = 0; sent < 20 * FULL_WINDOW && left.getCount() > 0; sent++) {
                producer.send(topic, price);
                if (sent == FULL_WINDOW) {
                    worker.setMessageListener(job -> {
                        settle(working, job);
                        left.countDown();
                    });
                }
            }

            assertThat(left.getCount()).as("jobs left after 20 windows").isZero();
        }
    }

    private static void settle(Session session, Message message) {
        try {
            if (session.getTransacted()) {
                session.commit();
            } else {
                message.acknowledge();
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("deprecation") // its replacement needs Java 19
    private static long waits() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().getId())
                .getWaitedCount();
    }
}
