package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackRuntimeException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ManagedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transacted sessions and client acknowledgment outside JTA, with and without {@code allowLocalTransactions}. */
@Tag("slow")
class LocalTransactionsTest extends DeployedBeans {
    private static final long WAIT_MS = 60_000;

    private final CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
    private final TestServer.LazyPool lazy = server.new LazyPool();
    private final Queue jobs = outside.createQueue("jobs");

    @AfterEach
    void emptyThePool() throws Exception {
        System.clearProperty("corduroy.allow-local-transactions");
        for (ManagedConnection each : server.idle) {
            each.destroy();
        }
    }

    private ConnectionFactory factory(ConnectionManager pool, String allowed) {
        configuration.setUrl(URL);
        configuration.setAllowLocalTransactions(allowed);
        return (ConnectionFactory) configuration.createConnectionFactory(pool);
    }

    private List<String> drain() {
        List<String> left = new ArrayList<>();
        try (JMSConsumer consumer = outside.createConsumer(jobs)) {
            for (Message each = consumer.receiveNoWait(); each != null; each = consumer.receiveNoWait()) {
                left.add(text(each));
            }
        }
        return left;
    }

    /** The calls of Spring's listener container with {@code sessionTransacted}. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobThatFailsComesBack(boolean lazily) throws Exception {
        send("jobs", "fails once");
        send("jobs", "works");

        try (Connection connection =
                factory(lazily ? lazy : server.new Pool(), "true").createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageConsumer consumer = session.createConsumer(jobs);
            connection.start();
            assertThat(session.getTransacted()).isTrue();
            assertThat(text(consumer.receive(WAIT_MS))).isEqualTo("fails once");
            session.rollback();
            assertThat(text(consumer.receive(WAIT_MS))).isEqualTo("fails once");
            session.commit();
            assertThat(text(consumer.receive(WAIT_MS))).isEqualTo("works");
        }

        assertThat(drain()).containsExactly("works");
    }

    @Test
    void onlyCommittedSendsArriveAndTheNextUserOfTheConnectionIsUnaffected() {
        ConnectionFactory factory = factory(lazy, "true");

        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(context.getSessionMode()).isEqualTo(JMSContext.SESSION_TRANSACTED);
            context.createProducer().send(jobs, "rolled back");
            context.rollback();
            context.createProducer().send(jobs, "committed");
            context.commit();
            context.createProducer().send(jobs, "left open");
        }
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(jobs, "plain");
        }

        assertThat(server.idle).hasSize(1);
        assertThat(drain()).containsExactly("committed", "plain");
    }

    @Test
    void whatTheClientDoesNotAcknowledgeComesBack() throws Exception {
        send("jobs", "acknowledged");
        send("jobs", "left");

        try (JMSContext context = factory(lazy, "true").createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            assertThat(context.getSessionMode()).isEqualTo(JMSContext.CLIENT_ACKNOWLEDGE);
            JMSConsumer consumer = context.createConsumer(jobs);
            consumer.receive(WAIT_MS).acknowledge();
            assertThat(text(consumer.receive(WAIT_MS))).isEqualTo("left");
            context.recover();
            assertThat(consumer.receive(WAIT_MS).getJMSRedelivered()).isTrue();
        }

        assertThat(drain()).containsExactly("left");
    }

    @Test
    void insideJtaTheModeIsStillIgnored() throws Exception {
        lazy.begin();
        try (JMSContext context = factory(lazy, "true").createContext(JMSContext.SESSION_TRANSACTED)) {
            context.createProducer().send(jobs, "with JTA");
        }
        lazy.end(true);

        assertThat(drain()).containsExactly("with JTA");
    }

    @Test
    void aCommitFailsIfTheServerHasTakenUncommittedWorkAway() throws Exception {
        ConnectionFactory factory = factory(lazy, "true");
        factory.createContext().close();
        ManagedConnection only = server.idle.iterator().next();

        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSProducer producer = context.createProducer();
            producer.send(jobs, "first half");
            lazy.takeBack(only);
            producer.send(jobs, "second half");
            assertThatThrownBy(context::commit).isInstanceOf(TransactionRolledBackRuntimeException.class);

            producer.send(jobs, "one");
            context.commit();
            lazy.takeBack(only);
            producer.send(jobs, "two");
            context.commit();
        }

        assertThat(drain()).containsExactly("one", "two");
    }

    @Test
    void anAcknowledgmentFailsIfTheServerHasTakenItsMessagesAway() throws Exception {
        ConnectionFactory factory = factory(lazy, "true");
        factory.createContext().close();
        ManagedConnection only = server.idle.iterator().next();
        send("jobs", "comes again");

        try (JMSContext context = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            JMSConsumer consumer = context.createConsumer(jobs);
            consumer.receive(WAIT_MS);
            lazy.takeBack(only);
            assertThatThrownBy(context::acknowledge).hasMessageContaining("delivered again");

            assertThat(text(consumer.receive(WAIT_MS))).isEqualTo("comes again");
            context.acknowledge();
            context.createProducer().send(jobs, "needs no acknowledgment");
            lazy.takeBack(only);
            context.acknowledge();
        }

        assertThat(drain()).containsExactly("needs no acknowledgment");
    }

    /** Spring's listener container does that by default, and closes the connection under its workers if it is refused. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workersShareAConnection(boolean lazily) throws Exception {
        List<Session> sessions = new ArrayList<>();
        try (Connection connection =
                factory(lazily ? lazy : server.new Pool(), "true").createConnection()) {
            for (int i = 0; i < 3; i++) {
                send("work-" + i, "job " + i);
                sessions.add(connection.createSession(i == 1 ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE));
            }
            connection.start();
            for (int i = 0; i < 3; i++) {
                Session session = sessions.get(i);
                Message job =
                        session.createConsumer(session.createQueue("work-" + i)).receive(WAIT_MS);
                session.createProducer(jobs).send(job);
            }
            sessions.get(1).commit();
        }

        assertThat(drain()).containsExactly("job 0", "job 2", "job 1");
        assertThat(server.idle).hasSize(3);
        sessions.forEach(each -> assertThatThrownBy(each::createMessage).isInstanceOf(JMSException.class));
    }

    @Test
    void withoutTheOptionASecondSessionIsRefusedAndTheOptionIsNamed() throws Exception {
        try (Connection connection = factory(lazy, "").createConnection()) {
            connection.createSession();

            assertThatThrownBy(connection::createSession).hasMessageContaining("allowLocalTransactions");
        }
    }

    /** Spring's listener container closes its shared connection under its workers, and so does a server that reclaims one. */
    @Test
    void aCommitThatRacesWithACloseFailsOrKeepsItsMessage() throws Exception {
        ConnectionFactory factory = factory(server.new Pool(), "true");
        List<String> committed = new ArrayList<>();

        for (int round = 0; round < 300; round++) {
            Connection connection = factory.createConnection();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(jobs);
            FutureTask<Void> worker = new FutureTask<>(() -> {
                while (true) {
                    String text = "job " + committed.size();
                    producer.send(session.createTextMessage(text));
                    session.commit();
                    committed.add(text);
                }
            });
            new Thread(worker).start();
            LockSupport.parkNanos(round * 5_000L);
            connection.close();
            assertThatThrownBy(worker::get).hasCauseInstanceOf(JMSException.class);
        }

        committed.removeAll(drain());
        assertThat(committed).as("committed but missing").isEmpty();
    }

    @Test
    void theNextSessionOfAConnectionHasItsOwnModeAndTheTemporaryQueue() throws Exception {
        try (Connection connection = factory(lazy, "true").createConnection()) {
            Session first = connection.createSession(Session.SESSION_TRANSACTED);
            Queue replies = first.createTemporaryQueue();
            first.createProducer(replies).send(first.createTextMessage("reply"));
            first.commit();
            first.close();

            Session second = connection.createSession();
            connection.start();

            assertThat(second.getTransacted()).isFalse();
            assertThat(text(second.createConsumer(replies).receive(WAIT_MS))).isEqualTo("reply");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.SESSION_TRANSACTED, Session.CLIENT_ACKNOWLEDGE})
    void withoutTheOptionSendsArriveAtOnceAndAReceiveIsRefused(int mode) throws Exception {
        try (JMSContext context = factory(lazy, "").createContext(mode)) {
            context.createProducer().send(jobs, "job");
            JMSConsumer consumer = context.createConsumer(jobs);

            assertThatThrownBy(() -> consumer.receive(WAIT_MS))
                    .isInstanceOf(IllegalStateRuntimeException.class)
                    .hasMessageContaining("allowLocalTransactions");
        }

        assertThat(drain()).containsExactly("job");
    }

    @Test
    void aReceiveWorksInsideJtaOrIfTheOptionIsFalse() throws Exception {
        send("jobs", "with JTA");
        send("jobs", "at once");
        ConnectionFactory factory = factory(lazy, "");
        lazy.begin();
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(text(context.createConsumer(jobs).receive(WAIT_MS))).isEqualTo("with JTA");
        }
        lazy.end(true);
        configuration.setAllowLocalTransactions("false");
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(text(context.createConsumer(jobs).receive(WAIT_MS))).isEqualTo("at once");
        }

        assertThat(drain()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "false"})
    void theSystemPropertyIsTheDefault(String own) {
        System.setProperty("corduroy.allow-local-transactions", "true");

        try (JMSContext context = factory(lazy, own).createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(context.getTransacted()).isEqualTo(own.isEmpty());
        }
    }

    @Test
    void aMisspelledValueIsRefused() {
        assertThatThrownBy(factory(lazy, "ture")::createConnection)
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("allowLocalTransactions is \"ture\"");
    }
}
