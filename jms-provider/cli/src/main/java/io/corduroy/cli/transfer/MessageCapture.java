package io.corduroy.cli.transfer;

import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.CorduroyObjectMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.routing.TopicPattern;
import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies a received message into a {@link PortableMessage}. Objects are never deserialized. */
public final class MessageCapture {
    private MessageCapture() {}

    /** Copies a message of the Corduroy client. */
    public static PortableMessage ofCorduroy(Message message) throws JMSException, IOException {
        PortableMessage copy = withoutBinaryBody(message);
        if (message.getJMSDestination() instanceof Topic topic && !TopicPattern.hasWildcard(topic.getTopicName())) {
            copy.topic = topic.getTopicName();
        }
        EncodedMessage.of(((CorduroyMessage) message).encode())
                .correlationIdBytes()
                .ifPresent(id -> copy.correlationId = id);
        if (message instanceof CorduroyObjectMessage object) {
            copy.bytes.write(object.serializedObject());
        } else if (message instanceof BytesMessage) {
            message.setObjectProperty(CorduroyBytesMessage.SAVE_STREAM, copy.bytes);
        }
        return copy;
    }

    /** Copies a delayed message of the Corduroy client, with its due time. */
    public static PortableMessage ofDelayed(Message message) throws JMSException, IOException {
        PortableMessage copy = ofCorduroy(message);
        copy.delayedUntilMs = message.getJMSDeliveryTime();
        return copy;
    }

    /** Copies everything except the body of a bytes or object message, for which each provider has its own API. */
    static PortableMessage withoutBinaryBody(Message message) throws JMSException {
        PortableMessage copy = new PortableMessage();
        copy.messageId = message.getJMSMessageID();
        copy.timestampMs = message.getJMSTimestamp();
        copy.expirationMs = message.getJMSExpiration();
        if (message instanceof CorduroyMessage) { // JMS 1.1 clients have no delivery time
            copy.deliveryTimeMs = message.getJMSDeliveryTime();
        }
        copy.priority = message.getJMSPriority();
        copy.persistent = message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT;
        copy.correlationId = message.getJMSCorrelationID();
        copy.type = message.getJMSType();
        copy.replyTo = nameOf(message.getJMSReplyTo());
        for (String name : sorted(message.getPropertyNames())) {
            copy.properties.put(name, message.getObjectProperty(name));
        }
        copyBody(message, copy);
        return copy;
    }

    private static void copyBody(Message message, PortableMessage copy) throws JMSException {
        if (message instanceof TextMessage text) {
            copy.bodyType = BodyType.TEXT;
            copy.text = text.getText();
        } else if (message instanceof BytesMessage) {
            copy.bodyType = BodyType.BYTES;
        } else if (message instanceof ObjectMessage) {
            copy.bodyType = BodyType.OBJECT;
        } else if (message instanceof MapMessage map) {
            copy.bodyType = BodyType.MAP;
            Enumeration<?> names = map.getMapNames();
            for (Object name : Collections.list(names)) {
                copy.map.put(name.toString(), map.getObject(name.toString()));
            }
        } else if (message instanceof StreamMessage stream) {
            copy.bodyType = BodyType.STREAM;
            try {
                while (true) {
                    copy.stream.add(stream.readObject());
                }
            } catch (MessageEOFException end) {
                // JMS has no other way to find the end.
            }
        }
    }

    private static List<String> sorted(Enumeration<?> names) {
        return Collections.list(names).stream().map(Object::toString).sorted().toList();
    }

    private static @Nullable DestinationName nameOf(@Nullable Destination destination) throws JMSException {
        if (destination instanceof Queue queue) {
            return new DestinationName(
                    queue instanceof TemporaryQueue ? Kind.TEMPORARY_QUEUE : Kind.QUEUE, queue.getQueueName());
        }
        if (destination instanceof Topic topic) {
            return new DestinationName(
                    topic instanceof TemporaryTopic ? Kind.TEMPORARY_TOPIC : Kind.TOPIC, topic.getTopicName());
        }
        return null;
    }
}
