package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** The features of Artemis's JMS client. Those in destination names are in the routing tests. */
abstract class ArtemisFeatures extends CommonFeatures {
    @Override
    Dialect dialect() {
        return new Dialect(
                101,
                "consumerWindowSize=0",
                "compressLargeMessage=true",
                "clientID",
                "tcp://127.0.0.1:PORT?reconnectAttempts=-1&retryInterval=50");
    }

    @Test
    void aScheduledMessageWaitsForItsTime() throws Exception {
        long dueMs = System.currentTimeMillis() + 100;
        send(queue, "later", Map.of("_AMQ_SCHED_DELIVERY", dueMs + 3_600_000));
        send(queue, "soon", Map.of("_AMQ_SCHED_DELIVERY", dueMs));

        expect(session.createConsumer(queue), "soon");

        assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(dueMs);
    }

    @Test
    void aRepeatedDuplicateIdIsDiscardedAndFailsATransaction() throws Exception {
        send(queue, "1", Map.of("_AMQ_DUPL_ID", "a"));
        send(queue, "again", Map.of("_AMQ_DUPL_ID", "a"));
        Session transacted = session("", Session.SESSION_TRANSACTED);
        Message repeated = transacted.createTextMessage("once more");
        repeated.setStringProperty("_AMQ_DUPL_ID", "a");
        transacted.createProducer(queue).send(repeated);

        assertThatThrownBy(transacted::commit).isInstanceOf(JMSException.class);
        send(queue, "2", Map.of("_AMQ_DUPL_ID", "b"));
        expect(session.createConsumer(queue), "1", "2");
    }

    @Test
    void aLargeBodyIsStreamedByProperties() throws Exception {
        byte[] body = new byte[1_500_000];
        new Random(1).nextBytes(body);
        BytesMessage message = session.createBytesMessage();
        message.setObjectProperty("JMS_AMQ_InputStream", new ByteArrayInputStream(body));
        session.createProducer(queue).send(message);
        ByteArrayOutputStream saved = new ByteArrayOutputStream();

        next(session("", Session.CLIENT_ACKNOWLEDGE).createConsumer(queue))
                .setObjectProperty("JMS_AMQ_SaveStream", saved);

        assertThat(Arrays.equals(saved.toByteArray(), body)).isTrue();
    }

    @Test
    void aRedeliveryIsDelayedAndTheLastOneIsDeadLettered() throws Exception {
        Queue limited = session.createQueue("limited." + name);
        MessageConsumer dead = session.createConsumer(session.createQueue("dead"));
        send(limited, "1");
        Session transacted = session("", Session.SESSION_TRANSACTED);
        MessageConsumer consumer = transacted.createConsumer(limited);
        expect(consumer, "1");
        long startMs = System.currentTimeMillis();

        transacted.rollback();
        expect(consumer, "1");
        assertThat(System.currentTimeMillis() - startMs).isGreaterThanOrEqualTo(Broker.DELAY_MS - 2);
        transacted.rollback();

        expect(dead, "1");
    }

    @Test
    void anExpiredMessageMovesToTheExpiryQueue() throws Exception {
        MessageConsumer expired = session.createConsumer(session.createQueue("expired"));
        MessageProducer producer = session.createProducer(session.createQueue("limited." + name));
        producer.setTimeToLive(1);

        producer.send(session.createTextMessage("1"));

        assertThat(next(expired).getJMSExpiration()).isZero();
    }

    @Test
    void aRingQueueKeepsTheNewestBesideThoseInDelivery() throws Exception {
        Queue ring = session.createQueue("ring." + name);
        Session holding = session("consumerWindowSize=0", Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = holding.createConsumer(ring);
        send(ring, "held");
        expect(consumer, "held");

        send(ring, "1", "2", "3", "4", "5");

        expect(consumer, "3", "4", "5");
    }

    @Test
    void aFullQueueBlocksItsProducerButNotTheConsumerOnItsConnection() throws Exception {
        Connection shared = connect(url(""));
        Session sending = shared.createSession();
        Queue blocking = sending.createQueue("blocking." + name);
        MessageProducer producer = sending.createProducer(blocking);
        String padding = "x".repeat(10_000);
        FutureTask<Void> sends = new FutureTask<>(() -> {
            for (int i = 0; i < 100; i++) {
                producer.send(sending.createTextMessage(i + padding));
            }
            return null;
        });
        new Thread(sends).start();

        assertThatThrownBy(() -> sends.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        MessageConsumer consumer = shared.createSession().createConsumer(blocking);
        for (int i = 0; i < 100; i++) {
            expect(consumer, i + padding);
        }
        sends.get();
    }

    @Test
    void anAllowListDecidesWhichObjectsAreRead() throws Exception {
        session.createProducer(queue).send(session.createObjectMessage(new Order(1)));
        session.createProducer(queue).send(session.createObjectMessage(new Order(2)));
        MessageConsumer distrusting = session(
                        "consumerWindowSize=0&deserializationAllowList=com.example", Session.AUTO_ACKNOWLEDGE)
                .createConsumer(queue);

        assertThatThrownBy(((ObjectMessage) next(distrusting))::getObject).isInstanceOf(JMSException.class);
        MessageConsumer trusting = session("deserializationAllowList=io.corduroy.features", Session.AUTO_ACKNOWLEDGE)
                .createConsumer(queue);
        assertThat(((ObjectMessage) next(trusting)).getObject()).isEqualTo(new Order(2));
    }

    @Test
    void aContextInIndividualModeAcknowledgesNothingAsAWhole() throws Exception {
        send(queue, "1", "2");
        try (JMSContext context =
                broker.factory(url("")).createContext(dialect().individualMode())) {
            var consumer = context.createConsumer(queue);
            consumer.receive(TIMEOUT_MS).acknowledge();
            assertThat(consumer.receive(TIMEOUT_MS)).isNotNull();

            context.acknowledge();
        }

        expect(session.createConsumer(queue), "2");
    }
}
