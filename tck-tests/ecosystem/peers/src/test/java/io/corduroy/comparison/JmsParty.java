package io.corduroy.comparison;

import io.corduroy.comparison.Letter.Body;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** An application that uses Jakarta Messaging, through any client. */
final class JmsParty implements Party {
    private final Connection connection;
    private final Session session;
    private final MessageProducer producer;
    private final AtomicInteger reportCount = new AtomicInteger();

    JmsParty(ConnectionFactory factory) throws JMSException {
        connection = factory.createConnection();
        connection.setExceptionListener(failure -> reportCount.incrementAndGet());
        connection.start();
        session = connection.createSession();
        producer = session.createProducer(null);
    }

    @Override
    public void send(String queue, Letter letter, boolean inNewSession) throws JMSException {
        if (!inNewSession) {
            send(producer, session.createQueue(queue), messageOf(letter), letter);
            return;
        }
        try (Session single = connection.createSession()) {
            single.createProducer(single.createQueue(queue)) // as Spring's JmsTemplate does
                    .send(messageOf(letter), modeOf(letter), letter.priority(), 0);
        }
    }

    private static void send(MessageProducer producer, Destination to, Message message, Letter letter)
            throws JMSException {
        producer.send(to, message, modeOf(letter), letter.priority(), 0);
    }

    private static int modeOf(Letter letter) {
        return letter.persistent() ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT;
    }

    private Message messageOf(Letter letter) throws JMSException {
        Message message = withBodyOf(letter);
        switch (letter.correlation()) {
            case TEXT -> message.setJMSCorrelationID(letter.correlationText());
            case BYTES -> message.setJMSCorrelationIDAsBytes(letter.correlationBytes());
            case NONE -> {}
        }
        for (Map.Entry<String, Object> property : letter.properties().entrySet()) {
            message.setObjectProperty(property.getKey(), property.getValue());
        }
        return message;
    }

    private Message withBodyOf(Letter letter) throws JMSException {
        return switch (letter.body()) {
            case TEXT -> session.createTextMessage(letter.text());
            case OBJECT -> session.createObjectMessage(letter.text());
            case BYTES -> {
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(letter.bytes());
                yield message;
            }
            case MAP -> {
                MapMessage message = session.createMapMessage();
                message.setString("text", letter.text());
                yield message;
            }
            case STREAM -> {
                StreamMessage message = session.createStreamMessage();
                message.writeString(letter.text());
                yield message;
            }
        };
    }

    @Override
    public Inbox request(String queue, Letter letter) throws JMSException {
        Message message = messageOf(letter);
        message.setJMSReplyTo(session.createTemporaryQueue());
        Inbox replies = new Consumer(session.createConsumer(message.getJMSReplyTo()));
        send(producer, session.createQueue(queue), message, letter);
        return replies;
    }

    @Override
    public Inbox open(String queue, @Nullable String selector) throws JMSException {
        return new Consumer(session.createConsumer(session.createQueue(queue), selector));
    }

    @Override
    public List<String> browse(String queue) throws JMSException {
        List<String> ids = new ArrayList<>();
        try (QueueBrowser browser = session.createBrowser(session.createQueue(queue))) {
            for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements(); ) {
                ids.add(String.valueOf(((Message) all.nextElement()).getJMSMessageID()));
            }
        }
        return ids;
    }

    @Override
    public boolean reject(String queue, long waitMs) throws JMSException {
        try (Session transacted = connection.createSession(Session.SESSION_TRANSACTED)) {
            Message message =
                    transacted.createConsumer(transacted.createQueue(queue)).receive(waitMs);
            transacted.rollback();
            return message != null;
        }
    }

    @Override
    public int reportCount() {
        return reportCount.get();
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    private final class Consumer implements Inbox {
        private final MessageConsumer consumer;

        Consumer(MessageConsumer consumer) {
            this.consumer = consumer;
        }

        @Override
        public @Nullable Arrival next(long waitMs) throws JMSException {
            Message message = consumer.receive(waitMs);
            return message == null ? null : new Received(message);
        }

        @Override
        public void close() {
            try {
                consumer.close();
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private final class Received implements Arrival {
        private final Message message;

        Received(Message message) {
            this.message = message;
        }

        @Override
        public Map<String, String> read() throws JMSException {
            Map<String, String> fields = new TreeMap<>();
            fields.put(Letter.BODY, Outcomes.of(this::body));
            fields.put("persistent", String.valueOf(message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT));
            fields.put("priority", String.valueOf(message.getJMSPriority()));
            fields.put(Letter.CORRELATION, Outcomes.of(this::correlation));
            for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
                Object value = message.getObjectProperty(name.toString());
                if (value != null) {
                    fields.put(Letter.PROPERTY + name, Letter.describeValue(value));
                }
            }
            return fields;
        }

        private String body() throws JMSException {
            if (message instanceof TextMessage text) {
                return Letter.describe(Body.TEXT, text.getText());
            } else if (message instanceof BytesMessage bytes) {
                byte[] all = new byte[(int) bytes.getBodyLength()];
                return Letter.describe(Arrays.copyOf(all, Math.max(0, bytes.readBytes(all))));
            } else if (message instanceof MapMessage map) {
                return Letter.describe(Body.MAP, map.getString("text"));
            } else if (message instanceof StreamMessage stream) {
                return Letter.describe(Body.STREAM, stream.readString());
            }
            return message instanceof ObjectMessage object ? Letter.describe(Body.OBJECT, object.getObject()) : "none";
        }

        /** Some clients also give a binary ID as text, and some a text as bytes. */
        private String correlation() throws JMSException {
            String text = message.getJMSCorrelationID();
            if (text != null && text.startsWith("order-")) {
                return "text " + text;
            }
            byte[] bytes = message.getJMSCorrelationIDAsBytes();
            return bytes != null ? "bytes " + Arrays.toString(bytes) : text == null ? "none" : "text " + text;
        }

        @Override
        public void forward(String queue) throws JMSException {
            producer.send(
                    session.createQueue(queue), message, message.getJMSDeliveryMode(), message.getJMSPriority(), 0);
        }

        @Override
        public void reply(Letter letter) throws JMSException {
            send(producer, message.getJMSReplyTo(), messageOf(letter), letter);
        }
    }
}
