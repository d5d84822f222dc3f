package io.corduroy.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.receive.DeliveryGate;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A receive without a wait does not report an empty queue while its message only waits for the previous acknowledgment. The
 * broker can respond to the poll before the session learns that the acknowledgment is transmitted.
 */
class ReceiveBehindAcknowledgmentTest {
    private static final Queue ORDERS = new CorduroyQueue("orders");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 256})
    void returnsTheMessageOnceTheAcknowledgmentIsTransmitted(int prefetch) throws Exception {
        try (Connection connection = connect(prefetch)) {
            Session session = connection.createSession();
            send(session, Message.DEFAULT_TIME_TO_LIVE);

            assertThat(receiveBehindAcknowledgment(session)).isPresent();
        }
    }

    /** The twin does not expire messages, so it delivers the released one again. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 256})
    void asksAgainIfTheBufferedMessageHasExpired(int prefetch) throws Exception {
        try (Connection connection = connect(prefetch)) {
            Session session = connection.createSession();
            long expirationMs = send(session, 1).getJMSExpiration();
            while (System.currentTimeMillis() <= expirationMs) {
                Thread.onSpinWait();
            }

            assertThat(receiveBehindAcknowledgment(session)).isPresent();
        }
    }

    @Test
    void returnsNullWhileTheAcknowledgmentIsStuckAndKeepsTheMessage() throws JMSException {
        try (Connection connection = connect(256)) {
            Session session = connection.createSession();
            send(session, Message.DEFAULT_TIME_TO_LIVE);
            MessageConsumer consumer = session.createConsumer(ORDERS);
            gateOf(session).beginWrite();

            assertThat(consumer.receiveNoWait()).isNull();
            assertThat(consumer.receive(1)).isNull();

            gateOf(session).endWrite();
            assertThat(consumer.receive()).isNotNull();
        }
    }

    private static Connection connect(int prefetch) throws JMSException {
        Connection connection =
                new CorduroyConnectionFactory("corduroy:embedded:?prefetch=" + prefetch).createConnection();
        connection.start();
        return connection;
    }

    private static Message send(Session session, long timeToLiveMs) throws JMSException {
        Message message = session.createTextMessage("hello");
        session.createProducer(ORDERS).send(message, DeliveryMode.PERSISTENT, Message.DEFAULT_PRIORITY, timeToLiveMs);
        return message;
    }

    private static DeliveryGate gateOf(Session session) {
        return ((CorduroySession) session).deliveries.gate;
    }

    /** The acknowledgment counts as transmitted only when the call waits for that, or has returned. */
    private static Optional<Message> receiveBehindAcknowledgment(Session session) throws Exception {
        MessageConsumer consumer = session.createConsumer(ORDERS);
        DeliveryGate gate = gateOf(session);
        FutureTask<Optional<Message>> call = new FutureTask<>(() -> Optional.ofNullable(consumer.receiveNoWait()));
        Thread receiver = new Thread(call, "receiver");
        gate.beginWrite();
        receiver.start();
        while (!call.isDone() && !waitsOn(gate.lock, receiver)) {
            Thread.onSpinWait();
        }
        gate.endWrite();
        return call.get();
    }

    private static boolean waitsOn(Object monitor, Thread thread) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        return info != null
                && info.getThreadState() == Thread.State.TIMED_WAITING
                && info.getLockInfo() != null
                && info.getLockInfo().getIdentityHashCode() == System.identityHashCode(monitor);
    }
}
