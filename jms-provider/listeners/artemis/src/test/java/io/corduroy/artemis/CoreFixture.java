package io.corduroy.artemis;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.gateway.Gateway;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** A broker with four log partitions for a test class, and connections of Artemis' client and of Corduroy's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CoreFixture {
    private static final int WAIT_MS = 60_000;

    private final List<AutoCloseable> opened = new ArrayList<>();
    final EmbeddedBroker broker = start();
    final Gateway gateway = ObservedListener.newest();
    String name = "";

    private static EmbeddedBroker start() {
        try {
            return EmbeddedBroker.inMemory(Map.of(
                    "artemis.address", "127.0.0.1:0", "node.partitions", "4", "gateway.max-message-size", "4MiB"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void chooseName() {
        name = "n" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
    }

    @AfterEach
    void closeAll() throws Exception {
        Collections.reverse(opened);
        for (AutoCloseable each : opened) {
            each.close();
        }
        opened.clear();
        Await.until("ended connections have left no memory charged", () -> gateway.chargedBytes() == 0);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.add(resource);
        return resource;
    }

    String url(String options) {
        return "tcp://" + broker.artemisAddress().orElseThrow() + "?" + options;
    }

    ActiveMQConnectionFactory factory(String options) {
        return closing(new ActiveMQConnectionFactory(url(options)));
    }

    Connection connect(String options) throws JMSException {
        Connection connection = closing(factory(options).createConnection());
        connection.start();
        return connection;
    }

    Session session(String options, int mode) throws JMSException {
        return connect(options).createSession(mode);
    }

    Session session() throws JMSException {
        return session("", Session.AUTO_ACKNOWLEDGE);
    }

    /** A started session of the Core API that commits at once. */
    ClientSession coreSession() throws Exception {
        return closing(closing(closing(ActiveMQClient.createServerLocator(url("")))
                                .createSessionFactory())
                        .createSession(true, true, 0))
                .start();
    }

    Connection ours(String options) throws JMSException {
        Connection connection = closing(new CorduroyConnectionFactory(broker.url() + options).createConnection());
        connection.start();
        return connection;
    }

    List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try (Connection connection = new CorduroyConnectionFactory(broker.url()).createConnection()) {
            return ((AdminConnection) connection).administer(verb, arguments);
        }
    }

    Queue queue() {
        return new ActiveMQQueue(name);
    }

    void send(String... texts) throws JMSException {
        send(session(), queue(), texts);
    }

    static void send(Session session, Destination to, String... texts) throws JMSException {
        try (MessageProducer producer = session.createProducer(to)) {
            for (String text : texts) {
                producer.send(session.createTextMessage(text));
            }
        }
    }

    static Message next(MessageConsumer consumer) throws JMSException {
        return Objects.requireNonNull(consumer.receive(WAIT_MS), "no message arrived");
    }

    /** The text, with a star if the message is redelivered. */
    static String show(Message message) throws JMSException {
        return message.getBody(String.class) + (message.getJMSRedelivered() ? "*" : "");
    }

    static List<String> available(MessageConsumer consumer) throws JMSException {
        List<String> found = new ArrayList<>();
        for (Message message = consumer.receiveNoWait(); message != null; message = consumer.receiveNoWait()) {
            found.add(show(message));
        }
        return found;
    }

    /** Consumes what the queue has. */
    List<String> rest() throws JMSException {
        try (MessageConsumer consumer = session().createConsumer(queue())) {
            return available(consumer);
        }
    }
}
