package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import io.corduroy.ra.outbound.PooledConnectionFactory;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import jakarta.jms.Connection;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.security.PasswordCredential;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Hashtable;
import java.util.Set;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;
import javax.security.auth.Subject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API's guarantees hold on pooled connections, and the web and EJB restrictions apply only in those containers. */
@Tag("slow")
class ContainerRulesTest {
    private final TestServer server = new TestServer();
    private final CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
    private final PooledConnectionFactory factory = factoryOver(server.new Pool());

    /** The directory of an application client container. */
    public static final class ClientDirectory implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return (Context) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Context.class},
                    (proxy, method, arguments) ->
                            arguments == null ? null : arguments[0].equals("java:comp/InAppClientContainer"));
        }
    }

    @BeforeEach
    void configure(@TempDir Path folder) throws Exception {
        Path users = folder.resolve("users");
        Users.none()
                .with("alice", PasswordHash.of("wonder", 1_000, new SecureRandom()))
                .write(users);
        configuration.setUrl("corduroy:embedded:?node.name=rules&node.login.users=" + users);
        configuration.setUser("alice");
        configuration.setPassword("wonder");
    }

    @AfterEach
    void stop() throws Exception {
        System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
        for (ManagedConnection each : server.idle) {
            each.destroy();
        }
        server.close();
    }

    private PooledConnectionFactory factoryOver(ConnectionManager pool) {
        return (PooledConnectionFactory) configuration.createConnectionFactory(pool);
    }

    private static void enterApplicationClient() {
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, ClientDirectory.class.getName());
    }

    @Test
    void noLocalLeavesOutOnlyTheMessagesOfItsOwnConnection() {
        try (JMSContext own = factory.createContext();
                JMSContext other = factory.createContext()) {
            Topic topic = own.createTopic("news");
            JMSConsumer consumer = own.createConsumer(topic, null, true);

            own.createProducer().send(topic, "own");
            other.createProducer().send(topic, "other");

            assertThat(consumer.receiveBody(String.class, 10_000)).isEqualTo("other");
        }
    }

    @Test
    void aPoolWithAClientIdentifierHoldsSeveralConnections() {
        configuration.setClientId("orders");

        try (JMSContext first = factory.createContext();
                JMSContext second = factory.createContext()) {
            assertThat(first.getClientID()).isEqualTo(second.getClientID()).isEqualTo("orders");
        }
    }

    @Test
    void aSessionOfOneDomainRefusesTheOther() throws Exception {
        try (QueueConnection queues = factory.createQueueConnection();
                TopicConnection topics = factory.createTopicConnection()) {
            Session queueSession = queues.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
            Session topicSession = topics.createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
            Queue queue = queueSession.createQueue("orders");
            Topic topic = topicSession.createTopic("news");

            assertThatThrownBy(queueSession::createTemporaryTopic).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> queueSession.createSharedConsumer(topic, "name"))
                    .isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> topicSession.createBrowser(queue)).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void aWrongPasswordIsRefusedWhenTheConnectionIsCreated() throws Exception {
        factory.createConnection("alice", "wonder").close();

        assertThatThrownBy(() -> factory.createConnection("alice", "wrong")).isInstanceOf(JMSSecurityException.class);
        assertThatThrownBy(() -> factory.createContext("alice", "wrong"))
                .isInstanceOf(JMSSecurityRuntimeException.class);
        configuration.setPassword("wrong");
        assertThatThrownBy(factory::createQueueConnection).isInstanceOf(JMSSecurityException.class);
    }

    @Test
    void anUnknownModeIsRefusedUnlessTheApiIgnoresIt() throws Exception {
        try (Connection connection = factory.createConnection()) {
            assertThatThrownBy(() -> factory.createContext(-1)).isInstanceOf(JMSRuntimeException.class);
            assertThatThrownBy(() -> connection.createSession(false, 17)).isInstanceOf(JMSException.class);

            assertThat(connection.createSession(true, 17).getAcknowledgeMode()).isEqualTo(Session.AUTO_ACKNOWLEDGE);
        }
        assertThat(server.idle).as("refused sessions return to the pool").hasSize(1);
    }

    @Test
    void insideATransactionAnyModeIsIgnored() throws Exception {
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        server.idle.add(managed);
        PooledConnectionFactory enlisted = factoryOver((ignored, request) -> managed.getConnection(null, request));
        managed.getLocalTransaction().begin();

        try (Connection connection = enlisted.createConnection()) {
            assertThat(connection.createSession(false, 17).getTransacted()).isTrue();
        }
    }

    @Test
    void aTemporaryQueueOutlivesItsSessionWhileOthersUseThePool() throws Exception {
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session first = connection.createSession();
            Queue replies = first.createTemporaryQueue();
            first.close();

            try (JMSContext other = factory.createContext()) {
                other.createProducer().send(replies, "reply");
                Session second = connection.createSession();
                first.close();

                assertThatThrownBy(first::createMessage).isInstanceOf(IllegalStateException.class);
                assertThat(second.createConsumer(replies).receive(10_000)).isNotNull();
            }
        }
        assertThat(server.idle).hasSize(3);
    }

    @Test
    void aSessionAfterOneWithATemporaryQueueJoinsTheCallersTransaction() throws Exception {
        try (Connection connection = factory.createConnection()) {
            Session first = connection.createSession();
            first.createTemporaryQueue();
            first.close();
            ManagedConnection enlisted = configuration.createManagedConnection(null, null);
            enlisted.getLocalTransaction().begin();
            server.idle.add(enlisted);

            assertThat(connection.createSession().getTransacted()).isTrue();
            assertThat(server.idle).as("the first one is returned").hasSize(1);
            server.idle.add(enlisted);
        }
    }

    @Test
    void anApplicationClientHasLocalTransactionsAndClientAcknowledgment() throws Exception {
        enterApplicationClient();

        try (JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED);
                JMSContext acknowledging = transacted.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            Queue queue = transacted.createQueue("orders");
            transacted.createProducer().send(queue, "rolled back");
            transacted.rollback();
            transacted.createProducer().send(queue, "committed");
            transacted.commit();
            JMSConsumer consumer = acknowledging.createConsumer(queue);

            assertThat(consumer.receiveBody(String.class, 10_000)).isEqualTo("committed");
            acknowledging.recover();
            assertThat(consumer.receiveBody(String.class, 10_000)).isEqualTo("committed");
        }
    }

    @Test
    void anApplicationClientLogsInAsItsContainerSays() throws Exception {
        enterApplicationClient();
        configuration.setPassword("wrong");
        PasswordCredential credential = new PasswordCredential("alice", "wonder".toCharArray());
        credential.setManagedConnectionFactory(configuration);
        Subject subject = new Subject(false, Set.of(), Set.of(), Set.of(credential));
        PooledConnectionFactory signedOn = factoryOver((managed, request) ->
                managed.createManagedConnection(subject, request).getConnection(subject, request));

        try (Connection connection = signedOn.createConnection()) {
            connection.setClientID("mine");

            assertThat(connection.getClientID()).isEqualTo("mine");
        }
        assertThatThrownBy(factory::createConnection).isInstanceOf(JMSSecurityException.class);
    }
}
