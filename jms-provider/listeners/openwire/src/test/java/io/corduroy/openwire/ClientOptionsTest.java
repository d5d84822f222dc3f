package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.OpenWireClient;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.ActiveMQMessageConsumer;
import org.apache.activemq.ActiveMQSession;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ConsumerId;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.MessagePull;
import org.apache.activemq.command.SessionId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Options that change what the client takes from its buffer, and how it acknowledges. */
class ClientOptionsTest extends ListenerFixture {
    private static final String PRIORITIES = "jms.messagePrioritySupported=true";

    private static void awaitBuffered(MessageConsumer consumer, int count) {
        Await.until(
                "the client has the messages", () -> ((ActiveMQMessageConsumer) consumer).getMessageSize() == count);
    }

    /** Receives "a" and then "urgent", which passes three others. */
    private MessageConsumer overtaken(Session session) throws JMSException {
        send("a", "b", "c", "d");
        MessageConsumer consumer = session.createConsumer(queue);
        assertThat(show(next(consumer))).isEqualTo("a");
        awaitBuffered(consumer, 3);
        Session sending = session();
        sending.createProducer(queue).send(sending.createTextMessage("urgent"), DeliveryMode.PERSISTENT, 9, 0);
        awaitBuffered(consumer, 4);
        return consumer;
    }

    @Test
    void anUrgentMessageIsAcknowledgedWithoutThoseThatItPassed() throws Exception {
        Session session = session(PRIORITIES, Session.CLIENT_ACKNOWLEDGE);
        next(overtaken(session)).acknowledge();
        session.close();

        assertThat(rest()).containsExactly("b", "c", "d");
    }

    @Test
    void aRangeWithAnUrgentMessageBeyondItsEndIsConsumedWhole() throws Exception {
        Session session = session(PRIORITIES, Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = overtaken(session);
        next(consumer);
        next(consumer).acknowledge();
        session.close();

        assertThat(rest()).containsExactly("c", "d");
    }

    @Test
    void anOptimizedAcknowledgmentLeavesWhatAnUrgentMessagePassed() throws Exception {
        Session session = session(
                PRIORITIES + "&jms.optimizeAcknowledge=true&jms.optimizeAcknowledgeTimeOut=0",
                Session.AUTO_ACKNOWLEDGE);
        next(overtaken(session));
        session.close();

        assertThat(rest()).containsExactly("b", "c", "d");
    }

    @Test
    void aPoisonedTransactionBuriesOnlyWhatItReceived() throws Exception {
        Session session =
                session(PRIORITIES + "&jms.redeliveryPolicy.maximumRedeliveries=0", Session.SESSION_TRANSACTED);
        next(overtaken(session));
        session.rollback();
        session.close();

        assertThat(rest()).containsExactly("b", "c", "d");
    }

    @Test
    void aMessageWhoseLazyListenerThrewIsDeliveredAgain() throws Exception {
        Connection connection = classic("jms.prefetchPolicy.all=4");
        Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
        Topic topic = session.createTopic(queue.getQueueName());
        Connection subscriber = classic("jms.prefetchPolicy.all=4&jms.clientID=lazy");
        List<String> got = new CopyOnWriteArrayList<>();
        subscriber
                .createSession(Session.DUPS_OK_ACKNOWLEDGE)
                .createDurableSubscriber(topic, "s")
                .setMessageListener(message -> {
                    try {
                        got.add(show(message));
                    } catch (JMSException e) {
                        throw new IllegalStateException(e);
                    }
                    if (got.size() == 2) {
                        throw new IllegalStateException("the listener fails");
                    }
                });

        for (String text : List.of("a", "b", "c")) {
            session.createProducer(topic).send(session.createTextMessage(text));
        }

        Await.until("it is back", () -> got.size() == 4);
        assertThat(got).containsExactly("a", "b", "c", "b*");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingDoesNotCountOneConsumersDeliveriesAgainstAnother(boolean wholeConnection) throws Exception {
        send("a", "b");
        Connection connection = classic("");
        Session session = connection.createSession();
        awaitBuffered(session.createConsumer(queue), 2);
        Queue other = new ActiveMQQueue(queue.getQueueName() + ".other");
        MessageConsumer busy = session.createConsumer(other);
        for (int i = 0; i < 3; i++) {
            session.createProducer(other).send(session.createMessage());
            next(busy);
        }

        (wholeConnection ? (AutoCloseable) connection : session).close();

        assertThat(rest()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(bytes = {MessageAck.POISON_ACK_TYPE, MessageAck.DELIVERED_ACK_TYPE})
    void aPullSurvivesASuppressedDuplicate(byte kind) throws Exception {
        send("duplicate", "b");
        try (OpenWireClient client = raw().logIn()) {
            ConsumerInfo consumer = client.consumer(wireQueue(), 0);
            client.must(consumer);
            MessagePull pull = new MessagePull();
            pull.configure(consumer);
            pull.setTimeout(WAIT_MS);
            client.send(pull);
            MessageAck ack = new MessageAck(client.next(MessageDispatch.class), kind, 1);
            ack.setPoisonCause(new Throwable("Suppressing duplicate delivery on connection"));

            client.must(ack);

            assertThat(show((Message) client.next(MessageDispatch.class).getMessage()))
                    .isEqualTo("b");
        }
    }

    /** Clients of 5.9 report expiry in this way. The message may also expire before its dispatch, with the same result. */
    @Test
    void aMessageThatAnOldClientReportsDeliveredOnExpiryIsNotHeld() throws Exception {
        createQueue(Map.of("expiry-queue", "expired"));
        Session session = session("wireFormat.version=10", Session.AUTO_ACKNOWLEDGE);
        var connection = ((ActiveMQSession) session).getConnection();
        ConsumerInfo consumer = new ConsumerInfo(
                new ConsumerId(new SessionId(connection.getConnectionInfo().getConnectionId(), 9), 1));
        consumer.setDestination(wireQueue());
        consumer.setPrefetchSize(1);
        connection.addDispatcher(consumer.getConsumerId(), dispatch -> {
            Await.until("it has expired", () -> dispatch.getMessage().isExpired());
            try {
                connection.asyncSendPacket(new MessageAck(dispatch, MessageAck.DELIVERED_ACK_TYPE, 1));
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
        connection.syncSendPacket(consumer);

        session.createProducer(queue).send(session.createTextMessage("a"), DeliveryMode.PERSISTENT, 4, 200);

        assertThat(show(next(session().createConsumer(session.createQueue("expired")))))
                .startsWith("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms.useRetroactiveConsumer=true", "jms.prefetchPolicy.maximumPendingMessageLimit=5"})
    void optionsForTopicsDoNotConcernAQueue(String option) throws Exception {
        send("a");

        assertThat(show(next(session(option, Session.AUTO_ACKNOWLEDGE).createConsumer(queue))))
                .isEqualTo("a");
    }
}
