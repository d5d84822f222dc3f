package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that fill a consumer's window. */
@Tag("slow")
class LargeDeliveriesTest extends CoreFixture {
    private static final int COUNT = 4;
    private static final int BODY_BYTES = 1 << 20;

    @Test
    void oneMessageBeyondTheWindowWaitsInTheServerUntilTheConnectionStops() throws JMSException {
        sendAll();
        Connection connection = connect("");
        connection.createSession().createConsumer(queue());

        Await.until("two messages are in flight", 30_000, () -> inFlight() == 2);
        connection.stop();

        Await.until("only the client's message is in flight", () -> inFlight() == 1);
    }

    @Test
    void aConsumerWithASmallerWindowLeavesTheRestToOthers() throws JMSException {
        sendAll();
        session("consumerWindowSize=500000", Session.AUTO_ACKNOWLEDGE).createConsumer(queue());
        Await.until("a message is in flight", () -> inFlight() > 0);

        expect(session().createConsumer(queue()), 1, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWaitingMessageKeepsItsPlaceAndIsNotMarked(boolean closes) throws JMSException {
        sendAll();
        Session session = session("", Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue());
        assertThat(next(consumer).getBody(byte[].class)).isEqualTo(body(0));
        Await.until("the next two are in flight", 30_000, () -> inFlight() == 3);

        session.rollback();
        if (closes) {
            session.close();
            consumer = session().createConsumer(queue());
        }

        expect(consumer, 0, 1);
    }

    private void expect(MessageConsumer consumer, int first, int redelivered) throws JMSException {
        for (int i = first; i < COUNT; i++) {
            Message message = next(consumer);
            assertThat(message.getJMSRedelivered()).isEqualTo(i < redelivered);
            assertThat(message.getBody(byte[].class)).isEqualTo(body(i));
        }
    }

    private void sendAll() throws JMSException {
        Session session = session();
        MessageProducer producer = session.createProducer(queue());
        for (int i = 0; i < COUNT; i++) {
            BytesMessage message = session.createBytesMessage();
            message.writeBytes(body(i));
            producer.send(message);
        }
    }

    private static byte[] body(int number) {
        byte[] body = new byte[BODY_BYTES];
        new Random(number).nextBytes(body);
        return body;
    }

    private int inFlight() throws JMSException {
        return Integer.parseInt(
                administer(AdminVerb.QUEUE_STAT, Map.of("name", name)).get(0).get("in-flight"));
    }
}
