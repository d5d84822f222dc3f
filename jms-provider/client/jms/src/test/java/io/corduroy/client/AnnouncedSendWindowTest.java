package io.corduroy.client;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A session's unconfirmed sends stay within both its {@code sendWindow} and the limit in the server's Welcome. */
class AnnouncedSendWindowTest {
    private static final int MORE_THAN_ANY_WINDOW = 8_193;

    @ParameterizedTest
    @CsvSource({"1024, 8192, 1024", "8192, 8192, 8192", "1024, 100, 100"})
    void aSendBlocksAtTheSmallerLimit(int announced, int sendWindow, int expected) throws JMSException {
        String url = "corduroy:embedded:?node.withholds-confirmations=1&node.max-unconfirmed=" + announced
                + "&sendWindow=" + sendWindow;
        try (Connection connection = new CorduroyConnectionFactory(url).createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createTemporaryQueue());
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            Message message = session.createTextMessage("hello");

            int unconfirmed = sendUntilBlocked(producer, message);
            connection.createSession().createConsumer(new CorduroyQueue("other")); // releases the confirmations
            producer.send(message);

            assertThat(unconfirmed).isEqualTo(expected);
        }
    }

    /** Returns the number of sends. The thread is interrupted, so the first send that has to wait fails instead. */
    private static int sendUntilBlocked(MessageProducer producer, Message message) throws JMSException {
        producer.send(message); // may wait for the destination to be resolved
        int sent = 1;
        Thread.currentThread().interrupt();
        try {
            while (sent < MORE_THAN_ANY_WINDOW) {
                producer.send(message);
                sent++;
            }
        } catch (JMSException e) {
            assertThat(e).hasMessageContaining("waiting for space in the send window");
        } finally {
            Thread.interrupted();
        }
        return sent;
    }
}
