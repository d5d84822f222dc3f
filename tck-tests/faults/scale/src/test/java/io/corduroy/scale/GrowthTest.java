package io.corduroy.scale;

import static io.corduroy.scale.Stage.mib;
import static io.corduroy.scale.Stage.say;
import static io.corduroy.scale.Stage.size;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.Connection;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Loads that grow the broker's state, piled up on one server with a 128 MiB heap. Each is carried or refused with its
 * reason, another client is served meanwhile, and the server restarts on the same heap.
 */
@Tag("slow")
class GrowthTest {
    /** At full size 1,000,000. */
    private static final int UNIT = size("growth", 2_000);

    private static final String BODY = "x".repeat(100);
    private static final long RECEIVE_MS = 120_000;

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void carriesOrRefusesEveryLoadAndRestartsOnTheSameHeap() throws Exception {
        String share =
                "node.partition-memory=" + (UNIT < 100_000 ? "32MiB" : "0"); // so that small loads reach the limits
        try (Stage stage = new Stage("growth", List.of("-Xmx128m", "-XX:+UseSerialGC"), share, "log.durability=os")) {
            stage.server.start();
            probe(stage);
            try (Connection connection = stage.factory().createConnection()) {
                connection.start();
                longSelector(connection);
                selectorsBehindABacklog(connection);
                unacknowledged(connection);
                probe(stage);
                oneTransaction(stage, connection);
                manyQueues(connection);
                probe(stage);
                if (UNIT >= 100_000) {
                    say("heap with all loads: %d MiB", mib(stage.heapBytes()));
                }

                stage.server.kill();
                say("restarted in %d ms", stage.server.start());
                probe(stage);
            }
            assertThat(Files.readString(stage.server.log())).doesNotContain("OutOfMemoryError");
            stage.passed();
        }
    }

    private static void longSelector(Connection connection) throws JMSException {
        Session session = connection.createSession();
        String selector = "k = 0" + " OR k = 1".repeat(100_000);
        assertThatThrownBy(() -> session.createConsumer(session.createQueue("probe"), selector))
                .isInstanceOf(InvalidSelectorException.class);
    }

    private static void selectorsBehindABacklog(Connection connection) throws JMSException {
        Queue queue = fill(connection, "replies", UNIT + 20);
        Session session = connection.createSession();
        for (int number = UNIT; number < UNIT + 20; number++) {
            try (MessageConsumer consumer = session.createConsumer(queue, "JMSCorrelationID = 'c" + number + "'")) {
                assertThat(consumer.receive(RECEIVE_MS).getJMSCorrelationID()).isEqualTo("c" + number);
            }
        }
    }

    private static void unacknowledged(Connection connection) throws JMSException {
        int count = 12 * UNIT;
        MessageConsumer consumer =
                connection.createSession(Session.CLIENT_ACKNOWLEDGE).createConsumer(fill(connection, "held", count));
        int received = 0;
        for (Message next = consumer.receive(RECEIVE_MS); next != null; next = consumer.receive(UNIT / 100)) {
            assertThat(next.getJMSCorrelationID()).isEqualTo("c" + received++);
        }
        say("unacknowledged: %d of %d dispatched", received, count);
        assertThat(received).isPositive();
    }

    private static void oneTransaction(Stage stage, Connection connection) throws JMSException {
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = session.createProducer(session.createQueue("transaction"));
        for (int number = 0; number < 25 * UNIT; number++) {
            producer.send(session.createTextMessage(BODY));
        }
        probe(stage);
        assertThatThrownBy(session::commit)
                .isInstanceOf(TransactionRolledBackException.class)
                .hasMessageContaining("memory limit for open transactions")
                .hasCauseInstanceOf(ResourceAllocationException.class);
        for (int number = 0; number < UNIT / 5; number++) { // this one is open at the restart
            producer.send(session.createTextMessage(BODY));
        }
    }

    private static void manyQueues(Connection connection) throws JMSException {
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(null);
        int created = 0;
        try {
            for (; created < 2 * UNIT; created++) {
                producer.send(session.createQueue("queue-" + created), session.createTextMessage(BODY));
            }
        } catch (ResourceAllocationException e) {
            say("refused at %d: %s", created, e.getMessage());
            assertThat(e).hasMessageContaining("memory limit for destinations");
        }
        assertThat(created).isBetween(1_000, 2 * UNIT - 1);
    }

    private static Queue fill(Connection connection, String name, int count) throws JMSException {
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            Queue queue = session.createQueue(name);
            MessageProducer producer = session.createProducer(queue);
            for (int number = 0; number < count; number++) {
                Message message = session.createTextMessage(BODY);
                message.setJMSCorrelationID("c" + number);
                producer.send(message);
                if (number % 1_000 == 999) {
                    session.commit();
                }
            }
            session.commit();
            return queue;
        }
    }

    private static void probe(Stage stage) {
        try (JMSContext context = stage.factory().createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue queue = context.createQueue("probe");
            context.createProducer().send(queue, "served");
            context.commit();
            assertThat(context.createConsumer(queue).receiveBody(String.class, RECEIVE_MS))
                    .isEqualTo("served");
            context.commit();
        }
    }
}
