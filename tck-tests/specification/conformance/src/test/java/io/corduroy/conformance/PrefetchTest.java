package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.session.CorduroySession;
import io.corduroy.conformance.Broker.Reach;
import io.corduroy.conformance.container.AppServer;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a consumer buffers. */
@Tag("slow")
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
    void aPartitionedQueueOfLargeMessagesIsBrowsedAndPolledWithinTheBytes() throws JMSException {
        Queue partitioned = new CorduroyQueue("partitioned");
        ((AdminConnection) broker.connect())
                .administer(AdminVerb.QUEUE_CREATE, Map.of("name", "partitioned", "partitions", "3"));
        MessageProducer producer = session.createProducer(partitioned);
        for (int i = 0; i < 24; i++) {
            Message message = session.createTextMessage("x".repeat(i % 3 == 0 ? 10 : LIMIT + 1_000));
            message.setStringProperty("JMSXGroupID", "g" + i);
            producer.send(message);
        }
        session.commit();

        try (QueueBrowser browser = session.createBrowser(partitioned)) {
            Enumeration<?> shown = browser.getEnumeration();
            assertThat(Collections.list(shown)).hasSize(24);
        }
        MessageConsumer polling = session.createConsumer(partitioned);
        for (int i = 0; i < 24; i++) {
            assertThat(polling.receiveNoWait()).as("message " + i).isNotNull();
        }
        assertThat(polling.receiveNoWait()).isNull();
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

    @Test
    void aConnectionConsumerStaysWithinTheBytes() throws Exception {
        try (Pool pool = new Pool()) {
            send(200, 10);
            pool.serve(200, 0);

            send(40, 10_000);

            assertThat(pool.bufferedBytes()).isBetween(10_000L, LIMIT + 11_000L);
            pool.serve(40, 0);
        }
    }

    @Test
    void theWindowOfASlowConnectionConsumerShrinksUntilAGroupBlocksIt() throws Exception {
        try (Pool pool = new Pool()) {
            MessageProducer producer = session.createProducer(queue);
            for (int i = 0; i < 54; i++) {
                Message message = session.createMessage();
                if (i >= 24) {
                    message.setStringProperty("JMSXGroupID", i < 53 ? "blocked" : "free");
                }
                producer.send(message);
            }
            session.commit();
            long firstWindow = pool.bufferedBytes();

            pool.serve(20, 60);

            assertThat(pool.bufferedBytes()).isLessThanOrEqualTo(firstWindow * 2 / 3);
            pool.serve(4, 60);
            pool.serve(2, 0); // one of each group
        }
    }

    /** A connection consumer instead of the plain one. It gets a session only when the test allows that. */
    private final class Pool implements AutoCloseable {
        private final Connection connection = broker.connect();
        private final Semaphore sessions = new Semaphore(0);
        private final Semaphore begun = new Semaphore(0);
        private final CountDownLatch closed = new CountDownLatch(1);
        private final AppServer server = new AppServer(connection, 2, Session.AUTO_ACKNOWLEDGE, (own, message) -> {
            begun.release();
            if ("blocked".equals(message.getStringProperty("JMSXGroupID"))) {
                closed.await();
            }
        });

        Pool() throws JMSException {
            consumer.close();
            connection.createConnectionConsumer(
                    queue,
                    null,
                    () -> {
                        sessions.acquireUninterruptibly();
                        return server.getServerSession();
                    },
                    1);
        }

        void serve(int count, int jobMs) throws InterruptedException {
            for (int i = 0; i < count; i++) {
                sessions.release();
                assertThat(begun.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
                Delay.forMs(jobMs);
            }
        }

        long bufferedBytes() throws JMSException {
            return bufferedBytesOf(server.sessions().get(0));
        }

        @Override
        public void close() throws JMSException {
            closed.countDown();
            sessions.release(1_000);
            connection.close();
            server.close();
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

    private long bufferedBytes() throws JMSException {
        return bufferedBytesOf(session);
    }

    /** Of the connection's first consumer, after the broker has sent what it may. */
    private static long bufferedBytesOf(Session any) throws JMSException {
        ConnectionCore core = ((CorduroySession) any).core();
        core.<Nothing>ask((engine, completion) -> engine.drain(CONSUMER_ID, completion));
        return core.bufferedBytes(CONSUMER_ID);
    }
}
