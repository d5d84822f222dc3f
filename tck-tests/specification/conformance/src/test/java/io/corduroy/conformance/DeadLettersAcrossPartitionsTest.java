package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dead letters, expired messages and moves reach the named queue from every partition. */
@Tag("slow")
class DeadLettersAcrossPartitionsTest {
    private static final int PARTITIONS = 4;
    private static final int WAIT_MS = 15_000;
    private Broker broker;
    private Connection connection;
    private Session session;

    @BeforeEach
    void open() throws IOException, JMSException {
        broker = Broker.reached(Broker.Reach.TCP, PARTITIONS);
        connection = broker.connect();
        session = connection.createSession();
    }

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    private List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        return ((AdminConnection) connection).administer(verb, arguments);
    }

    private Queue queueOn(int partition) throws JMSException {
        String name = "q";
        for (int n = 0;
                MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, name), PARTITIONS)
                        != partition;
                n++) {
            name = "q" + n;
        }
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "max-deliveries", "1", "expiry-queue", "expired"));
        return session.createQueue(name);
    }

    private void rollBackOne(Queue queue) throws JMSException {
        try (Session failing = connection.createSession(Session.SESSION_TRANSACTED)) {
            assertThat(failing.createConsumer(queue).receive(WAIT_MS)).isNotNull();
            failing.rollback();
        }
    }

    private void move(Queue from, Queue to, int expected) throws JMSException {
        assertThat(administer(AdminVerb.MESSAGE_MOVE, Map.of("from", from.getQueueName(), "to", to.getQueueName())))
                .containsExactly(Map.of("affected", String.valueOf(expected), "skipped", "0", "detail", ""));
    }

    @Test
    void aConsumerThatIsAlreadyOpenGetsEveryDeadLetterAndCanSendItBack() throws JMSException {
        MessageConsumer deadLetters = session.createConsumer(session.createQueue("DLQ"));
        for (int partition = 1; partition <= PARTITIONS; partition++) {
            Queue queue = queueOn(partition);
            Message sent = session.createTextMessage("order");
            sent.setStringProperty("_AMQ_DUPL_ID", "the same in every queue");
            session.createProducer(queue).send(sent, DeliveryMode.PERSISTENT, 7, 600_000);
            rollBackOne(queue);

            Message dead = deadLetters.receive(WAIT_MS);
            assertThat(dead.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
            assertThat(dead.getJMSPriority()).isEqualTo(7);
            assertThat(dead.getJMSExpiration()).isZero();
            assertThat(dead.getJMSRedelivered()).isFalse();
            assertThat(dead.getStringProperty(Origin.DESTINATION_PROPERTY))
                    .isEqualTo("queue://" + queue.getQueueName());
            assertThat(dead.getStringProperty(Origin.REASON_PROPERTY)).isEqualTo("DELIVERIES_USED_UP");

            session.createProducer(queue).send(sent);
            assertThat(Broker.browse(session, queue))
                    .as("the producer's retry is still a duplicate")
                    .isEmpty();
            session.createProducer(queue).send(dead);
            assertThat(Broker.browse(session, queue)).containsExactly("order");
        }
    }

    @Test
    void movedMessagesWhoseOriginReplacesALongerOneDoNotUseUpThePrefetchBytes() throws JMSException {
        Queue from = queueOn(1);
        Queue to = queueOn(2);
        for (int i = 0; i < 20; i++) {
            Message sent = session.createMessage();
            sent.setStringProperty("_AMQ_DUPL_ID", "id" + i);
            sent.setStringProperty(Origin.DESTINATION_PROPERTY, "queue://" + "x".repeat(200));
            session.createProducer(from).send(sent);
        }
        move(from, to, 20);
        broker.factory.setOption("prefetchBytes", "1000");

        MessageConsumer consumer = broker.connect().createSession().createConsumer(to);

        for (int i = 0; i < 20; i++) {
            assertThat(consumer.receive(WAIT_MS)).as("message " + i).isNotNull();
        }
    }

    @Test
    void expiredMessagesOfBothDeliveryModesReachTheExpiryQueue() throws JMSException {
        for (int partition = 1; partition <= PARTITIONS; partition++) {
            MessageProducer producer = session.createProducer(queueOn(partition));
            producer.send(session.createMessage(), DeliveryMode.PERSISTENT, 4, 1);
            producer.send(session.createMessage(), DeliveryMode.NON_PERSISTENT, 4, 1);
        }

        MessageConsumer expired =
                session.createConsumer(session.createQueue("expired"), Origin.REASON_PROPERTY + " = 'EXPIRED'");
        for (int i = 0; i < 2 * PARTITIONS; i++) {
            assertThat(expired.receive(WAIT_MS)).isNotNull();
        }
        assertThat(expired.receiveNoWait()).isNull();
    }

    @Test
    void aMoveThereAndBackKeepsOrderAndHeaders() throws JMSException {
        Queue first = queueOn(1);
        Queue second = queueOn(2);
        List<Message> sent = new ArrayList<>();
        MessageProducer producer = session.createProducer(first);
        for (int i = 0; i < 300; i++) {
            sent.add(session.createTextMessage(i == 40 ? "x".repeat(3 << 20) : "m" + i));
            producer.send(sent.get(i), DeliveryMode.PERSISTENT, 4, 600_000);
        }

        move(first, second, 300);
        String byId = "JMSMessageID = '" + sent.get(5).getJMSMessageID() + "'";
        assertThat(session.createBrowser(second, byId).getEnumeration().hasMoreElements())
                .isTrue();
        move(second, first, 300);

        assertThat(administer(AdminVerb.QUEUE_LIST, Map.of()))
                .extracting(row -> row.get("messages"))
                .containsExactly("300", "0");
        MessageConsumer consumer = session.createConsumer(first);
        for (Message expected : sent) {
            Message received = consumer.receive(WAIT_MS);
            assertThat(received.getJMSMessageID()).isEqualTo(expected.getJMSMessageID());
            assertThat(received.getJMSTimestamp()).isEqualTo(expected.getJMSTimestamp());
            assertThat(received.getJMSExpiration()).isEqualTo(expected.getJMSExpiration());
            assertThat(received.propertyExists(Origin.REASON_PROPERTY)).isFalse();
            assertThat(Broker.text(received)).isEqualTo(Broker.text(expected));
        }
    }

    @Test
    void aQueueThatOnlyResemblesAnOutboxIsOrdinary() throws JMSException {
        Queue queue = session.createQueue("corduroy.outbox.orders.1");

        Broker.send(session, queue, "m");

        assertThat(Broker.browse(session, queue)).hasSize(1);
    }

    @Test
    void outboxNamesAreReserved() {
        String name = DestinationName.OUTBOX_PREFIX + "mine";

        assertThatThrownBy(() -> Broker.send(session, session.createQueue(name), "m"))
                .hasMessageContaining("reserved");
        assertThatThrownBy(() -> administer(AdminVerb.QUEUE_CREATE, Map.of("name", name)))
                .hasMessageContaining("reserved");
    }

    @Test
    void thePartitionCountDoesNotChangeUnderAnOpenTransaction() throws JMSException {
        Queue queue = queueOn(1);
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        Broker.send(transacted, queue, "uncommitted");
        assertThat(Broker.browse(session, queue)).isEmpty();

        assertThatThrownBy(() ->
                        administer(AdminVerb.QUEUE_ALTER, Map.of("name", queue.getQueueName(), "partitions", "3")))
                .hasMessageContaining("open transaction");
        transacted.commit();
        assertThat(Broker.browse(session, queue)).containsExactly("uncommitted");
    }
}
