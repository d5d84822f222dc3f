package io.corduroy.faults.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.Branch;
import io.corduroy.faults.Stored;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQSession;
import org.apache.activemq.ActiveMQXAConnectionFactory;

/**
 * Short applications that lose their connection once, each with the check of its result.
 *
 * @param name the prefix of its destinations
 * @param url for Corduroy's client
 * @param frame the one that is lost, counted from the end of the setup
 * @param reported what the ExceptionListener gets
 */
record Exchange(String name, String url, FrameCutter proxy, int frame, List<JMSException> reported) {
    private static final List<String> TEXTS = List.of("a", "b", "c");
    private static final String END = "end";
    private static final List<String> WITH_END = List.of("a", "b", "c", END);

    /**
     * The socket's thread dispatches. A message that a session's thread holds during the cut would stay in the client, which then
     * dead-letters its redelivery as a duplicate, also on Classic.
     */
    private static final String OPTIONS = "&jms.alwaysSessionAsync=false"
            + "&jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=0";

    /** Sends to one queue, or to a composite of several. */
    void send(String... queues) throws JMSException {
        List<String> members =
                Arrays.stream(queues).map(queue -> name + "." + queue).toList();
        try (Connection connection = connect()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue(String.join(",", members)));
            proxy.cutAt(frame);
            for (String text : TEXTS) {
                producer.send(session.createTextMessage(text));
            }
            spareTheRest();
        }
        for (String member : members) {
            assertThat(Stored.drain(url, member, TEXTS.size())).isEqualTo(TEXTS);
        }
    }

    /** Receives its own messages from a durable subscription. */
    void subscribe() throws JMSException {
        try (Connection connection = connect()) {
            Session session = connection.createSession();
            Topic topic = session.createTopic(name);
            proxy.cutAt(frame);
            MessageConsumer consumer = session.createDurableSubscriber(topic, "all");
            MessageProducer producer = session.createProducer(topic);
            for (String text : TEXTS) {
                producer.send(session.createTextMessage(text));
                assertThat(next(consumer)).isEqualTo(text);
            }
            spareTheRest();
        }
    }

    /** A temporary queue may lose its messages with the connection, but works afterwards. */
    void useTemporary() throws JMSException {
        try (Connection connection = connect()) {
            Session session = connection.createSession();
            proxy.cutAt(frame);
            Destination temporary = session.createTemporaryQueue();
            MessageConsumer consumer = session.createConsumer(temporary, "JMSType = 'last'");
            MessageProducer producer = session.createProducer(temporary);
            producer.send(session.createTextMessage());
            spareTheRest();
            Message last = session.createTextMessage(END);
            last.setJMSType("last");
            producer.send(last);
            assertThat(next(consumer)).isEqualTo(END);
        }
    }

    void forward() throws JMSException {
        fill(WITH_END);
        try (Connection connection = connect()) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue(name + ".out"));
            proxy.cutAt(frame);
            MessageConsumer consumer = session.createConsumer(session.createQueue(name + ".in"));
            for (String text = next(consumer); !text.equals(END); text = next(consumer)) {
                try {
                    producer.send(session.createTextMessage(text));
                    session.commit();
                } catch (TransactionRolledBackException | IllegalStateException e) {
                    assertThat(proxy.hasCut()).as("a reason for %s", e).isTrue();
                    session.rollback();
                }
            }
            spareTheRest();
        }
        checkForwarded(TEXTS);
    }

    /** Later messages pass one that a prepared branch holds, so with two phases the end is sent after the last commit. */
    void forwardInBranches(boolean onePhase) throws JMSException, XAException {
        fill(onePhase ? WITH_END : TEXTS);
        List<String> committed = new ArrayList<>();
        try (XAConnection connection = connectXa()) {
            XASession session = xaSession(connection);
            XAResource resource = session.getXAResource();
            MessageProducer producer = session.createProducer(session.createQueue(name + ".out"));
            MessageConsumer consumer = session.createConsumer(session.createQueue(name + ".in"));
            proxy.cutAt(frame);
            for (int attempt = 0; ; attempt++) {
                Branch branch = new Branch(name, attempt);
                resource.start(branch, XAResource.TMNOFLAGS);
                String text = next(consumer);
                if (text.equals(END)) {
                    break;
                }
                try {
                    producer.send(session.createTextMessage(text));
                } catch (IllegalStateException e) { // the client has marked the branch rollback-only
                    assertThat(proxy.hasCut()).as("a reason for %s", e).isTrue();
                }
                if (complete(resource, branch, onePhase, true) && !onePhase) {
                    committed.add(text);
                    if (committed.size() == TEXTS.size()) {
                        fill(List.of(END));
                    }
                }
            }
            spareTheRest();
            checkNothingPrepared(resource);
        }
        checkForwarded(onePhase ? TEXTS : committed);
    }

    /** The other resource of these branches is a database, which must get each text once. */
    void consumeInBranches() throws JMSException, XAException {
        fill(TEXTS);
        List<String> committed = new ArrayList<>();
        try (XAConnection connection = connectXa()) {
            XASession session = xaSession(connection);
            XAResource resource = session.getXAResource();
            MessageConsumer consumer = session.createConsumer(session.createQueue(name + ".in"));
            proxy.cutAt(frame);
            for (int attempt = 0; committed.size() < TEXTS.size(); attempt++) {
                Branch branch = new Branch(name, attempt);
                resource.start(branch, XAResource.TMNOFLAGS);
                String text = next(consumer);
                if (complete(resource, branch, false, true)) {
                    committed.add(text);
                }
            }
            spareTheRest();
            checkNothingPrepared(resource);
        }
        assertThat(committed).containsExactlyInAnyOrderElementsOf(TEXTS);
        assertThat(Stored.drain(url, name + ".in", 0)).as("left in the source").isEmpty();
    }

    /** The second branch is rolled back after its prepare. */
    void sendInBranches() throws JMSException, XAException {
        List<String> committed = new ArrayList<>();
        try (XAConnection connection = connectXa()) {
            XASession session = xaSession(connection);
            XAResource resource = session.getXAResource();
            MessageProducer producer = session.createProducer(session.createQueue(name));
            proxy.cutAt(frame);
            for (int i = 0; i < TEXTS.size(); i++) {
                Branch branch = new Branch(name, i);
                resource.start(branch, XAResource.TMNOFLAGS);
                producer.send(session.createTextMessage(TEXTS.get(i)));
                if (complete(resource, branch, false, i != 1)) {
                    committed.add(TEXTS.get(i));
                }
            }
            spareTheRest();
            checkNothingPrepared(resource);
        }
        assertThat(Stored.drain(url, name, committed.size()))
                .isEqualTo(committed)
                .isNotEmpty();
    }

    /** Acts as a transaction manager, and returns whether it decided to commit. */
    private boolean complete(XAResource resource, Branch branch, boolean onePhase, boolean commit) throws XAException {
        boolean inDoubt = false;
        try {
            resource.end(branch, XAResource.TMSUCCESS);
            if (onePhase) {
                inDoubt = true;
                resource.commit(branch, true);
                return true;
            }
            resource.prepare(branch);
        } catch (XAException e) {
            assertThat(proxy.hasCut()).as("a reason for %s", e).isTrue();
            if (!(e.getCause() instanceof TransactionRolledBackException) || !inDoubt) {
                rollBack(resource, branch);
            }
            return false;
        }
        if (commit) {
            resource.commit(branch, false);
        } else {
            rollBack(resource, branch);
        }
        return commit;
    }

    private static void rollBack(XAResource resource, Branch branch) throws XAException {
        try {
            resource.rollback(branch);
        } catch (XAException e) {
            if (e.errorCode != XAException.XAER_NOTA) {
                Branch.requireRolledBack(e);
            }
        }
    }

    private void checkNothingPrepared(XAResource resource) throws XAException {
        assertThat(resource.recover(XAResource.TMSTARTRSCAN))
                .extracting(xid -> Branch.of(xid).application())
                .doesNotContain(name);
    }

    private void fill(List<String> texts) {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            texts.forEach(text -> context.createProducer().send(context.createQueue(name + ".in"), text));
        }
    }

    private void checkForwarded(List<String> order) throws JMSException {
        assertThat(Stored.drain(url, name + ".in", 1)).as("left in the source").containsExactly(END);
        assertThat(Stored.drain(url, name + ".out", TEXTS.size()))
                .as("forwarded")
                .isEqualTo(order)
                .containsExactlyInAnyOrderElementsOf(TEXTS);
    }

    /** The client does not reconnect for its close, and waits out a timeout. */
    private void spareTheRest() {
        proxy.cutAt(Integer.MAX_VALUE);
    }

    private static String next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(Stored.WAIT_MS);
        assertThat(message).as("the next message").isNotNull();
        return ((TextMessage) message).getText();
    }

    private Connection connect() throws JMSException {
        Connection connection = new ActiveMQConnectionFactory(proxy.url() + OPTIONS).createConnection();
        connection.setClientID(name);
        connection.setExceptionListener(reported::add);
        connection.start();
        FailoverWorker.awaitIdle(connection);
        return connection;
    }

    /** An XA session ignores {@code alwaysSessionAsync}; see {@link #OPTIONS}. */
    private static XASession xaSession(XAConnection connection) throws JMSException {
        XASession session = connection.createXASession();
        ((ActiveMQSession) session).setSessionAsyncDispatch(false);
        return session;
    }

    private XAConnection connectXa() throws JMSException {
        XAConnection connection = new ActiveMQXAConnectionFactory(proxy.url() + OPTIONS).createXAConnection();
        connection.setExceptionListener(reported::add);
        connection.start();
        FailoverWorker.awaitIdle(connection);
        return connection;
    }
}
