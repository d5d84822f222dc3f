package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.gateway.Gateway;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Senders that wait at a full queue or at their rate limit hold up no others, and lose nothing when they close. */
@Tag("slow")
class WaitingSendersTest {
    private static final int WAIT_MS = 60_000;
    private static final String PASSWORD = "secret";
    private static final List<String> USERS = List.of("root", "feed", "openwire", "amqp", "stomp", "kafka");

    /** About 64 MiB of the heap count, so the memory for input holds eight large messages. */
    private static final long HEAP_PERCENT =
            1 + (100L << 26) / Runtime.getRuntime().maxMemory();

    private static final int LARGE_BYTES = (int) (Runtime.getRuntime().maxMemory() * HEAP_PERCENT / 100 / 128);
    private static final int SENDERS = 12;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<AutoCloseable> clients = new CopyOnWriteArrayList<>();
    private final Node broker;
    private final String nativeUrl;
    private final AdminConnection root;

    /** Sends numbered messages to one queue. */
    private interface Sender {
        void send(int number, int bytes) throws Exception;
    }

    private record Client(Sender sender, AutoCloseable connection) {}

    WaitingSendersTest(@TempDir Path directory) throws IOException, JMSException {
        PasswordHash hash = PasswordHash.of(PASSWORD, 1_000, new SecureRandom());
        Users users = Users.none();
        for (String user : USERS) {
            users = users.with(user, hash);
        }
        users.write(directory.resolve("users"));
        NodeConfig config = NodeConfig.defaults()
                .with("login.users", directory.resolve("users").toString(), "test")
                .with("node.heap-share", String.valueOf(HEAP_PERCENT), "test")
                .with("node.memory", "512MiB", "test");
        for (String listener : List.of("listen", "kafka", "openwire", "amqp", "stomp")) {
            config = config.with(listener + ".address", "127.0.0.1:0", "test");
        }
        broker = Node.start(config);
        nativeUrl = broker.listen();
        root = (AdminConnection) connect("native", "root");
        root.administer(AdminVerb.ACL_GRANT, Map.of("principal", "user:root", "rights", "admin"));
        root.administer(AdminVerb.ACL_GRANT, Map.of("principal", "user:*", "rights", "create,send,consume", "on", "*"));
        root.administer(AdminVerb.ACL_ENABLE, Map.of());
    }

    @AfterEach
    void stop() throws Exception {
        root.close();
        broker.close();
        threads.shutdownNow();
        for (AutoCloseable client : clients) {
            client.close();
        }
    }

    /** @param url the protocol, and the client's options after a question mark */
    private Connection connect(String url, String user) throws JMSException {
        String options = url.replaceFirst("^[a-z]+", "");
        ConnectionFactory factory = url.startsWith("native")
                ? new CorduroyConnectionFactory(nativeUrl + options)
                : url.startsWith("amqp")
                        ? new JmsConnectionFactory("amqp://"
                                + broker.address(ListenerProtocol.AMQP).orElseThrow() + options)
                        : new ActiveMQConnectionFactory("tcp://"
                                + broker.address(ListenerProtocol.OPENWIRE).orElseThrow() + options);
        Connection connection = factory.createConnection(user, PASSWORD);
        clients.add(() -> closeQuietly(connection));
        connection.start();
        return connection;
    }

    private static void closeQuietly(Connection connection) {
        try {
            connection.close();
        } catch (JMSException e) {
            // The broker has stopped.
        }
    }

    /** @param confirmed whether each send is persistent and waits for its confirmation */
    private Client open(String url, String user, String queue, boolean confirmed) throws Exception {
        if (!url.equals("stomp")) {
            Connection connection = connect(url, user);
            return new Client(senderOf(connection.createSession(), queue, confirmed), connection);
        }
        StompClient client = new StompClient(
                URI.create("tcp://" + broker.address(ListenerProtocol.STOMP).orElseThrow())
                        .getPort());
        clients.add(client);
        client.connect("1.2", "login:" + user, "passcode:" + PASSWORD);
        client.socket().setSoTimeout(0);
        Sender sender = (number, bytes) -> {
            String[] headers = {"destination:/queue/" + queue, "n:" + number, "content-length:" + bytes};
            if (confirmed) {
                assertThat(client.tryRequest("SEND", new byte[bytes], headers).command())
                        .isEqualTo("RECEIPT");
            } else {
                client.write("SEND", new byte[bytes], headers);
            }
        };
        return new Client(sender, client);
    }

    private static Sender senderOf(Session session, String queue, boolean persistent) throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue(queue));
        producer.setDeliveryMode(persistent ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT);
        return (number, bytes) -> {
            BytesMessage message = session.createBytesMessage();
            message.writeBytes(new byte[bytes]);
            message.setIntProperty("n", number);
            producer.send(message);
        };
    }

    private Future<Void> inThread(Callable<Void> work) {
        return threads.submit(work);
    }

    private static Void send(Sender sender, int count, int bytes) throws Exception {
        for (int i = 0; i < count; i++) {
            sender.send(i, bytes);
        }
        return null;
    }

    private void limitRate(String user, int rate) throws JMSException {
        root.administer(AdminVerb.ACL_LIMIT, Map.of("principal", "user:" + user, "rate", String.valueOf(rate)));
    }

    private void createFull(String queue) throws Exception {
        root.administer(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "max-messages", "1", "overflow", "block"));
        senderOf(root.createSession(), queue, true).send(-1, 1);
    }

    private long stat(String queue, String column) throws JMSException {
        return Long.parseLong(root.administer(AdminVerb.QUEUE_STAT, Map.of("name", queue))
                .get(0)
                .get(column));
    }

    /** Each sender has its own thousand numbers. */
    private static void assertReceivesInOrder(Connection connection, String queue, int count) throws JMSException {
        Session session = connection.createSession();
        MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
        assertThat(consumer.receive(WAIT_MS))
                .as("the message that filled the queue")
                .isNotNull();
        Map<Integer, Integer> counts = new HashMap<>();
        for (int i = 0; i < count; i++) {
            Message message = consumer.receive(WAIT_MS);
            assertThat(message).as("after %s", counts).isNotNull();
            int number = message.getIntProperty("n");
            assertThat(number % 1_000).isEqualTo(counts.merge(number / 1_000, 1, Integer::sum) - 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"openwire", "openwire?jms.useAsyncSend=true", "amqp", "stomp"})
    void blockedSendersLeaveMemoryToOthers(String url) throws Exception {
        createFull("full");
        AtomicInteger returned = new AtomicInteger();
        for (int i = 0; i < SENDERS; i++) {
            Sender sender = open(url, "feed", "full", true).sender();
            int first = 1_000 * i;
            var unused = inThread(() -> {
                for (int number = first; number < first + 2; number++, returned.incrementAndGet()) {
                    sender.send(number, LARGE_BYTES);
                }
                return null;
            });
        }
        Await.until("all senders wait at the queue", WAIT_MS, () -> stat("full", "blocked-producers") >= SENDERS);

        Sender other = open(url, "root", "other", true).sender();
        inThread(() -> send(other, 3, LARGE_BYTES)).get(WAIT_MS, TimeUnit.MILLISECONDS);

        Await.until("the other messages are stored", WAIT_MS, () -> stat("other", "messages") == 3);
        if (!url.contains("Async")) {
            assertThat(returned).hasValue(0);
            assertThat(stat("full", "messages")).isLessThanOrEqualTo(1 + SENDERS);
        }
        assertReceivesInOrder(root, "full", 2 * SENDERS);
        Await.until("all sends have returned", WAIT_MS, () -> returned.get() == 2 * SENDERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"openwire", "amqp", "amqp?jms.forceAsyncSend=true"})
    void aConsumerGoesOnBesideTheBlockedSendersOfItsConnection(String url) throws Exception {
        createFull("full");
        Connection shared = connect(url, "feed");
        Session idle = shared.createSession();
        idle.createConsumer(idle.createQueue("idle"));
        int each = url.contains("Async") ? SENDERS : 1;
        List<Sender> senders = new ArrayList<>();
        for (int i = 0; i < SENDERS / each; i++) {
            senders.add(senderOf(shared.createSession(), "full", true));
        }
        for (Sender sender : senders) {
            int first = 1_000 * senders.indexOf(sender);
            var unused = inThread(() -> send((number, bytes) -> sender.send(first + number, bytes), each, LARGE_BYTES));
        }
        Await.atMost(10_000, () -> stat("full", "messages") > SENDERS / 2); // lets the sends get ahead of the consumer

        assertReceivesInOrder(shared, "full", SENDERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"openwire", "amqp", "stomp"})
    void sendersAtTheirRateLimitLeaveMemoryToOthers(String url) throws Exception {
        limitRate("feed", 1);
        Sender other = open(url, "root", "other", true).sender();
        AtomicInteger returned = new AtomicInteger();
        long startNs = System.nanoTime();
        for (int i = 0; i < 2 * SENDERS; i++) {
            Sender sender = open(url, "feed", "limited", true).sender();
            var unused = inThread(() -> {
                for (; ; returned.incrementAndGet()) {
                    sender.send(0, LARGE_BYTES);
                }
            });
        }
        Await.until("each sender has sent", WAIT_MS, () -> returned.get() >= 2 * SENDERS);

        inThread(() -> send(other, 80, LARGE_BYTES / 2)).get(WAIT_MS, TimeUnit.MILLISECONDS);

        long confirmed = returned.get();
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        assertThat(confirmed)
                .as("one for each connection, and the rate")
                .isLessThanOrEqualTo(2 * SENDERS + seconds + 3);
    }

    /** A limit that is set later finds the client with its whole window. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCloseWaitsForTheRateLimit(boolean setLater) throws Exception {
        if (!setLater) {
            limitRate("feed", 100);
        }
        Client client = open("native?closeTimeoutMs=2500", "feed", "limited", false);
        limitRate("feed", 100);

        send(client.sender(), setLater ? 600 : 200, 10_000);
        if (!setLater) {
            assertThat(stat("limited", "messages"))
                    .as("all but a quarter of a second")
                    .isGreaterThanOrEqualTo(175);
        }
        client.connection().close();

        assertThat(stat("limited", "messages")).isEqualTo(setLater ? 600 : 200);
    }

    /** Returns a transacted session of a connection that the server will not read for minutes. */
    private Session behindRateLimit(String options) throws Exception {
        Connection connection = connect("native?closeTimeoutMs=200" + options, "feed");
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        senderOf(session, "limited", true).send(0, 1);
        session.commit();
        Sender flood = senderOf(connection.createSession(), "flood", false);
        limitRate("feed", 1);
        send(flood, 2_000, 1);
        return session;
    }

    @Test
    void aCommitBehindTheRateLimitSaysThatItsOutcomeIsUnknown() throws Exception {
        Session session = behindRateLimit("&sendTimeoutMs=2000");
        Sender sender = senderOf(session, "limited", true);
        sender.send(1, 1);

        assertThatThrownBy(session::commit).hasMessageContaining("may still take effect");
        assertThatThrownBy(() -> sender.send(2, 1)).hasMessageContaining("has had no effect");
    }

    @Test
    void anInterruptedCloseSaysThatMessagesMayBeLost() throws Exception {
        Client client = open("native?closeTimeoutMs=2000", "feed", "limited", false);
        limitRate("feed", 1);
        send(client.sender(), 2_000, 1);
        Thread.currentThread().interrupt();

        try {
            assertThatThrownBy(client.connection()::close).hasMessageContaining("may be lost");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    /** The clients are gone long before the limit has let their messages pass. */
    @Test
    @Tag("full")
    void theRateLimitLosesNothingOfClientsThatHaveLeft() throws Exception {
        int count = 900;
        root.administer(AdminVerb.TOPIC_CREATE, Map.of("name", "kafka", "stream", "true"));
        Session session = root.createSession();
        MessageConsumer stream = session.createConsumer(session.createTopic("kafka"));
        limitRate("kafka", 20);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                                broker.address(ListenerProtocol.KAFKA).orElseThrow(),
                        "acks", "0",
                        "batch.size", "0",
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "PLAIN",
                        "sasl.jaas.config",
                                "org.apache.kafka.common.security.plain.PlainLoginModule required username=kafka password="
                                        + PASSWORD + ";"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < count; i++) {
                var unused = producer.send(new ProducerRecord<>("kafka", new byte[1]));
            }
        }
        List<String> urls = List.of("openwire?jms.closeTimeout=500", "amqp?jms.closeTimeout=500", "stomp");
        for (String url : urls) {
            String name = url.replaceFirst("\\?.*", "");
            root.administer(AdminVerb.QUEUE_CREATE, Map.of("name", name));
            limitRate(name, name.equals("amqp") ? 2 : 20);
            Client client = open(url, name, name, false);
            send(client.sender(), name.equals("amqp") ? count / 10 : count, 1);
            client.connection().close();
        }

        Await.atMost(
                2 * WAIT_MS,
                () -> stat("openwire", "messages") + 10 * stat("amqp", "messages") + stat("stomp", "messages")
                        == 3L * count);
        int records = 0;
        while (records < count && stream.receive(5_000) != null) {
            records++;
        }
        assertThat(List.of(
                        stat("openwire", "messages"), 10 * stat("amqp", "messages"), stat("stomp", "messages"), (long)
                                records))
                .containsOnly((long) count);
    }

    /** The server has stopped reading, and the client's close gives up waiting for it. */
    @Test
    void aFullQueueLosesNothingOfAnOpenWireClientThatHasLeft() throws Exception {
        createFull("full");
        Client client = open("openwire?jms.closeTimeout=500", "feed", "full", false);

        sendBeyondThePause(client);
        closeQuietly((Connection) client.connection());

        Await.until("all messages are stored", WAIT_MS, () -> stat("full", "messages") == 1_201);
    }

    /**
     * Sends 1,200 messages that all reach the server's socket. If the server is behind when it pauses, Linux can keep the TCP window
     * closed for a partly read packet, and the last sends stay in the client's kernel. So a round trip lets the server catch up first.
     */
    private static void sendBeyondThePause(Client client) throws Exception {
        send(client.sender(), 990, 1);
        senderOf(((Connection) client.connection()).createSession(), "other", false);
        send(client.sender(), 210, 1);
    }

    /** A reset discards what is still in the client's kernel, and the server cannot know how much that was. */
    @Test
    void aResetOfAPausedSocketIsLogged() throws Exception {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(Gateway.class);
        log.addAppender(lines);
        try {
            createFull("full");
            Client client = open("openwire", "feed", "full", false);
            sendBeyondThePause(client);

            Socket socket =
                    ((ActiveMQConnection) client.connection()).getTransport().narrow(Socket.class);
            socket.setSoLinger(true, 0);
            socket.close();

            Await.until("what has arrived is stored", WAIT_MS, () -> stat("full", "messages") > 990);
            assertThat(lines.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .singleElement()
                    .asString()
                    .contains("last unconfirmed sends may be lost", "protocol=openwire");
        } finally {
            log.detachAppender(lines);
        }
    }
}
