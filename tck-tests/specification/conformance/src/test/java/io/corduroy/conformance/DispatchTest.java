package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Delay;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prefetch, groups and restarts as an application sees them. */
class DispatchTest {
    private static final long WAIT_MS = 20_000;

    private static Queue fill(Connection connection, int count) throws JMSException {
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            Queue queue = session.createQueue("jobs");
            Broker.send(
                    session,
                    queue,
                    IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new));
            session.commit();
            return queue;
        }
    }

    @Test
    void anUrgentMessageOvertakesAFullPrefetchWindow() throws Exception {
        try (Broker broker = new Broker()) {
            Queue queue = fill(broker.connect(), 200);
            Session session = broker.connect().createSession();
            MessageConsumer consumer = session.createConsumer(queue);
            assertThat(Broker.text(consumer.receive(WAIT_MS))).isEqualTo("0");

            session.createProducer(queue).send(session.createTextMessage("urgent"), DeliveryMode.PERSISTENT, 9, 0);
            List<String> before = new ArrayList<>();
            for (String text = ""; !text.equals("urgent"); before.add(text)) {
                Delay.forMs(400); // a slow job
                text = Broker.text(consumer.receiveNoWait());
            }

            assertThat(before).hasSizeLessThan(10).doesNotContain("nothing");
            for (int i = before.size(); i < 200; i++) {
                assertThat(Broker.text(consumer.receive(WAIT_MS))).isEqualTo(String.valueOf(i));
            }
        }
    }

    @Test
    void aStoppedConnectionKeepsNoMessageAndResumesWhenStarted() throws Exception {
        try (Broker broker = new Broker()) {
            Connection stopped = broker.connect();
            Queue queue = fill(stopped, 0);
            CompletableFuture<Message> heard = new CompletableFuture<>();
            stopped.createSession().createConsumer(queue).setMessageListener(heard::complete);
            stopped.stop();

            try (MessageConsumer working = broker.connect().createSession().createConsumer(queue)) {
                fill(broker.connect(), 20);
                for (int i = 0; i < 20; i++) {
                    Message message = working.receive(WAIT_MS);
                    assertThat(Broker.text(message)).isEqualTo(String.valueOf(i));
                    assertThat(message.getJMSRedelivered()).isFalse();
                }
            }
            fill(broker.connect(), 1);
            stopped.start();

            assertThat(Broker.text(heard.get(WAIT_MS, TimeUnit.MILLISECONDS))).isEqualTo("0");
        }
    }

    @Test
    void receiveNoWaitFindsEveryMessageJustAfterAStopAndAStart() throws Exception {
        try (Broker broker = new Broker()) {
            Connection connection = broker.connect();
            fill(connection, 200);
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(session.createQueue("jobs"));

            for (int i = 0; i < 200; i++) {
                connection.stop();
                connection.start();
                assertThat(Broker.text(consumer.receiveNoWait())).isEqualTo(String.valueOf(i));
            }
        }
    }

    @Test
    void groupsOfOneSelectorDoNotStarveThoseOfAnother() throws Exception {
        try (Broker broker = new Broker()) {
            Session sending = broker.connect().createSession(Session.SESSION_TRANSACTED);
            Queue queue = sending.createQueue("jobs");
            MessageProducer producer = sending.createProducer(queue);
            for (int tenant = 0; tenant < 3; tenant++) {
                MessageConsumer consumer = broker.connect().createSession().createConsumer(queue, "tenant = " + tenant);
                for (int account = 0; account < 400; account++) {
                    Message message = sending.createTextMessage(String.valueOf(account));
                    message.setIntProperty("tenant", tenant);
                    message.setStringProperty("JMSXGroupID", tenant + "/" + account);
                    producer.send(message);
                }
                sending.commit();

                for (int account = 0; account < 400; account++) {
                    assertThat(Broker.text(consumer.receive(WAIT_MS))).isEqualTo(String.valueOf(account));
                }
            }
        }
    }

    @Test
    void aCleanRestartKeepsTheOrderAndFlagsNothing(@TempDir Path directory) throws Exception {
        try (RestartableServer server = RestartableServer.start(RestartableServer.Ending.ORDERLY, directory);
                Connection connection = new CorduroyConnectionFactory(server.url()).createConnection()) {
            connection.start();
            MessageConsumer consumer = connection.createSession().createConsumer(fill(connection, 600));

            for (int i = 0; i < 600; i++) {
                if (i == 10) {
                    server.restart();
                }
                Message message = consumer.receive(WAIT_MS);
                assertThat(Broker.text(message)).isEqualTo(String.valueOf(i));
                assertThat(message.getJMSRedelivered()).isFalse();
            }
        }
    }
}
