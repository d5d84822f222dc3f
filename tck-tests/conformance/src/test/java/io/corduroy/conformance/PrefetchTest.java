package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.session.CorduroySession;
import io.corduroy.conformance.Broker.Reach;
import io.corduroy.harness.Delay;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a consumer buffers. */
@Timeout(60)
class PrefetchTest {
    private static final int LIMIT = 40_000;
    private static final int CONSUMER_ID = 1;

    private final Queue queue = new CorduroyQueue("jobs");
    private final Broker broker = Broker.reached(Reach.TCP, 1);
    private final Session session;
    private final MessageConsumer consumer;

    PrefetchTest() throws IOException, JMSException {
        broker.factory.setOption("prefetchBytes", String.valueOf(LIMIT));
        session = broker.connect().createSession(Session.SESSION_TRANSACTED);
        consumer = session.createConsumer(queue);
    }

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    @Test
    void largeMessagesAfterSmallOnesStayWithinTheBytes() throws JMSException {
        send(200, 10);
        receive(200);

        send(40, 10_000);

        assertThat(bufferedBytes()).isBetween(10_000L, LIMIT + 11_000L);
        receive(40);
        assertThat(bufferedBytes()).isZero();
    }

    @Test
    void theWindowOfASlowTransactedSessionDoesNotGrow() throws Exception {
        send(120, 10);
        long firstWindow = bufferedBytes();

        for (int i = 0; i < 40; i++) {
            receive(1);
            Delay.forMs(15); // the job

            assertThat(bufferedBytes()).isLessThanOrEqualTo(firstWindow);
        }
    }

    private void send(int count, int bytes) throws JMSException {
        MessageProducer producer = session.createProducer(queue);
        for (int i = 0; i < count; i++) {
            producer.send(session.createTextMessage("x".repeat(bytes)));
        }
        session.commit();
    }

    private void receive(int count) throws JMSException {
        for (int i = 0; i < count; i++) {
            assertThat(consumer.receive(30_000)).isNotNull();
        }
        session.commit();
    }

    /** After the broker has sent what it may. */
    private long bufferedBytes() throws JMSException {
        ConnectionCore core = ((CorduroySession) session).core();
        core.<Nothing>ask((engine, completion) -> engine.drain(CONSUMER_ID, completion));
        return core.bufferedBytes(CONSUMER_ID);
    }
}
