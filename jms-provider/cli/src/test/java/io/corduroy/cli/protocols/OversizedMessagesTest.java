package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer goes on past a message that is too large for it, and a competitor gets that as a first delivery, until it is old. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OversizedMessagesTest {
    private static final int WAIT_MS = 20_000;

    private final EmbeddedBroker broker;
    private final JMSContext ours;
    private String name = "";

    OversizedMessagesTest() throws IOException {
        broker = EmbeddedBroker.inMemory(Map.of(
                "openwire.address", "127.0.0.1:0",
                "amqp.address", "127.0.0.1:0",
                "artemis.address", "127.0.0.1:0",
                "stomp.address", "127.0.0.1:0",
                "gateway.max-message-size", "64KiB"));
        ours = new CorduroyConnectionFactory(broker.url()).createContext();
    }

    @BeforeEach
    void nameQueue() {
        name = "q" + UUID.randomUUID();
    }

    @AfterAll
    void stop() {
        try (broker) {
            ours.close();
        }
    }

    private static int portOf(Optional<String> address) {
        return URI.create("tcp://" + address.orElseThrow()).getPort();
    }

    private void assertLeftToOthers(int fittingBytes, int largeBytes, Callable<String> small) throws Exception {
        Queue queue = ours.createQueue(name);
        ours.createProducer().send(queue, "x".repeat(largeBytes)).send(queue, "x".repeat(fittingBytes));

        assertThat(small.call()).hasSize(fittingBytes);

        try (JMSConsumer other = ours.createConsumer(queue)) {
            Message large = other.receive(WAIT_MS);
            assertThat(large).as("the large message").isNotNull();
            assertThat(large.getBody(String.class)).hasSize(largeBytes);
            assertThat(large.getJMSRedelivered()).isFalse();
        }
    }

    @Test
    void stomp() throws Exception {
        try (StompClient client = new StompClient(portOf(broker.stompAddress())).connect("1.2")) {
            client.subscribe("/queue/" + name);

            assertLeftToOthers(1, 2 << 20, () -> client.receive().text());
        }
    }

    /** A link's limit leaves room for headers, which a body must not use. */
    @Test
    void anAmqpBodyThatNoConsumerCouldGetIsRefused() {
        try (JMSContext qpid =
                new JmsConnectionFactory("amqp://" + broker.amqpAddress().orElseThrow()).createContext()) {
            Queue queue = qpid.createQueue(name);

            assertThatThrownBy(() -> qpid.createProducer().send(queue, new byte[(64 << 10) + 1]))
                    .hasMessageContaining("gateway.max-message-size");

            qpid.createProducer().send(queue, new byte[64 << 10]);
            assertThat(qpid.createConsumer(queue).receiveBody(byte[].class, WAIT_MS))
                    .hasSize(64 << 10);
        }
    }

    @Test
    void aDiagnosisNamesTheSizeAndNotTheConsumer() throws Exception {
        ours.createProducer().send(ours.createQueue(name), "x".repeat(100_000));
        try (StompClient client = new StompClient(portOf(broker.stompAddress())).connect("1.2");
                AdminConnection admin =
                        (AdminConnection) new CorduroyConnectionFactory(broker.url()).createConnection()) {
            client.subscribe("/queue/" + name);

            Await.until("the only finding is the size", WAIT_MS, () -> {
                var rows = admin.administer(AdminVerb.QUEUE_DIAGNOSE, Map.of("name", name));
                return rows.size() == 1
                        && "too-large".equals(rows.get(0).get("reason"))
                        && rows.get(0).getOrDefault("detail", "").contains("gateway.max-message-size");
            });
        }
    }

    private void fillWithALargeOneInTheMiddle() {
        Queue queue = ours.createQueue(name);
        ours.createProducer().send(queue, "a").send(queue, "x".repeat(100_000)).send(queue, "b");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aStompBrowserOrReaderFails(boolean browses) throws Exception {
        if (browses) {
            fillWithALargeOneInTheMiddle();
        } else {
            try (AdminConnection admin =
                    (AdminConnection) new CorduroyConnectionFactory(broker.url()).createConnection()) {
                admin.administer(AdminVerb.TOPIC_CREATE, Map.of("name", name, "stream", "true", "partitions", "1"));
            }
            Topic stream = ours.createTopic(name);
            ours.createProducer()
                    .send(stream, "a")
                    .send(stream, "x".repeat(100_000))
                    .send(stream, "b");
        }
        try (StompClient client = new StompClient(portOf(broker.stompAddress())).connect("1.2")) {
            client.subscribe(
                    browses ? "/queue/" + name : "/topic/" + name + "?stream.start=earliest", "browser:" + browses);

            assertThat(client.receive().text()).isEqualTo("a");
            assertThat(client.read().header("message")).contains("gateway.max-message-size");
        }
    }

    @Test
    void anAmqpBrowserFails() throws Exception {
        fillWithALargeOneInTheMiddle();
        try (AmqpClient client = new AmqpClient(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), portOf(broker.amqpAddress())))
                .logIn()) {
            Attach browser = AmqpClient.receiver(0, name);
            browser.getSource().setDistributionMode(Symbol.valueOf("copy"));
            client.attach(browser);

            client.send(client.flow(0, 5));

            assertThat(client.receive().show()).isEqualTo("a");
            assertThat(client.next(Detach.class).getError().getDescription()).contains("gateway.max-message-size");
        }
    }

    /** Their enumerations cannot throw. */
    @ParameterizedTest
    @CsvSource({"openwire,''", "amqp,''", "core,''", "core,?reconnectAttempts=-1&retryInterval=10"})
    void aJmsBrowserEndsAndItsExceptionListenerIsTold(String protocol, String options) throws Exception {
        fillWithALargeOneInTheMiddle();
        ConnectionFactory factory = protocol.equals("core")
                ? new ActiveMQJMSConnectionFactory(
                        "tcp://" + broker.artemisAddress().orElseThrow() + options)
                : protocol.equals("amqp")
                        ? new JmsConnectionFactory(
                                "amqp://" + broker.amqpAddress().orElseThrow())
                        : new ActiveMQConnectionFactory(
                                "tcp://" + broker.openWireAddress().orElseThrow());
        CompletableFuture<JMSException> told = new CompletableFuture<>();
        try (Connection connection = factory.createConnection()) {
            connection.setExceptionListener(told::complete);
            connection.start();
            Session session = connection.createSession();

            Enumeration<?> messages =
                    session.createBrowser(session.createQueue(name)).getEnumeration();

            assertThat(Collections.list(messages)).hasSizeLessThan(2);
            assertThat(told).succeedsWithin(Duration.ofMillis(WAIT_MS));
        }
    }

    /** A message is as old as its timestamp says, which this client sets to an hour ago. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anOldMessageThatNoConsumerCanTakeBecomesADeadLetter(boolean consumerStays) throws Exception {
        try (AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(broker.url()).createConnection()) {
            admin.administer(
                    AdminVerb.QUEUE_CREATE,
                    Map.of("name", name, "max-deliveries", "3", "dead-letter-queue", name + ".dead"));
        }
        try (StompClient sender = new StompClient(portOf(broker.stompAddress())).connect("1.2")) {
            sender.send("/queue/" + name, "x".repeat(20_000), "timestamp:" + (System.currentTimeMillis() - 3_600_000));
        }
        String url = "tcp://" + broker.openWireAddress().orElseThrow() + "?wireFormat.maxFrameSize=10000";

        try (JMSContext classic = new ActiveMQConnectionFactory(url).createContext();
                JMSConsumer dead = ours.createConsumer(ours.createQueue(name + ".dead"))) {
            if (consumerStays) {
                classic.createConsumer(classic.createQueue(name));
            }
            Await.until("the dead letter arrives", WAIT_MS, () -> {
                if (!consumerStays) {
                    try (JMSConsumer brief = classic.createConsumer(classic.createQueue(name))) {
                        assertThat(brief.receive(50)).isNull();
                    }
                }
                return dead.receiveNoWait() != null;
            });
        }
    }

    @Test
    void amqp() throws Exception {
        try (AmqpClient client = new AmqpClient(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), portOf(broker.amqpAddress())))
                .logIn()) {
            client.attach(AmqpClient.receiver(0, name).setMaxMessageSize(1_000));
            client.send(client.flow(0, 5));

            assertLeftToOthers(1, 1_000, () -> client.receive().show());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "wireFormat.maxFrameSize=10000,9000,10000",
        "wireFormat.maxFrameSize=10000&wireFormat.maxFrameSizeEnabled=false&jms.prefetchPolicy.all=0,20000,70000"
    })
    void openWire(String options, int fittingBytes, int largeBytes) throws Exception {
        String url = "tcp://" + broker.openWireAddress().orElseThrow() + "?" + options;
        try (JMSContext classic = new ActiveMQConnectionFactory(url).createContext()) {
            JMSConsumer small = classic.createConsumer(classic.createQueue(name));

            assertLeftToOthers(
                    fittingBytes, largeBytes, () -> small.receive(WAIT_MS).getBody(String.class));
        }
    }
}
