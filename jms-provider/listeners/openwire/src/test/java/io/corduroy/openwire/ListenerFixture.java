package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.gateway.Gateway;
import io.corduroy.harness.Await;
import io.corduroy.harness.OpenWireClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.command.ActiveMQQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** A broker with four log partitions for a test class, and connections of Classic's client and of Corduroy's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ListenerFixture {
    static final int WAIT_MS = 20_000;
    static final String NO_DELAY =
            "jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=0";

    private final List<Connection> connections = new ArrayList<>();
    EmbeddedBroker broker = start();
    Gateway gateway = ObservedListener.newest();
    Queue queue = new ActiveMQQueue("unused");

    private static EmbeddedBroker start() {
        try {
            return EmbeddedBroker.inMemory(Map.of("openwire.address", "127.0.0.1:0", "node.partitions", "4"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void nameQueue() {
        queue = new ActiveMQQueue("q" + UUID.randomUUID());
    }

    @AfterEach
    void closeConnections() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
        connections.clear();
        Await.atMost(WAIT_MS, () -> gateway.chargedBytes() == 0);
        assertThat(gateway.chargedBytes())
                .as("memory that ended connections have left charged")
                .isZero();
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    void replaceBroker() {
        broker.close();
        broker = start();
        gateway = ObservedListener.newest();
    }

    /** A raw client that has negotiated. */
    OpenWireClient raw() throws IOException {
        return new OpenWireClient(address(), 0);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create(url("")).getPort());
    }

    ActiveMQQueue wireQueue() {
        return (ActiveMQQueue) queue;
    }

    void createQueue(Map<String, String> settings) throws JMSException {
        Map<String, String> arguments = new HashMap<>(settings);
        arguments.put("name", queue.getQueueName());
        ((AdminConnection) started(new CorduroyConnectionFactory(broker.url()).createConnection()))
                .administer(AdminVerb.QUEUE_CREATE, arguments);
    }

    String url(String options) {
        return "tcp://" + broker.openWireAddress().orElseThrow() + (options.isEmpty() ? "" : "?" + options);
    }

    <C extends Connection> C started(C connection) throws JMSException {
        connections.add(connection);
        connection.start();
        return connection;
    }

    Connection classic(String options) throws JMSException {
        ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url(options));
        factory.setConnectionIDPrefix("ID:" + UUID.randomUUID()); // as if from a process of its own
        return started(factory.createConnection());
    }

    Session session(String options, int mode) throws JMSException {
        return classic(options).createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    Session session() throws JMSException {
        return session("", Session.AUTO_ACKNOWLEDGE);
    }

    Session ours(String options) throws JMSException {
        return started(new CorduroyConnectionFactory(broker.url() + options).createConnection())
                .createSession();
    }

    void send(String... texts) throws JMSException {
        Session session = session();
        for (String text : texts) {
            session.createProducer(queue).send(session.createTextMessage(text));
        }
    }

    static Message next(MessageConsumer consumer) throws JMSException {
        return Objects.requireNonNull(consumer.receive(WAIT_MS), "no message arrived");
    }

    /** The text, with a star if the message is redelivered. */
    static String show(Message message) throws JMSException {
        return message.getBody(String.class) + (message.getJMSRedelivered() ? "*" : "");
    }

    /** Consumes what is available. */
    List<String> rest() throws JMSException {
        List<String> found = new ArrayList<>();
        try (MessageConsumer consumer =
                session("jms.prefetchPolicy.all=0", Session.AUTO_ACKNOWLEDGE).createConsumer(queue)) {
            for (Message message = consumer.receiveNoWait(); message != null; message = consumer.receiveNoWait()) {
                found.add(show(message));
            }
        }
        return found;
    }
}
