package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One broker for a test class; a session and a queue for each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class FeatureFixture {
    static final long TIMEOUT_MS = 20_000;

    private final List<Connection> connections = new ArrayList<>();
    private int count;
    Broker broker;
    Session session;
    String name;
    Queue queue;

    abstract Broker start(Path directory) throws Exception;

    @BeforeAll
    void startBroker(@TempDir Path directory) throws Exception {
        broker = start(directory);
    }

    @BeforeEach
    void open() throws JMSException {
        session = session("", Session.AUTO_ACKNOWLEDGE);
        name = "f" + ++count;
        queue = session.createQueue(name);
    }

    @AfterEach
    void closeConnections() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
        connections.clear();
    }

    @AfterAll
    void stopBroker() throws IOException {
        broker.close();
    }

    String url(String options) {
        return "tcp://127.0.0.1:" + broker.port() + (options.isEmpty() ? "" : "?" + options);
    }

    Connection connect(String url) throws JMSException {
        Connection connection = broker.factory(url).createConnection();
        connections.add(connection);
        connection.start();
        return connection;
    }

    /** A session on a connection of its own. */
    Session session(String options, int mode) throws JMSException {
        return connect(url(options)).createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    void send(Destination to, String... texts) throws JMSException {
        for (String text : texts) {
            send(to, text, Map.of());
        }
    }

    void send(Destination to, String text, Map<String, ?> properties) throws JMSException {
        Message message = session.createTextMessage(text);
        for (var property : properties.entrySet()) {
            message.setObjectProperty(property.getKey(), property.getValue());
        }
        try (MessageProducer producer = session.createProducer(to)) {
            producer.send(message);
        }
    }

    static Message next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(TIMEOUT_MS);
        assertThat(message).as("the next message").isNotNull();
        return message;
    }

    static void expect(MessageConsumer consumer, String... texts) throws JMSException {
        for (String text : texts) {
            assertThat(((TextMessage) next(consumer)).getText()).isEqualTo(text);
        }
    }
}
