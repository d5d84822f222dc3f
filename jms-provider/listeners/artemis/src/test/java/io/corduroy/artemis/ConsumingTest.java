package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.core.client.impl.ClientConsumerInternal;
import org.apache.activemq.artemis.jms.client.ActiveMQMessageConsumer;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ConsumingTest extends CoreFixture {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "consumerWindowSize=0",
                "consumerWindowSize=1",
                "consumerWindowSize=-1",
                "consumerWindowSize=3000&minLargeMessageSize=1024",
                "consumerWindowSize=0&minLargeMessageSize=1024&compressLargeMessages=true",
                "preAcknowledge=true&minLargeMessageSize=1024",
                "blockOnAcknowledge=true&confirmationWindowSize=100"
            })
    void receivesEverythingOnceAndInOrder(String options) throws JMSException {
        List<String> texts = IntStream.range(0, 60)
                .mapToObj(i -> i + "é".repeat(i % 7 == 0 ? 3_000 : i))
                .toList();
        Session session = session(options, Session.AUTO_ACKNOWLEDGE);
        send(session, queue(), texts.toArray(String[]::new));

        MessageConsumer consumer = session.createConsumer(queue());
        assertThat(available(consumer)).isEqualTo(texts);

        consumer.close();
        assertThat(rest()).isEmpty();
    }

    @Test
    void aRecoveryChargesNothingIfAClientAcknowledgingSessionHasSeenNothing() throws JMSException {
        send("a", "b");
        Session session = session("", Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(queue());
        next(consumer).acknowledge();
        Await.until("the client has the next message", () -> bufferedBy(consumer) > 0);

        session.recover();

        assertThat(show(next(consumer))).isEqualTo("b");
    }

    @Test
    void anEndedGroupLeavesAStoppedConsumerThatAcknowledgesInBatches() throws JMSException {
        Session sending = session();
        Connection stopping = connect("");
        MessageConsumer owner =
                stopping.createSession(Session.DUPS_OK_ACKNOWLEDGE).createConsumer(queue());
        sendInGroup(sending, "first", 1);
        sendInGroup(sending, "last", -1);
        assertThat(List.of(show(next(owner)), show(next(owner)))).containsExactly("first", "last");
        stopping.stop();

        sendInGroup(sending, "anew", 1);

        assertThat(show(next(sending.createConsumer(queue())))).isEqualTo("anew");
    }

    private void sendInGroup(Session session, String text, int sequence) throws JMSException {
        Message message = session.createTextMessage(text);
        message.setStringProperty("JMSXGroupID", "g");
        message.setIntProperty("JMSXGroupSeq", sequence);
        session.createProducer(queue()).send(message);
    }

    private static int bufferedBy(MessageConsumer consumer) {
        try {
            Field core = ActiveMQMessageConsumer.class.getDeclaredField("consumer");
            core.setAccessible(true);
            return ((ClientConsumerInternal) core.get(consumer)).getBufferSize();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Artemis' client keeps its consumer elsewhere", e);
        }
    }

    @Test
    void aRollbackMarksOnlyWhatTheApplicationHasSeen() throws JMSException {
        send("a", "b", "c");
        Session session = session("", Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue());
        next(consumer);
        next(consumer);

        session.rollback();

        assertThat(available(consumer)).containsExactly("a*", "b*", "c");
        session.commit();
        consumer.close();
        assertThat(rest()).isEmpty();
    }

    @Test
    void aBrowserOmitsWhatATransactionHasReceived() throws JMSException {
        send("a", "b");
        Session session = session("", Session.SESSION_TRANSACTED);
        try (MessageConsumer consumer = session.createConsumer(queue())) {
            next(consumer);
        }

        Enumeration<?> browsed = session().createBrowser(queue()).getEnumeration();

        assertThat(show((Message) browsed.nextElement())).isEqualTo("b");
        assertThat(browsed.hasMoreElements()).isFalse();
    }

    @Test
    void acknowledgesMessagesOfAConsumerThatIsClosed() throws JMSException {
        send("a", "b");
        Session session = session("", Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(queue());
        Message first = next(consumer);
        consumer.close();

        first.acknowledge();
        session.close();

        assertThat(rest()).containsExactly("b");
    }

    @Test
    void recoverRepeatsWhatIsNotAcknowledged() throws JMSException {
        send("a", "b", "c");
        Session session = session("", Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(queue());
        next(consumer).acknowledge();
        next(consumer);

        session.recover();

        assertThat(available(consumer)).containsExactly("b*", "c");
    }

    @Test
    void aListenerThatAlwaysThrowsMakesADeadLetter() throws Exception {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", name, "max-deliveries", "3", "dead-letter-queue", name + ".dead"));
        send("bad", "good");
        List<String> seen = new CopyOnWriteArrayList<>();

        session().createConsumer(queue()).setMessageListener(message -> {
            try {
                seen.add(show(message));
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
            if (seen.get(seen.size() - 1).startsWith("bad")) {
                throw new IllegalStateException("expected");
            }
        });

        Message dead = next(session().createConsumer(new ActiveMQQueue(name + ".dead")));
        Await.until("the next message arrives", () -> seen.size() == 4);
        assertThat(seen).containsExactly("bad", "bad*", "bad*", "good");
        assertThat(dead.getStringProperty("_AMQ_ORIG_QUEUE")).isEqualTo(name);
    }

    @Test
    void aRollbackAfterTheConsumerHasClosedCountsTowardTheLimit() throws Exception {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", name, "max-deliveries", "2", "dead-letter-queue", name + ".dead"));
        send("bad");
        Session session = session("", Session.SESSION_TRANSACTED);

        for (int attempt = 0; attempt < 2; attempt++) {
            try (MessageConsumer consumer = session.createConsumer(queue())) {
                next(consumer);
            }
            session.rollback();
        }

        assertThat(next(session().createConsumer(new ActiveMQQueue(name + ".dead")))
                        .getBody(String.class))
                .isEqualTo("bad");
    }

    @Test
    void aConsumerWithoutAWindowLeavesMessagesToOthers() throws JMSException {
        MessageConsumer slow =
                session("consumerWindowSize=0", Session.AUTO_ACKNOWLEDGE).createConsumer(queue());
        assertThat(slow.receiveNoWait()).isNull();
        send("a", "b", "c");

        assertThat(show(next(slow))).isEqualTo("a");

        MessageConsumer other = session().createConsumer(queue());
        assertThat(List.of(show(next(other)), show(next(other)))).containsExactly("b", "c");
    }

    @Test
    void browsesInAStoppedConnectionWithASelector() throws JMSException {
        send(IntStream.range(0, 300).mapToObj(Integer::toString).toArray(String[]::new));
        Session stopped =
                closing(factory("consumerWindowSize=2000").createConnection()).createSession();

        Enumeration<?> all = stopped.createBrowser(queue(), "JMSPriority = 4 AND JMSDeliveryMode = 'PERSISTENT'")
                .getEnumeration();

        assertThat(Collections.list(all)).hasSize(300);
        assertThat(stopped.createConsumer(queue()).receiveNoWait()).isNull();
        assertThat(rest()).hasSize(300);
    }

    @Test
    void pollingAnIdleQueueWritesNothing() throws JMSException {
        Session session = session("", Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue());
        send("a");
        next(consumer);
        session.commit();
        Map<String, String> arguments = Map.of();
        AdminConnection admin = (AdminConnection) ours("");
        admin.administer(AdminVerb.NODE_STAT, arguments);

        // The end of a producer or of an earlier test's connection may still be written.
        Await.until("50 polls have written nothing", () -> {
            List<String> before = endPositions(admin);
            for (int poll = 0; poll < 50; poll++) {
                assertThat(consumer.receive(1)).isNull();
                session.commit();
            }
            return endPositions(admin).equals(before);
        });
    }

    private static List<String> endPositions(AdminConnection admin) throws JMSException {
        return admin.administer(AdminVerb.NODE_STAT, Map.of()).stream()
                .map(row -> row.getOrDefault("end-position", ""))
                .toList();
    }
}
