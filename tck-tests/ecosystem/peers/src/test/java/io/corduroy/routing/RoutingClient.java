package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A connection with shorthands. A destination is written {@code q:NAME} or {@code t:NAME}; {@code $} is a word unique to the client. */
final class RoutingClient implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final long TIMEOUT_MS = 20_000;

    final String word = "w" + COUNT.incrementAndGet();
    final Connection connection;
    final Session session;
    private final long quietMs;

    /** Waits {@code quietMs} for a message that should not come. */
    RoutingClient(ConnectionFactory factory, long quietMs) throws JMSException {
        this.quietMs = quietMs;
        connection = factory.createConnection();
        if (connection.getClientID() == null) {
            connection.setClientID(word);
        }
        connection.start();
        session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
    }

    Destination destination(String text) throws JMSException {
        return text.startsWith("q:")
                ? session.createQueue(text.substring(2).replace("$", word))
                : topic(text.substring(2));
    }

    Topic topic(String name) throws JMSException {
        return session.createTopic(name.replace("$", word));
    }

    MessageConsumer consumer(String destination) throws JMSException {
        return session.createConsumer(destination(destination));
    }

    Session transacted() throws JMSException {
        return connection.createSession(true, Session.SESSION_TRANSACTED);
    }

    void send(String destination, String... texts) throws JMSException {
        send(session, destination, texts);
    }

    /** Each text is also the message's JMSType, for selectors. */
    void send(Session through, String destination, String... texts) throws JMSException {
        try (MessageProducer producer = through.createProducer(destination(destination))) {
            for (String text : texts) {
                Message message = through.createTextMessage(text);
                message.setJMSType(text);
                producer.send(message);
            }
        }
    }

    /** Sends each topic its own name. */
    void publish(String... topics) throws JMSException {
        for (String topic : topics) {
            send("t:" + topic, topic);
        }
    }

    Message next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(TIMEOUT_MS);
        assertThat(message).as("the next message").isNotNull();
        return message;
    }

    /** Waits for a number of texts, and adds whatever follows. */
    List<String> drain(MessageConsumer consumer, int count) throws JMSException {
        List<String> texts = new ArrayList<>();
        while (true) {
            long waitMs = texts.size() < count ? TIMEOUT_MS : quietMs;
            Message message = waitMs == 0 ? consumer.receiveNoWait() : consumer.receive(waitMs);
            if (message == null) {
                return texts;
            }
            texts.add(((TextMessage) message).getText());
        }
    }

    void expect(MessageConsumer consumer, String... texts) throws JMSException {
        assertThat(drain(consumer, texts.length)).containsExactly(texts);
    }

    void expectInAnyOrder(MessageConsumer consumer, String... texts) throws JMSException {
        assertThat(drain(consumer, texts.length)).containsExactlyInAnyOrder(texts);
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
