package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The overflow policy {@code block} as applications see it. Producers and consumers share one connection. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class BlockedProducerTest {
    private static final int LIMIT = 20;
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    private static Node node;
    private static String url;
    private static AdminConnection connection;

    @BeforeAll
    static void start() throws Exception {
        node = Node.start(NodeConfig.defaults()
                .with("node.id", "7143", "test")
                .with("node.partitions", "4", "test")
                .with("listen.address", "127.0.0.1:0", "test"));
        url = node.listen().replace("corduroy:", "tcp:");
        connection = (AdminConnection) new CorduroyConnectionFactory(url).createConnection();
        connection.start();
    }

    @AfterAll
    static void stop() throws Exception {
        THREADS.shutdownNow();
        connection.close();
        node.close();
    }

    private static void create(String queue) throws JMSException {
        connection.administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", queue, "max-messages", String.valueOf(LIMIT), "overflow", "block"));
    }

    private static long stat(String queue, String column) throws JMSException {
        return Long.parseLong(connection
                .administer(AdminVerb.QUEUE_STAT, Map.of("name", queue))
                .get(0)
                .get(column));
    }

    private static void awaitBlocked(String queue) throws JMSException {
        awaitMore(queue, "blocked-producers", 0);
    }

    private static void awaitMore(String queue, String column, long than) throws JMSException {
        Await.until(column + " of " + queue + " exceeds " + than, () -> stat(queue, column) > than);
    }

    private static Message numbered(Session session, int number, int bodyChars) throws JMSException {
        Message message = session.createTextMessage("x".repeat(bodyChars));
        message.setIntProperty("n", number);
        return message;
    }

    private static void assertReceives(String queue, int count, int mostWaiting) throws JMSException {
        List<Integer> numbers = new ArrayList<>();
        try (Session session = connection.createSession()) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            while (numbers.size() < count) {
                Message message = consumer.receive(30_000);
                assertThat(message).as("after %s", numbers).isNotNull();
                numbers.add(message.getIntProperty("n"));
                assertThat(stat(queue, "messages")).isLessThanOrEqualTo(mostWaiting);
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
        assertThat(numbers).isEqualTo(IntStream.range(0, count).boxed().toList());
    }

    private static Future<Void> inThread(Callable<Void> work) {
        return THREADS.submit(work);
    }

    @ParameterizedTest
    @ValueSource(strings = {"persistent", "non-persistent", "asynchronous", "large", "transacted", "composite"})
    void aFastProducerWaitsAndLosesNothing(String how) throws Exception {
        create(how);
        int count = how.equals("large") ? 2 * LIMIT : 300;
        boolean transacted = how.equals("transacted");
        AtomicInteger failures = new AtomicInteger();
        CompletionListener listener = new CompletionListener() {
            @Override
            public void onCompletion(Message message) {}

            @Override
            public void onException(Message message, Exception exception) {
                failures.incrementAndGet();
            }
        };
        Session session = connection.createSession(transacted ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer =
                session.createProducer(session.createQueue(how.equals("composite") ? "a,b,composite,c" : how));
        producer.setDeliveryMode(how.equals("non-persistent") ? DeliveryMode.NON_PERSISTENT : DeliveryMode.PERSISTENT);

        Future<Void> sending = inThread(() -> {
            for (int i = 0; i < count; i++) {
                Message message = numbered(session, i, how.equals("large") && i % 5 == 0 ? 1_500_000 : 10);
                if (how.equals("asynchronous") || how.equals("large")) {
                    producer.send(message, listener);
                } else {
                    producer.send(message);
                }
                if (transacted) {
                    session.createProducer(session.createQueue("other" + i % 4)).send(message);
                }
                if (transacted && i % 5 == 4) {
                    session.commit();
                }
            }
            return null;
        });
        awaitBlocked(how);
        awaitMore(how, "messages", LIMIT - 1); // a producer is blocked before the sends ahead of it are stored

        assertThat(stat(how, "messages")).isEqualTo(LIMIT);
        assertReceives(how, count, transacted ? LIMIT + 4 : LIMIT);
        sending.get();
        session.close();
        assertThat(failures).hasValue(0);
    }

    /** JmsTemplate without a cache uses a session per send. Artemis throws in both cases. */
    @ParameterizedTest
    @CsvSource({"true, 40", "false, 1"})
    void aRejectedNonPersistentSendThrows(boolean sendSync, int sendsPerSession) throws Exception {
        String queue = "rejects" + sendsPerSession;
        connection.administer(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "max-messages", String.valueOf(LIMIT)));
        int returned = 0;

        try (Connection sending = new CorduroyConnectionFactory(url + "?sendSync=" + sendSync).createConnection()) {
            for (int first = 0; first < 2 * LIMIT; first += sendsPerSession) {
                try (Session session = sending.createSession()) {
                    MessageProducer producer = session.createProducer(session.createQueue(queue));
                    producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
                    for (int i = first; i < first + sendsPerSession; i++) {
                        producer.send(numbered(session, i, 1));
                        returned++;
                    }
                } catch (ResourceAllocationException e) {
                    assertThat(e).hasMessageContaining("max-messages");
                }
            }
        }

        assertThat(returned).isEqualTo(LIMIT);
        assertReceives(queue, LIMIT, LIMIT);
    }

    @Test
    void aRollbackEndsTheWait() throws Exception {
        create("rollback");
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(null);
            for (int i = 0; i < LIMIT; i++) {
                producer.send(session.createQueue("rollback"), numbered(session, i, 1));
            }
            session.commit();
            producer.send(session.createQueue("rollback"), numbered(session, -1, 1));
            awaitBlocked("rollback");

            session.rollback();
            for (int i = 0; i < 8; i++) {
                producer.send(session.createQueue("after-rollback" + i), numbered(session, 0, 1));
            }
            session.commit();
        }

        assertReceives("rollback", LIMIT, LIMIT);
    }

    /** The call throws, and what it reports as not sent does not arrive when the queue has room. */
    @ParameterizedTest
    @CsvSource({
        "asynchronous, false",
        "large, false",
        "transacted, false",
        "commit, false",
        "commit, true",
        "asynchronous-commit, false",
        "asynchronous-commit, true",
        "composite, false",
        "composite, true",
        "prepare, false",
        "one-phase, true",
        "persistent, true"
    })
    void aTimeoutOrAnInterruptEndsABlockedCall(String call, boolean interrupts) throws Exception {
        String queue = call + "-" + interrupts;
        create(queue);
        try (Session filling = connection.createSession()) {
            for (int i = 0; i < LIMIT; i++) {
                filling.createProducer(filling.createQueue(queue)).send(numbered(filling, i, 1));
            }
        }
        int timeoutMs = interrupts ? 3_600_000 : 1_500;
        try (XAConnection sending = new CorduroyXAConnectionFactory(url + "?sendWindow=4&sendTimeoutMs=" + timeoutMs)
                .createXAConnection()) {
            AtomicInteger promised = new AtomicInteger(LIMIT);
            Callable<?> blocked = blockedCall(sending, call, queue, promised);
            if (interrupts) {
                Thread.currentThread().interrupt();
            }
            Throwable thrown = catchThrowable(blocked::call);

            assertThat(Thread.interrupted()).isEqualTo(interrupts);
            if (thrown instanceof XAException xa) {
                assertThat(xa.errorCode).isBetween(XAException.XA_RBBASE, XAException.XA_RBEND);
            } else {
                assertThat(thrown)
                        .hasMessageContaining(call.equals("persistent") ? "may still be delivered" : "not sent");
            }
            assertReceives(queue, promised.get(), 2 * LIMIT);
        }
        assertThat(stat(queue, "messages")).isZero();
    }

    /** @param promised counts the messages that have to arrive */
    private static Callable<?> blockedCall(XAConnection sending, String call, String queue, AtomicInteger promised)
            throws Exception {
        boolean global = call.equals("prepare") || call.equals("one-phase");
        boolean local = call.endsWith("commit") || call.equals("transacted");
        Session session = global
                ? sending.createXASession()
                : sending.createSession(local ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer =
                session.createProducer(session.createQueue(call.equals("composite") ? "a,b," + queue + ",c" : queue));
        Callable<?> send = () -> {
            Message message = numbered(session, promised.get(), call.equals("large") ? 1_100_000 : 1);
            if (call.startsWith("asynchronous") || call.equals("large")) {
                producer.send(message, new IgnoringListener());
            } else {
                producer.send(message);
            }
            return null;
        };
        if (global) {
            XAResource resource = ((XASession) session).getXAResource();
            Xid xid = new TestXid(queue);
            resource.start(xid, XAResource.TMNOFLAGS);
            send.call();
            resource.end(xid, XAResource.TMSUCCESS);
            return () -> {
                if (call.equals("prepare")) {
                    return resource.prepare(xid);
                }
                resource.commit(xid, true);
                return null;
            };
        } else if (call.endsWith("commit")) {
            send.call();
            return () -> {
                session.commit();
                return null;
            };
        } else if (call.equals("persistent")) { // a thread that is interrupted already would send nothing
            Thread caller = Thread.currentThread();
            promised.incrementAndGet();
            return () -> {
                Thread.interrupted();
                var unused = inThread(() -> {
                    awaitBlocked(queue);
                    caller.interrupt();
                    return null;
                });
                producer.send(numbered(session, LIMIT, 1));
                return null;
            };
        }
        return () -> {
            while (true) {
                send.call();
                promised.addAndGet(local ? 0 : 1);
            }
        };
    }

    private static final class IgnoringListener implements CompletionListener {
        @Override
        public void onCompletion(Message message) {}

        @Override
        public void onException(Message message, Exception exception) {}
    }

    private record TestXid(String name) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return name.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    @Test
    void closingStoresWhatSendHasAccepted() throws Exception {
        create("closing");

        try (Connection leaving = new CorduroyConnectionFactory(url + "?closeTimeoutMs=6000").createConnection()) {
            Session session = leaving.createSession();
            MessageProducer producer = session.createProducer(session.createQueue("closing"));
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            for (int i = 0; i < 100; i++) {
                producer.send(numbered(session, i, 1));
            }
            awaitBlocked("closing");
        }

        assertReceives("closing", 100, 100);
    }

    @Test
    void raisingTheLimitOrDeletingTheQueueEndsTheWait() throws Exception {
        create("changed");
        try (Session session = connection.createSession()) {
            MessageProducer producer = session.createProducer(session.createQueue("changed"));
            Future<Void> sending = inThread(() -> {
                for (int i = 0; i < LIMIT + 2; i++) {
                    producer.send(numbered(session, i - LIMIT - 1, 1));
                }
                return null;
            });
            awaitBlocked("changed");

            connection.administer(
                    AdminVerb.QUEUE_ALTER, Map.of("name", "changed", "max-messages", String.valueOf(LIMIT + 1)));
            awaitMore("changed", "messages", LIMIT);
            awaitBlocked("changed");
            connection.administer(AdminVerb.QUEUE_DELETE, Map.of("name", "changed", "force", "true"));
            sending.get();
        }

        assertReceives("changed", 1, 1);
    }
}
