package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.conformance.Broker.Reach;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.lang.management.ManagementFactory;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Only its own window makes a producer wait, which on a distant link decides its rate. */
@Timeout(60)
class SendWindowTest {

    @Test
    void aPublisherDoesNotWaitForConfirmationsBesideAConsumer() throws Exception {
        try (Broker broker = Broker.reached(Reach.TCP);
                SlowUplink uplink =
                        new SlowUplink(URI.create(broker.factory.getUrl()).getPort());
                Connection connection = new CorduroyConnectionFactory(uplink.url()).createConnection()) {
            connection.start();
            Session session = connection.createSession();
            Topic topic = session.createTopic("prices");
            MessageConsumer neighbor = connection.createSession().createConsumer(topic);
            MessageProducer producer = session.createProducer(topic);
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            producer.send(session.createMessage());
            assertThat(neighbor.receive(30_000)).isNotNull();
            uplink.setStalled(true);
            long before = waits();

            for (int i = 0; i < 1_000; i++) {
                producer.send(session.createMessage());
            }

            long waited = waits() - before;
            uplink.setStalled(false);
            assertThat(waited).as("waits of the sending thread").isZero();
        }
    }

    @SuppressWarnings("deprecation") // its replacement needs Java 19
    private static long waits() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().getId())
                .getWaitedCount();
    }
}
