package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stop or close during an outage that it outlasts has the same effect as without one. */
class ShortOutageTest extends OutageFixture {
    private static final String PATIENT = "closeTimeoutMs=60000";
    private static final int COUNT = 40;

    ShortOutageTest() throws IOException, JMSException {}

    @ParameterizedTest
    @ValueSource(ints = {Session.CLIENT_ACKNOWLEDGE, Session.SESSION_TRANSACTED})
    void closingASessionCountsOnlyWhatTheApplicationHasSeen(int mode) throws Exception {
        send(0, COUNT, "");
        Session session = connect(PATIENT).createSession(mode);
        assertThat(session.createConsumer(queue).receive(WAIT_MS)).isNotNull();

        proxy.refuse();
        FutureTask<Boolean> closed = new FutureTask<>(() -> {
            session.close();
            return true;
        });
        Thread closing = new Thread(closed);
        closing.start();
        Await.until("close waits for the broker", () -> closing.getState() == Thread.State.TIMED_WAITING);
        proxy.release();
        closed.get();

        MessageConsumer successor = directSession.createConsumer(queue);
        for (int n = 0; n < COUNT; n++) {
            assertThat(next(successor, n).getIntProperty("JMSXDeliveryCount"))
                    .as("the delivery count of message %d", n)
                    .isEqualTo(n == 0 ? 2 : 1);
        }
    }

    @Test
    void whatIsSentAfterAStopGoesToTheCompetitors() throws Exception {
        Connection stopped = connect(PATIENT);
        assertThat(stopped.createSession().createConsumer(queue).receiveNoWait())
                .isNull();
        MessageConsumer running = directSession.createConsumer(queue);

        proxy.hold();
        CompletableFuture<Void> ended = CompletableFuture.runAsync(() -> {
            Delay.forMs(500);
            proxy.release();
        });
        stopped.stop();
        send(0, COUNT, "");

        for (int n = 0; n < COUNT; n++) {
            next(running, n);
        }
        ended.join();
    }

    private static Message next(MessageConsumer consumer, int expected) throws JMSException {
        Message message = consumer.receive(WAIT_MS);
        assertThat(message).as("message %d", expected).isNotNull();
        assertThat(message.getIntProperty("n")).isEqualTo(expected);
        return message;
    }
}
