package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.command.XATransactionId;
import org.apache.activemq.util.ServiceSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction manager may join a branch without asking {@code isSameRM}. */
class JoinedBranchTest extends ListenerFixture {
    @Test
    void sessionsOfOneConnectionCommitTogether() throws Exception {
        XAConnection connection = connect();
        XASession second = connection.createXASession();
        Xid xid = newXid();
        sendIn(connection.createXASession(), xid, XAResource.TMNOFLAGS, "a");
        sendIn(second, xid, XAResource.TMJOIN, "b");

        second.getXAResource().commit(xid, true);

        assertThat(rest()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoConnectionsRollBackInsteadOfCommittingHalf(boolean throughFirst) throws Exception {
        send("a");
        XAConnection receiving = connect();
        XASession first = receiving.createXASession();
        XASession second = connect().createXASession();
        MessageConsumer consumer = first.createConsumer(queue);
        Xid xid = newXid();
        assertThat(receiveIn(first, xid, consumer)).isEqualTo("a");
        sendIn(second, xid, XAResource.TMJOIN, "b");

        assertThatThrownBy(() -> (throughFirst ? first : second).getXAResource().prepare(xid))
                .hasMessageContaining("several connections")
                .isInstanceOfSatisfying(
                        XAException.class, e -> assertThat(e.errorCode).isEqualTo(XAException.XA_RBROLLBACK));

        Xid again = newXid();
        assertThat(receiveIn(first, again, consumer)).isEqualTo("a*");
        first.getXAResource().commit(again, true);
        receiving.close();
        assertThat(rest()).isEmpty();
    }

    private XAConnection connect() throws JMSException {
        return started(new ActiveMQXAConnectionFactory(url(NO_DELAY)).createXAConnection());
    }

    private void sendIn(XASession session, Xid xid, int flag, String text) throws Exception {
        session.getXAResource().start(xid, flag);
        session.createProducer(queue).send(session.createTextMessage(text));
        session.getXAResource().end(xid, XAResource.TMSUCCESS);
    }

    private static String receiveIn(XASession session, Xid xid, MessageConsumer consumer) throws Exception {
        session.getXAResource().start(xid, XAResource.TMNOFLAGS);
        String text = show(next(consumer));
        session.getXAResource().end(xid, XAResource.TMSUCCESS);
        return text;
    }

    private static Xid newXid() {
        XATransactionId xid = new XATransactionId();
        xid.setGlobalTransactionId(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        xid.setBranchQualifier(new byte[] {1});
        return xid;
    }

    /** The client would redeliver its copy beside the broker's. */
    @Test
    void aRollbackThroughAnotherConnectionEndsTheOneThatHasTheMessages() throws Exception {
        send("a");
        XAConnection receiving = new ActiveMQXAConnectionFactory(url(NO_DELAY)).createXAConnection();
        try {
            CompletableFuture<JMSException> failure = new CompletableFuture<>();
            receiving.setExceptionListener(failure::complete);
            receiving.start();
            XASession session = receiving.createXASession();
            Xid xid = newXid();
            receiveIn(session, xid, session.createConsumer(queue));
            session.getXAResource().prepare(xid);

            connect().createXASession().getXAResource().rollback(xid);

            assertThat(failure.get(WAIT_MS, TimeUnit.MILLISECONDS)).isNotNull();
            assertThat(show(next(session().createConsumer(queue)))).isEqualTo("a*");
        } finally {
            ServiceSupport.dispose(((ActiveMQConnection) receiving).getTransport());
        }
    }
}
