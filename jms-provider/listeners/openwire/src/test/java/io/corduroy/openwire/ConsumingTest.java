package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.transaction.xa.XAResource;
import org.apache.activemq.ActiveMQMessageConsumer;
import org.apache.activemq.ActiveMQSession;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.command.XATransactionId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ConsumingTest extends ListenerFixture {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void everyModeReceivesBeyondItsPrefetchInOrder(int mode) throws Exception {
        String[] texts = IntStream.range(0, 50).mapToObj(String::valueOf).toArray(String[]::new);
        send(texts);
        Connection connection = classic("jms.prefetchPolicy.all=4");
        Session session = connection.createSession(mode == 0, mode);
        MessageConsumer consumer = session.createConsumer(queue);
        List<Message> received = new ArrayList<>();
        for (String text : texts) {
            received.add(0, next(consumer));
            assertThat(show(received.get(0))).isEqualTo(text);
            assertThat(((ActiveMQMessageConsumer) consumer).getMessageSize()).isLessThanOrEqualTo(4);
        }
        for (Message message : received) {
            message.acknowledge();
        }
        if (mode == 0) {
            session.commit();
        }
        connection.close();

        assertThat(rest()).isEmpty();
    }

    @Test
    void closingFlagsOnlyWhatTheApplicationSaw() throws Exception {
        send("a", "b", "c");
        Connection connection = classic("");
        MessageConsumer consumer = connection
                .createSession(false, ActiveMQSession.INDIVIDUAL_ACKNOWLEDGE)
                .createConsumer(queue);
        next(consumer);
        next(consumer).acknowledge();
        connection.close();

        assertThat(rest()).containsExactly("a*", "c");
    }

    @Test
    void theClientsRedeliveryPolicyEndsInADeadLetterAndReturnsTheCredit() throws Exception {
        send("bad", "good");
        Session session = session(
                NO_DELAY + "&jms.redeliveryPolicy.maximumRedeliveries=2&jms.prefetchPolicy.all=1",
                Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        for (String expected : List.of("bad", "bad*", "bad*")) {
            assertThat(show(next(consumer))).isEqualTo(expected);
            session.rollback();
        }

        assertThat(show(next(consumer))).isEqualTo("good");
        assertThat(next(session.createConsumer(session.createQueue("DLQ"))).getBody(String.class))
                .isEqualTo("bad");
    }

    @Test
    void aFruitlessPullEndsAndKeepsNothing() throws Exception {
        MessageConsumer idle =
                session("jms.prefetchPolicy.all=0", Session.AUTO_ACKNOWLEDGE).createConsumer(queue);
        assertThat(idle.receive(10)).isNull();
        assertThat(idle.receiveNoWait()).isNull();
        send("a");

        assertThat(show(next(session().createConsumer(queue)))).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 100})
    void aBrowserEnds(int prefetch) throws Exception {
        Session session = session("jms.prefetchPolicy.all=" + prefetch, Session.AUTO_ACKNOWLEDGE);
        assertThat(session.createBrowser(queue).getEnumeration().hasMoreElements())
                .isFalse();
        send("a", "b", "c", "d");
        Enumeration<?> browsed = session.createBrowser(queue).getEnumeration();

        assertThat(Collections.list(browsed).stream().filter(Objects::nonNull)).hasSize(4);
        assertThat(rest()).containsExactly("a", "b", "c", "d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRolledBackBranchIsRedeliveredOnce(boolean prepared) throws Exception {
        send("a", "b");
        XAConnection connection = started(new ActiveMQXAConnectionFactory(url(NO_DELAY)).createXAConnection());
        XASession session = connection.createXASession();
        XAResource resource = session.getXAResource();
        MessageConsumer consumer = session.createConsumer(queue);
        for (String expected : List.of("a", "a*", "b")) {
            XATransactionId xid = new XATransactionId();
            xid.setGlobalTransactionId((queue + expected).getBytes(StandardCharsets.UTF_8));
            xid.setBranchQualifier(new byte[] {1});
            resource.start(xid, XAResource.TMNOFLAGS);
            assertThat(show(next(consumer))).isEqualTo(expected);
            resource.end(xid, XAResource.TMSUCCESS);
            if (prepared) {
                assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
                assertThat(resource.recover(XAResource.TMSTARTRSCAN)).containsExactly(xid);
            }
            if (expected.equals("a")) {
                resource.rollback(xid);
            } else {
                resource.commit(xid, !prepared);
            }
        }
        connection.close();

        assertThat(rest()).isEmpty();
    }

    /** Many small messages exceed the gateway's window by their count, and large ones on other partitions by their bytes. */
    @ParameterizedTest
    @CsvSource({"1, 1100, 1", "16, 6, 60000", "4, 20, 60000"})
    void aRolledBackBranchGetsItsMessagesBackBeforeAnUrgentBacklog(int partitions, int count, int bytes)
            throws Exception {
        createQueue(Map.of("partitions", String.valueOf(partitions)));
        send("a", "a", "a");
        XASession session = started(new ActiveMQXAConnectionFactory(url(NO_DELAY + "&jms.prefetchPolicy.all=1"))
                        .createXAConnection())
                .createXASession();
        XAResource resource = session.getXAResource();
        MessageConsumer consumer = session.createConsumer(queue);
        for (String expected : List.of("a", "a*")) {
            XATransactionId xid = new XATransactionId();
            xid.setGlobalTransactionId((queue + expected).getBytes(StandardCharsets.UTF_8));
            xid.setBranchQualifier(new byte[] {1});
            resource.start(xid, XAResource.TMNOFLAGS);
            for (int i = 0; i < 3; i++) {
                assertThat(show(next(consumer))).isEqualTo(expected);
            }
            resource.end(xid, XAResource.TMSUCCESS);
            assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
            if (expected.equals("a")) {
                sendUrgent(partitions, count, bytes);
                resource.rollback(xid);
            } else {
                resource.commit(xid, false);
            }
        }
    }

    /** Such a message needs both the consumer's only credit and a loan of bytes, while the other partitions ask for them too. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void messagesAboveAPartitionsPartOfTheBytesArriveWithLittleCredit(int prefetch) throws JMSException {
        createQueue(Map.of("partitions", "16"));
        sendUrgent(8, 2, 100_000);

        MessageConsumer consumer = classic("jms.prefetchPolicy.all=" + prefetch)
                .createSession(false, Session.AUTO_ACKNOWLEDGE)
                .createConsumer(queue);

        for (int i = 0; i < 16; i++) {
            assertThat(show(next(consumer))).hasSize(100_000);
        }
    }

    private void sendUrgent(int sessions, int count, int bytes) throws JMSException {
        Connection connection = classic("");
        for (int i = 0; i < sessions; i++) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(queue);
            for (int j = 0; j < count; j++) {
                producer.send(session.createTextMessage("u".repeat(bytes)), DeliveryMode.PERSISTENT, 9, 0);
            }
            session.commit();
        }
    }
}
