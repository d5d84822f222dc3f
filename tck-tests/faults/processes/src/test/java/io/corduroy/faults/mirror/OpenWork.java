package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.faults.Branch;
import io.corduroy.faults.QueuesByPartition;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.Objects;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A session that has received many messages, and in a transaction has forwarded them to another partition. It begins
 * before a switch and completes after it.
 */
final class OpenWork implements AutoCloseable {
    private static final long WAIT_MS = 240_000;

    /** How far the work is when the switch comes. */
    enum Stage {
        UNACKNOWLEDGED,
        UNCOMMITTED,
        ACTIVE_BRANCH,
        PREPARED_BRANCH
    }

    private final String name;
    private final Stage stage;
    private final int count;
    private final String from;
    private final String to;
    private final Connection plain;
    private final Connection connection;
    private final Session session;
    private final MessageConsumer consumer;
    private @Nullable Message last;
    private Branch branch;

    /** Begins it. */
    OpenWork(String name, String url, int partitions, Stage stage, int count) throws JMSException, XAException {
        this.name = name;
        this.stage = stage;
        this.count = count;
        from = new QueuesByPartition(partitions).on(1, name + ".from");
        to = new QueuesByPartition(partitions).on(partitions, name + ".to");
        branch = new Branch(name, 0);
        plain = new CorduroyConnectionFactory(url).createConnection();
        plain.start();
        send(from, 0, count);
        if (stage == Stage.UNACKNOWLEDGED || stage == Stage.UNCOMMITTED) {
            connection = new CorduroyConnectionFactory(url).createConnection();
            session = connection.createSession(
                    stage == Stage.UNCOMMITTED ? Session.SESSION_TRANSACTED : Session.CLIENT_ACKNOWLEDGE);
        } else {
            XAConnection xa = new CorduroyXAConnectionFactory(url).createXAConnection();
            connection = xa;
            session = xa.createXASession();
        }
        consumer = session.createConsumer(session.createQueue(from));
        connection.start();
        begin();
    }

    private void begin() throws JMSException, XAException {
        if (stage == Stage.ACTIVE_BRANCH || stage == Stage.PREPARED_BRANCH) {
            branch = new Branch(name, branch.attempt() + 1);
            resource().start(branch, XAResource.TMNOFLAGS);
        }
        MessageProducer producer = session.createProducer(session.createQueue(to));
        for (int number = 0; number < count; number++) {
            last = expect(consumer, number);
            if (stage != Stage.UNACKNOWLEDGED) {
                producer.send(session.createTextMessage("" + number));
            }
        }
        if (stage == Stage.PREPARED_BRANCH) {
            prepare();
        }
    }

    /** Completes it, and requires that it took effect once. */
    void complete() throws JMSException, XAException {
        if (!commit()) { // a failover may roll back what is not prepared
            System.out.println(name + " was rolled back, and is repeated");
            begin();
            assertThat(commit()).as("%s commits without a switch", name).isTrue();
        }
        connection.close();
        expectOnly(from, 0);
        expectOnly(to, stage == Stage.UNACKNOWLEDGED ? 0 : count);
    }

    private boolean commit() throws JMSException, XAException {
        if (stage == Stage.UNACKNOWLEDGED) {
            Objects.requireNonNull(last).acknowledge();
            return true;
        }
        try {
            if (stage == Stage.UNCOMMITTED) {
                session.commit();
                return true;
            } else if (stage == Stage.ACTIVE_BRANCH) {
                prepare();
            }
        } catch (TransactionRolledBackException e) {
            return false;
        } catch (XAException e) {
            Branch.requireRolledBack(e);
            return false;
        }
        resource().commit(branch, false);
        return true;
    }

    private void prepare() throws XAException {
        resource().end(branch, XAResource.TMSUCCESS);
        assertThat(resource().prepare(branch)).isEqualTo(XAResource.XA_OK);
    }

    private XAResource resource() {
        return ((XASession) session).getXAResource();
    }

    private void send(String queue, int first, int end) throws JMSException {
        try (Session sending = plain.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = sending.createProducer(sending.createQueue(queue));
            for (int number = first; number < end; number++) {
                producer.send(sending.createTextMessage("" + number));
            }
            sending.commit();
        }
    }

    /** A further message, sent now, shows that nothing else is before it. */
    private void expectOnly(String queue, int expected) throws JMSException {
        send(queue, expected + count, expected + count + 1);
        try (Session receiving = plain.createSession(Session.DUPS_OK_ACKNOWLEDGE)) {
            MessageConsumer reader = receiving.createConsumer(receiving.createQueue(queue));
            for (int number = 0; number < expected; number++) {
                expect(reader, number);
            }
            expect(reader, expected + count);
        }
    }

    private Message expect(MessageConsumer reader, int number) throws JMSException {
        Message message = reader.receive(WAIT_MS);
        assertThat(message).as("message %d of %s", number, name).isNotNull();
        assertThat(message.getBody(String.class))
                .as("the next message of %s", name)
                .isEqualTo("" + number);
        return message;
    }

    @Override
    public void close() throws JMSException {
        try (plain) {
            connection.close();
        }
    }
}
