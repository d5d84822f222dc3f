package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.conformance.Broker.Reach;
import io.corduroy.conformance.container.AppServer;
import io.corduroy.conformance.container.BranchName;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.ServerSession;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A message that a process cannot read, as its disk has no place for a large body, is not consumed by the listener that never saw it,
 * whatever that acknowledges or commits afterwards.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class UnreadableMessageTest {

    private static final long WAIT_MS = 10_000;

    /** Who listens. */
    enum Listener {
        TRANSACTED {
            @Override
            void listen(Connection connection, Queue queue, CountDownLatch done) throws JMSException {
                Session session = connection.createSession(Session.SESSION_TRANSACTED);
                session.createConsumer(queue).setMessageListener(whenSeen(session::commit, done));
            }
        },
        CLIENT_ACKNOWLEDGE {
            @Override
            void listen(Connection connection, Queue queue, CountDownLatch done) throws JMSException {
                Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
                session.createConsumer(queue)
                        .setMessageListener(
                                message -> whenSeen(message::acknowledge, done).onMessage(message));
            }
        },
        AUTO_ACKNOWLEDGE {
            @Override
            void listen(Connection connection, Queue queue, CountDownLatch done) throws JMSException {
                connection.createSession().createConsumer(queue).setMessageListener(whenSeen(() -> {}, done));
            }
        },
        /** Which commits behind each run of a session, as a transaction manager does. */
        APPLICATION_SERVER {
            @Override
            void listen(Connection connection, Queue queue, CountDownLatch done) throws JMSException {
                AppServer server = new AppServer(
                        connection,
                        1,
                        Session.SESSION_TRANSACTED,
                        (session, message) -> whenSeen(session::commit, done).onMessage(message),
                        Session::commit);
                connection.createConnectionConsumer(queue, null, server, 1);
            }
        },
        /** In the transactions of an application server, as a message-driven bean is. */
        GLOBAL_TRANSACTION {
            @Override
            void listen(Connection connection, Queue queue, CountDownLatch done) throws JMSException {
                XASession session = ((XAConnection) connection).createXASession();
                CountDownLatch seen = new CountDownLatch(1);
                session.setMessageListener(message -> seen.countDown());
                ServerSession server = new ServerSession() {
                    @Override
                    public Session getSession() {
                        return session;
                    }

                    @Override
                    public void start() {
                        runInBranch(session);
                        if (seen.getCount() == 0) {
                            done.countDown();
                        }
                    }
                };
                connection.createConnectionConsumer(queue, null, () -> server, 1);
            }
        };

        private static void runInBranch(XASession session) {
            BranchName branch = BranchName.next();
            XAResource resource = session.getXAResource();
            try {
                resource.start(branch, XAResource.TMNOFLAGS);
                session.run();
                resource.end(branch, XAResource.TMSUCCESS);
                resource.commit(branch, true);
            } catch (XAException e) {
                throw new AssertionError(e);
            }
        }

        /** Counts down when a message was seen, and consumed. */
        abstract void listen(Connection connection, Queue queue, CountDownLatch done) throws JMSException;
    }

    private interface Consuming {
        void run() throws JMSException;
    }

    private static MessageListener whenSeen(Consuming consuming, CountDownLatch done) {
        return message -> {
            try {
                consuming.run();
                done.countDown();
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
        };
    }

    /** The process without a place for large bodies. */
    static final class Listening {

        private Listening() {}

        /** Ends when its listener has consumed a message. */
        public static void main(String[] args) throws Exception {
            CountDownLatch done = new CountDownLatch(1);
            try (Connection connection = new CorduroyXAConnectionFactory(args[1]).createXAConnection()) {
                connection.start();
                Queue queue = connection.createSession().createQueue("orders");
                Listener.valueOf(args[0]).listen(connection, queue, done);
                if (!done.await(WAIT_MS, TimeUnit.MILLISECONDS)) {
                    System.exit(1);
                }
            }
            System.exit(0);
        }
    }

    private static void listenInAnotherProcess(Listener listener, String url) throws Exception {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=/dev/null",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Listening.class.getName(),
                        listener.name(),
                        url + "?largeMessageBytes=1000&maxDeliveries=2&deadLetterQueue=unread")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @ParameterizedTest
    @EnumSource(Listener.class)
    void isNotConsumedByAConsumerThatNeverSawIt(Listener listener) throws Exception {
        byte[] body = new byte[3_000_000];
        new Random(1).nextBytes(body); // which no compression makes small
        try (Broker broker = Broker.reached(Reach.TCP)) {
            Session session = broker.connect().createSession();
            Queue queue = session.createQueue("orders");
            BytesMessage large = session.createBytesMessage();
            large.writeBytes(body);
            session.createProducer(queue).send(large);
            TextMessage small = session.createTextMessage("small");
            session.createProducer(queue).send(small);

            listenInAnotherProcess(listener, broker.factory.getUrl());

            Message left = session.createConsumer(session.createQueue("unread")).receive(WAIT_MS);
            assertThat(left).isNotNull();
            assertThat(left.getBody(byte[].class)).hasSize(body.length);
            assertThat(session.createConsumer(queue).receive(300)).isNull();
        }
    }
}
