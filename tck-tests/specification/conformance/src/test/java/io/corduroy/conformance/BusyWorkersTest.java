package io.corduroy.conformance;

import static io.corduroy.conformance.Broker.send;
import static io.corduroy.conformance.Broker.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.conformance.Broker.Reach;
import io.corduroy.harness.Await;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A consumer that is busy or failing does not hold up the others. */
class BusyWorkersTest {
    private static final long WAIT_MS = 30_000;

    private final Broker broker = Broker.reached(Reach.TCP, 4);
    private final Session sender = broker.connect().createSession();
    private final Queue queue = sender.createQueue("jobs");

    BusyWorkersTest() throws IOException, JMSException {}

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    @Test
    void closingAnIdleConsumerWaitsOnlyForTheListenerCallInProgress() throws Exception {
        send(sender, queue, "first", "second", "third");
        Connection connection = broker.connect();
        Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer busy = session.createConsumer(queue);
        MessageConsumer idle = session.createConsumer(session.createTopic("news"));
        Semaphore jobs = new Semaphore(0);
        busy.setMessageListener(message -> jobs.acquireUninterruptibly());
        FutureTask<Boolean> closed = new FutureTask<>(() -> {
            idle.close();
            return true;
        });
        Thread closing = new Thread(closed);
        try {
            Await.until("the first job runs", jobs::hasQueuedThreads);
            closing.start();
            Await.until("close waits", () -> closing.getState() == Thread.State.TIMED_WAITING);

            jobs.release();

            assertThat(closed.get(WAIT_MS, TimeUnit.MILLISECONDS)).isTrue();
        } finally {
            jobs.release(3);
        }
    }

    @Test
    void aBlockingDelayDoesNotStopOtherWorkersThatOpenAConsumerPerTransaction() throws JMSException {
        broker.factory.setOption("redeliveryDelayMs", "600000");
        broker.factory.setOption("redeliveryBlocking", "true");
        Session failing = broker.connect().createSession(Session.SESSION_TRANSACTED);
        Session other = broker.connect().createSession(Session.SESSION_TRANSACTED);
        send(sender, queue, "bad", "good", "better");

        assertThat(receiveOne(failing)).isEqualTo("bad");
        failing.rollback();
        MessageConsumer waiting = failing.createConsumer(queue);

        assertThat(receiveOne(other)).isEqualTo("good");
        other.commit();
        assertThat(waiting.receiveNoWait()).isNull();
        assertThat(receiveOne(other)).isEqualTo("better");
    }

    private String receiveOne(Session session) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(queue)) {
            return text(consumer.receive(WAIT_MS));
        }
    }
}
