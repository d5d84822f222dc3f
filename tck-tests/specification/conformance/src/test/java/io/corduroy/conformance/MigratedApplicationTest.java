package io.corduroy.conformance;

import static io.corduroy.conformance.Broker.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.jndi.CorduroyInitialContextFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Properties;
import javax.naming.Context;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration and code from ActiveMQ Classic and Artemis, against a plaintext server with several partitions. */
class MigratedApplicationTest {
    private static final long WAIT_MS = 20_000;

    private static Node node;
    private static String address;

    @BeforeAll
    static void startServer() throws IOException {
        node = Node.start(listeningOn("127.0.0.1:0").with("node.partitions", "4", "test"));
        address = node.listen().replace("corduroy://", "");
    }

    @AfterAll
    static void stopServer() {
        node.close();
    }

    private static NodeConfig listeningOn(String hostAndPort) {
        return NodeConfig.defaults().with("listen.address", hostAndPort, "test");
    }

    private static CorduroyConnectionFactory factory(String url) {
        return new CorduroyConnectionFactory(url.replace("HOST", address));
    }

    private static Connection connect(String url) throws JMSException {
        Connection connection = factory(url).createConnection();
        connection.start();
        return connection;
    }

    private static Message roundTrip(Session session, Message message) throws JMSException {
        Queue queue = session.createTemporaryQueue();
        session.createProducer(queue).send(message);
        return session.createConsumer(queue).receive(WAIT_MS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "corduroy+ssl://HOST",
                "ssl://HOST",
                "nio+ssl://HOST",
                "auto+ssl://HOST",
                "auto+nio+ssl://HOST",
                "tcps://HOST",
                "tcp://HOST?sslEnabled=true",
                "tcp://HOST?SSLENABLED=True",
                "tcp://HOST?sslEnabled=%74rue",
                "tcp://HOST?sslEnabled=true;verifyHost=false",
                "tcp://HOST?ha=true; sslEnabled=true;",
                "tcp://HOST?jms.password=a;sslEnabled=true",
                "tcp://HOST?transport.sslEnabled=true",
                "tcp://HOST?sslEnabled=true#tcp://HOST",
                "(tcp://HOST,tcp://HOST)?sslEnabled=true",
                "(tcp://HOST?sslEnabled=true,tcp://HOST)",
                "(tcp://HOST,tcp://HOST?sslEnabled=true)",
                "failover:ssl://HOST",
                "failover:(ssl://HOST,ssl://HOST)",
                "failover:(tcp://HOST)?nested.sslEnabled=true"
            })
    void aUrlThatAsksForTlsNeverConnectsToAPlaintextServer(String url) {
        CorduroyConnectionFactory factory = factory(url);
        factory.setOption("connectAttempts", "1");

        assertThatThrownBy(factory::createConnection)
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("TLS")
                .hasMessageNotContaining("corduroy+ssl");
    }

    @Test
    void aTlsSetterOnAPlaintextUrlIsRefused() {
        CorduroyConnectionFactory factory = factory("tcp://HOST");
        factory.setTrustStore("trust.p12");

        assertThatThrownBy(() -> factory.createConnection().close())
                .isInstanceOf(JMSException.class)
                .hasMessageContainingAll("tls.trustStore", "corduroy+ssl://");
    }

    @Test
    void aVmUrlThatAsksForADiskIsRefusedByABrokerInMemory() throws JMSException {
        String url = "vm://forgetful?node.keep-open=false&broker.persistent=";

        try (Connection first = connect(url + "false")) {
            assertThatThrownBy(() -> connect(url + "true").close()).hasMessageContaining("already runs in memory");
            first.start();
        }
    }

    @Test
    void everyReceivedPropertyCanBeCopied() throws JMSException {
        try (Connection connection = connect("tcp://HOST?jmsxProperties=all;clientID=copier")) {
            Session session = connection.createSession();
            Message original = session.createMessage();
            original.setStringProperty("region", "north");
            Message received = roundTrip(session, original);
            Message copy = session.createMessage();

            for (Object name : Collections.list((Enumeration<?>) received.getPropertyNames())) {
                copy.setObjectProperty((String) name, received.getObjectProperty((String) name));
            }

            Message second = roundTrip(session, copy);
            assertThat(second.getStringProperty("region")).isEqualTo("north");
            assertThat(second.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        }
    }

    @Test
    void aTemporaryDestinationKeepsItsTypeAndIsReachedByName() throws JMSException {
        try (Connection requester = connect("tcp://HOST");
                Connection responder = connect("tcp://HOST")) {
            Session session = requester.createSession();
            Session other = responder.createSession();
            TemporaryQueue queue = session.createTemporaryQueue();
            TemporaryTopic topic = session.createTemporaryTopic();
            MessageConsumer subscriber = session.createConsumer(topic);
            Message request = session.createMessage();

            Broker.send(other, other.createQueue(queue.getQueueName()), "to the queue");
            Broker.send(other, other.createTopic("topic://" + topic.getTopicName()), "to the topic");

            assertThat(text(session.createConsumer(queue).receive(WAIT_MS))).isEqualTo("to the queue");
            assertThat(text(subscriber.receive(WAIT_MS))).isEqualTo("to the topic");
            request.setJMSReplyTo(queue);
            assertThat(roundTrip(other, request).getJMSReplyTo())
                    .isInstanceOf(TemporaryQueue.class)
                    .isEqualTo(queue);
            request.setJMSReplyTo(topic);
            assertThat(roundTrip(other, request).getJMSReplyTo())
                    .isInstanceOf(TemporaryTopic.class)
                    .isEqualTo(topic);
        }
    }

    @Test
    void namesResolveWithoutCreatingOtherQueues() throws JMSException {
        try (Connection connection = connect("tcp://HOST")) {
            Session session = connection.createSession();
            TemporaryQueue deleted = session.createTemporaryQueue();
            deleted.delete();

            assertThatThrownBy(() -> Broker.send(session, session.createQueue(deleted.getQueueName()), "late"))
                    .isInstanceOf(InvalidDestinationException.class);
            assertThat(session.createQueue("queue://x")).isEqualTo(session.createQueue("x"));
            assertThat(session.createQueue("queue://queue://x").getQueueName()).isEqualTo("queue://x");
        }
    }

    @Test
    void theClientIdCanFollowTheExceptionListenerAndTheMetadata() throws JMSException {
        try (Connection connection = factory("tcp://HOST").createConnection()) {
            connection.setExceptionListener(e -> {});
            connection.getMetaData();

            connection.setClientID("late");

            assertThat(connection.getClientID()).isEqualTo("late");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"content-type", "a.b", "in", "JMSCustom"})
    void anOptionAllowsAnyPropertyName(String name) throws JMSException {
        try (JMSContext context =
                factory("tcp://HOST?strictPropertyNames=false").createContext()) {
            Queue queue = context.createTemporaryQueue();

            context.createProducer().setProperty(name, "sent").send(queue, "body");

            Message received = context.createConsumer(queue).receive(WAIT_MS);
            assertThat(received.getStringProperty(name)).isEqualTo("sent");
            received.clearProperties();
            received.setStringProperty(name, "changed");
            assertThat(received.getStringProperty(name)).isEqualTo("changed");
        }
    }

    @Test
    void anIncompleteForeignMessageCanBeSent() throws JMSException {
        try (Connection connection = connect("tcp://HOST")) {
            Session session = connection.createSession();
            Message content = session.createTextMessage("old");
            Message foreign = (Message) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {TextMessage.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "setJMSDeliveryTime" -> throw new AbstractMethodError();
                        case "getJMSCorrelationIDAsBytes" -> throw new JMSException("not implemented");
                        default -> method.invoke(content, arguments);
                    });

            assertThat(text(roundTrip(session, foreign))).isEqualTo("old");
            assertThat(foreign.getJMSMessageID()).startsWith("ID:");
        }
    }

    @Test
    void aVmBrokerKeepsMessagesBetweenConnectionsOfAllItsUrls() throws JMSException {
        try (JMSContext context =
                factory("vm://migrated?broker.persistent=false").createContext()) {
            context.createProducer().send(context.createQueue("q"), "kept");
        }

        try (JMSContext context = factory("vm://migrated").createContext()) {
            assertThat(text(context.createConsumer(context.createQueue("q")).receive(WAIT_MS)))
                    .isEqualTo("kept");
        }
    }

    /** Sends a text, and returns the oldest one without consuming it. */
    private static String sendAndPeek(String url, String text) {
        try (JMSContext context = factory(url).createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            context.createProducer().send(context.createQueue("q"), text);
            return context.createConsumer(context.createQueue("q")).receiveBody(String.class, WAIT_MS);
        }
    }

    @Test
    void aSystemPropertyStopsAVmBrokerWithItsLastConnection() throws JMSException {
        String url = "vm://tests?broker.persistent=false&broker.useJmx=false";
        System.setProperty("corduroy.vm.keep-open", "false");
        try {
            Connection last = connect(url);
            sendAndPeek(url, "first");
            assertThat(sendAndPeek("vm://tests?create=false", "second")).isEqualTo("first");

            last.close();

            assertThat(sendAndPeek(url, "third")).isEqualTo("third");
        } finally {
            System.clearProperty("corduroy.vm.keep-open");
        }
    }

    @Test
    void aUrlThatExpectsARunningBrokerStartsNoneInMemory() {
        for (String url : List.of("vm://77", "vm://absent?create=false")) {
            assertThatThrownBy(() -> sendAndPeek(url, "lost at the exit"))
                    .hasMessageContaining("broker.persistent=true");
        }
        sendAndPeek("vm://77?broker.persistent=false", "first");

        assertThat(sendAndPeek("vm://77", "second")).isEqualTo("first");
    }

    @Test
    void theNextUrlConfiguresAVmBrokerThatHasStopped(@TempDir Path directory) {
        String url = "vm://again?node.keep-open=false&broker.dataDirectory=" + directory;
        sendAndPeek(url + "&broker.persistent=false", "discarded");
        sendAndPeek(url, "stored");

        assertThat(sendAndPeek(url, "later")).isEqualTo("stored");
    }

    @Test
    void aClassicUrlAllowsClassicsPropertyNames() throws JMSException {
        try (Connection connection = connect("tcp://HOST")) {
            Session session = connection.createSession();
            Message message = session.createMessage();
            message.setStringProperty("content-type", "text");

            assertThat(roundTrip(session, message).getStringProperty("content-type"))
                    .isEqualTo("text");
        }
        assertThat(List.of("corduroy://HOST", "tcp://HOST?ha=true", "tcp://HOST?strictPropertyNames=true"))
                .allMatch(url -> factory(url).getOption("strictPropertyNames").equals("true"));
    }

    @Test
    void aFactoryThatIsBuiltAsForAnotherBrokerConnects() throws JMSException {
        try (CorduroyConnectionFactory factory = new CorduroyConnectionFactory("tcp://" + address, "shop", "secret")) {
            factory.setClientID(null);
            factory.setTrustAllPackages(false);
            factory.setTrustedPackages(List.of("com.acme"));
            factory.setExceptionListener(failure -> {});

            try (Connection connection = factory.createConnection()) {
                assertThat(connection.getExceptionListener()).isNotNull().isSameAs(factory.getExceptionListener());
            }
        }
    }

    @Test
    void onlyTheOptionKeepsTheJvmAliveAndOnlyUntilClose() throws Exception {
        Connection plain = connect("tcp://HOST");
        Connection keeping = connect("tcp://HOST?keepJvmAlive=true");
        List<Thread> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("corduroy-keep-alive") && !thread.isDaemon())
                .toList();
        plain.close();
        keeping.close();

        assertThat(threads).hasSize(1);
        threads.get(0).join(WAIT_MS);
        assertThat(threads.get(0).isAlive()).isFalse();
    }

    @Test
    void sendTimeoutsFailTheSendAndKeepTheConnection(@TempDir Path data) throws Exception {
        String at = "127.0.0.1:" + LocalPorts.reserve();
        Node first = Node.start(listeningOn(at).with("node.data", data.toString(), "test"));
        first.listen();
        try (Connection gated = connect("failover:(tcp://" + at + ")?timeout=50&jms.sendTimeout=300")) {
            Session session = gated.createSession();
            Queue queue = session.createQueue("q");
            MessageProducer producer = session.createProducer(queue);
            assertThat(sendUntilDecided(producer, session, "before")).isEmpty();
            first.close();

            // A send that starts before the client notices the loss has an unknown outcome.
            int attempt = 0;
            String outcome;
            do {
                attempt++;
                outcome = trySend(producer, session.createMessage(), "during" + attempt);
            } while (outcome.equals("SEND_TIMEOUT"));

            assertThat(outcome).isEqualTo("NOT_CONNECTED");
            try (Node second = Node.start(listeningOn(at).with("node.data", data.toString(), "test"));
                    session) {
                second.listen();
                MessageConsumer consumer =
                        session.createConsumer(queue, "JMSType IN ('after', 'during" + attempt + "')");
                assertThat(sendUntilDecided(producer, session, "after")).isEmpty();
                assertThat(consumer.receive(WAIT_MS).getJMSType()).isEqualTo("after");
            }
        }
    }

    /** A pause of the machine can use up a short timeout without an outage. */
    private static String sendUntilDecided(MessageProducer producer, Session session, String type) throws JMSException {
        String outcome = trySend(producer, session.createMessage(), type);
        return outcome.equals("SEND_TIMEOUT") ? sendUntilDecided(producer, session, type) : outcome;
    }

    /** Returns the error code, or an empty string. */
    private static String trySend(MessageProducer producer, Message message, String type) {
        try {
            message.setJMSType(type);
            producer.send(message);
            return "";
        } catch (JMSException e) {
            return e.getErrorCode();
        }
    }

    @Test
    @SuppressWarnings("BanJNDI") // a local context
    void classicJndiPropertiesConfigureTheFactories() throws Exception {
        Properties properties = new Properties();
        properties.load(new StringReader("""
                brokerURL = tcp://a:1
                connectionFactoryNames = east, west
                userName = carol
                password = 50%&more
                prefetchPolicy.all = 7
                connection.west.brokerURL = tcp://b:2
                connection.west.userName = dave
                connection.west.xa = TRUE
                connectionFactory.own = tcp://c:3?type=XA_CF;user=erin
                """));

        Context context = new CorduroyInitialContextFactory().getInitialContext(properties);

        assertThat(List.of(context.lookup("east"), context.lookup("west"), context.lookup("own")))
                .map(CorduroyConnectionFactory.class::cast)
                .allMatch(factory -> factory.getOption("password").equals("50%&more") && factory.getPrefetch() == 7)
                .map(factory ->
                        factory.getUser() + " " + factory.getUrl() + " " + (factory instanceof XAConnectionFactory))
                .containsExactly(
                        "carol tcp://a:1 false", "dave tcp://b:2 true", "erin tcp://c:3?type=XA_CF;user=erin true");
        properties.setProperty("connection.east.usrName", "x");
        assertThatThrownBy(() -> new CorduroyInitialContextFactory().getInitialContext(properties))
                .hasMessageContaining("usrName");
    }
}
