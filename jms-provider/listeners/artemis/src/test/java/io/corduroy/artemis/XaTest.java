package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class XaTest extends CoreFixture {
    private XASession xaSession() throws JMSException {
        XAConnection connection = closing(factory("").createXAConnection());
        connection.start();
        return connection.createXASession();
    }

    private static Xid newXid() {
        return new XidImpl(new byte[] {1}, 7, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Receives one message and sends another, and ends the work. */
    private Xid forward(XASession session, MessageConsumer consumer, String expected) throws Exception {
        Xid xid = newXid();
        session.getXAResource().start(xid, XAResource.TMNOFLAGS);
        assertThat(show(next(consumer))).isEqualTo(expected);
        send(session, new ActiveMQQueue(name + ".out"), expected);
        session.getXAResource().end(xid, XAResource.TMSUCCESS);
        return xid;
    }

    private List<String> forwarded() throws JMSException {
        return available(session().createConsumer(new ActiveMQQueue(name + ".out")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRolledBackMessageComesFirstAndCountsOnce(boolean prepared) throws Exception {
        send("a", "b");
        XASession session = xaSession();
        XAResource resource = session.getXAResource();
        MessageConsumer consumer = session.createConsumer(queue());
        Xid xid = forward(session, consumer, "a");
        if (prepared) {
            resource.prepare(xid);
        }

        resource.rollback(xid);

        Message again = next(consumer);
        assertThat(show(again)).isEqualTo("a*");
        assertThat(again.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
        resource.commit(forward(session, consumer, "b"), true);
        assertThat(forwarded()).containsExactly("b");
    }

    @Test
    void rollbacksOfPreparedBranchesEndInADeadLetter() throws Exception {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", name, "max-deliveries", "2", "dead-letter-queue", name + ".dead"));
        send("a");
        XASession session = xaSession();
        MessageConsumer consumer = session.createConsumer(queue());

        for (String expected : List.of("a", "a*")) {
            Xid xid = forward(session, consumer, expected);
            session.getXAResource().prepare(xid);
            session.getXAResource().rollback(xid);
        }

        assertThat(next(session().createConsumer(new ActiveMQQueue(name + ".dead")))
                        .getBody(String.class))
                .isEqualTo("a");
    }

    @Test
    void anotherConnectionRecoversAPreparedBranch() throws Exception {
        send("a");
        XASession session = xaSession();
        Xid xid = forward(session, session.createConsumer(queue()), "a");
        session.getXAResource().prepare(xid);
        session.close();
        XAResource recovery = xaSession().getXAResource();

        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).containsExactly(xid);
        recovery.commit(xid, false);

        assertThat(forwarded()).containsExactly("a");
        assertThat(rest()).isEmpty();
    }

    @Test
    void onlySessionsOfOneConnectionAreTheSameResourceManager() throws Exception {
        ActiveMQConnectionFactory factory = factory("");
        XAConnection connection = closing(factory.createXAConnection());
        XAResource first = connection.createXASession().getXAResource();

        assertThat(first.isSameRM(connection.createXASession().getXAResource())).isTrue();
        assertThat(first.isSameRM(
                        closing(factory.createXAConnection()).createXASession().getXAResource()))
                .isFalse();
    }

    @Test
    void refusesToDecideABranchWhoseWorkHasNotEnded() throws Exception {
        XASession session = xaSession();
        XAResource resource = session.getXAResource();
        Xid xid = newXid();
        resource.start(xid, XAResource.TMNOFLAGS);
        send(session, queue(), "a");

        assertMisplaced(() -> resource.prepare(xid));
        assertMisplaced(() -> resource.commit(xid, true));
        assertMisplaced(() -> resource.rollback(xid));
        resource.end(xid, XAResource.TMSUSPEND);
        assertMisplaced(() -> resource.prepare(xid));
        assertMisplaced(() -> resource.commit(xid, true));

        resource.start(xid, XAResource.TMRESUME);
        send(session, queue(), "b");
        resource.end(xid, XAResource.TMSUCCESS);
        resource.commit(xid, true);
        assertThat(rest()).containsExactly("a", "b");
    }

    private static void assertMisplaced(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        XAException.class, e -> assertThat(e.errorCode).isEqualTo(XAException.XAER_PROTO));
    }

    @Test
    void aTimeoutRollsBackOnlyWhatIsNotPrepared() throws Exception {
        send("a", "b");
        XASession session = xaSession();
        XAResource resource = session.getXAResource();
        MessageConsumer consumer = session.createConsumer(queue());
        resource.setTransactionTimeout(3);
        Xid prepared = forward(session, consumer, "a");
        resource.prepare(prepared);
        Xid forgotten = forward(session, consumer, "b");
        consumer.close();

        assertThat(show(next(session().createConsumer(queue())))).isEqualTo("b*");

        assertThatThrownBy(() -> resource.commit(forgotten, true)).isInstanceOf(XAException.class);
        resource.commit(prepared, false);
        assertThat(forwarded()).containsExactly("a");
    }

    @Test
    void otherMessagesDoNotPassTheGroupOfAPreparedBranch() throws Exception {
        sendInGroup("first");
        XASession session = xaSession();
        MessageConsumer consumer = session.createConsumer(queue());
        Xid xid = forward(session, consumer, "first");
        session.getXAResource().prepare(xid);

        sendInGroup("second");
        send("other");
        session.getXAResource().commit(xid, false);

        assertThat(available(consumer)).containsExactly("second", "other");
    }

    @Test
    void aSessionGoesOnInTheGroupOfItsPreparedBranch() throws Exception {
        sendInGroup("first");
        XASession session = xaSession();
        MessageConsumer consumer = session.createConsumer(queue());
        Xid prepared = forward(session, consumer, "first");
        session.getXAResource().prepare(prepared);

        sendInGroup("second");
        send("other");

        session.getXAResource().commit(forward(session, consumer, "second"), true);
        session.getXAResource().commit(prepared, false);
        assertThat(available(consumer)).containsExactly("other");
    }

    @Test
    void theRollbackOfAPreparedBranchKeepsItsGroupInOrder() throws Exception {
        sendInGroup("first");
        XASession session = xaSession();
        MessageConsumer consumer = session.createConsumer(queue());
        Xid xid = forward(session, consumer, "first");
        session.getXAResource().prepare(xid);
        sendInGroup("second");
        send("other");

        session.getXAResource().rollback(xid);

        assertThat(available(consumer)).containsExactly("first*", "second", "other");
    }

    @Test
    void aConsumerOfGroupsGoesOnIfAnotherConnectionDecidesItsBranch() throws Exception {
        sendInGroup("first");
        XASession session = xaSession();
        MessageConsumer consumer = session.createConsumer(queue());
        Xid xid = forward(session, consumer, "first");
        session.getXAResource().prepare(xid);

        xaSession().getXAResource().commit(xid, false);
        sendInGroup("second");

        assertThat(show(next(consumer))).isEqualTo("second");
    }

    private void sendInGroup(String text) throws JMSException {
        Session session = session();
        Message message = session.createTextMessage(text);
        message.setStringProperty("JMSXGroupID", "g");
        session.createProducer(queue()).send(message);
    }

    @Test
    void workAfterATimeoutsRollbackIsNotCommitted() throws Exception {
        XAConnection connection = closing(factory("").createXAConnection());
        XASession session = connection.createXASession();
        Xid xid = newXid();
        session.getXAResource().start(xid, XAResource.TMNOFLAGS);
        connection.createXASession().getXAResource().rollback(xid);

        send(session, queue(), "late");

        assertThatThrownBy(() -> session.getXAResource().end(xid, XAResource.TMSUCCESS))
                .isInstanceOf(XAException.class);
        assertThat(rest()).isEmpty();
    }
}
