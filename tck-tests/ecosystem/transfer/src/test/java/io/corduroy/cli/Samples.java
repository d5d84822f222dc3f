package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.message.CorduroyMessage;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Numbered messages with every body and property type. Numbers 6 to 11 have large bodies. */
@NullMarked
public final class Samples {
    private static final long TIME_TO_LIVE_MS = 86_400_000;
    private static final Map<String, Object> VALUES = new TreeMap<>(Map.of(
            "z",
            true,
            "b",
            (byte) -1,
            "s",
            (short) 300,
            "i",
            Integer.MIN_VALUE,
            "l",
            Long.MAX_VALUE,
            "f",
            0.1f,
            "d",
            -0.0,
            "t",
            "Grüße 🚀"));

    /** On no allow list of the command, so deserializing it there would fail. */
    record Order(String text) implements Serializable {}

    private Samples() {}

    public static void send(Connection connection, String queue, int count) throws JMSException {
        try (Session session = connection.createSession(true, Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            Topic replies = session.createTopic("replies");
            for (int n = 0; n < count; n++) {
                Message message = withBody(session, n);
                for (var value : VALUES.entrySet()) {
                    message.setObjectProperty(value.getKey(), value.getValue());
                }
                message.setStringProperty("JMSXGroupID", "g" + n % 3);
                message.setIntProperty("JMSXGroupSeq", n + 1);
                message.setJMSCorrelationID("c" + n);
                message.setJMSType("sample");
                message.setJMSReplyTo(replies);
                producer.send(message, DeliveryMode.PERSISTENT, 6, TIME_TO_LIVE_MS);
                if (n % 1000 == 999) {
                    session.commit();
                }
            }
            session.commit();
        }
    }

    private static byte[] bytes(int n) {
        byte[] bytes = new byte[n / 6 == 1 ? 1_200_000 : 30];
        new Random(n).nextBytes(bytes);
        return bytes;
    }

    private static String text(int n) {
        return ("€\n" + n).repeat(n / 6 == 1 ? 300_000 : 1);
    }

    private static Message withBody(Session session, int n) throws JMSException {
        return switch (n % 6) {
            case 0 -> session.createTextMessage(text(n));
            case 1 -> session.createObjectMessage(new Order(text(n)));
            case 2 -> {
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(bytes(n));
                yield message;
            }
            case 3 -> {
                MapMessage message = session.createMapMessage();
                for (var value : VALUES.entrySet()) {
                    message.setObject(value.getKey(), value.getValue());
                }
                message.setChar("char", 'é');
                message.setBytes("bytes", bytes(n));
                yield message;
            }
            case 4 -> {
                StreamMessage message = session.createStreamMessage();
                for (Object value : VALUES.values()) {
                    message.writeObject(value);
                }
                message.writeChar('é');
                message.writeBytes(bytes(n));
                yield message;
            }
            default -> session.createMessage();
        };
    }

    public static void verify(Message message, int n) throws JMSException {
        assertThat(message.getJMSCorrelationID()).isEqualTo("c" + n);
        for (var value : VALUES.entrySet()) {
            assertThat(message.getObjectProperty(value.getKey())).isEqualTo(value.getValue());
        }
        assertThat(message.getObjectProperty("JMSXGroupID")).isEqualTo("g" + n % 3);
        assertThat(message.getObjectProperty("JMSXGroupSeq")).isEqualTo(n + 1);
        assertThat(message.getJMSType()).isEqualTo("sample");
        assertThat(((Topic) message.getJMSReplyTo()).getTopicName()).isEqualTo("replies");
        assertThat(message.getJMSPriority()).isEqualTo(6);
        assertThat(message.getJMSDeliveryMode()).isEqualTo(DeliveryMode.PERSISTENT);
        assertThat(message.getStringProperty("JMS_OriginalMessageID"))
                .startsWith("ID:")
                .isNotEqualTo(message.getJMSMessageID());
        assertThat(message.getJMSExpiration() - message.getLongProperty("JMS_OriginalTimestamp") - TIME_TO_LIVE_MS)
                .isBetween(-10_000L, 10_000L);
        switch (n % 6) {
            case 0 -> assertThat(((TextMessage) message).getText()).isEqualTo(text(n));
            case 1 -> assertThat(((ObjectMessage) message).getObject()).isEqualTo(new Order(text(n)));
            case 2 -> assertThat(message.getBody(byte[].class)).isEqualTo(bytes(n));
            case 3 -> {
                MapMessage map = (MapMessage) message;
                for (var value : VALUES.entrySet()) {
                    assertThat(map.getObject(value.getKey())).isEqualTo(value.getValue());
                }
                assertThat(map.getObject("char")).isEqualTo('é');
                assertThat(map.getBytes("bytes")).isEqualTo(bytes(n));
            }
            case 4 -> {
                StreamMessage stream = (StreamMessage) message;
                for (Object value : VALUES.values()) {
                    assertThat(stream.readObject()).isEqualTo(value);
                }
                assertThat(stream.readObject()).isEqualTo('é');
                assertThat(stream.readObject()).isEqualTo(bytes(n));
            }
            default -> assertThat(message).isExactlyInstanceOf(CorduroyMessage.class);
        }
    }
}
