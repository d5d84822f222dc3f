package io.corduroy.client.message;

import jakarta.jms.BytesMessage;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages of other providers (Jakarta Messaging 3.1, 3.12): copies them through the JMS interfaces before the
 * send, and sets their header fields afterwards.
 */
public final class ForeignMessages {
    private static final int CHUNK_BYTES = 1 << 13;

    private ForeignMessages() {}

    /**
     * Converts a message to a Corduroy message.
     *
     * <p>A JMSReplyTo that is another provider's temporary destination is omitted, as 3.12 allows. A
     * bytes or stream message is reset.
     *
     * @param message any provider's
     * @param allowList for object messages
     * @param strictPropertyNames the connection's option of that name
     * @return the message itself if it is Corduroy's, otherwise a copy
     * @throws JMSException if the message cannot be read, or has content that cannot be sent
     */
    public static CorduroyMessage toOurs(Message message, ObjectAllowList allowList, boolean strictPropertyNames)
            throws JMSException {
        if (message instanceof CorduroyMessage ours) {
            return ours;
        }
        CorduroyMessage copy = copyBody(message, allowList);
        copy.setStrictPropertyNames(strictPropertyNames);
        copyProperties(message, copy);
        copyHeaders(message, copy);
        return copy;
    }

    /**
     * Sets a foreign message's header fields from its sent copy.
     *
     * @param sent the copy
     * @param original the message that the application passed
     * @throws JMSException if the foreign message rejects a field
     */
    public static void copyProviderHeaders(CorduroyMessage sent, Message original) throws JMSException {
        if (sent == original) {
            return;
        }
        original.setJMSDestination(sent.getJMSDestination());
        original.setJMSDeliveryMode(sent.getJMSDeliveryMode());
        original.setJMSExpiration(sent.getJMSExpiration());
        try {
            original.setJMSDeliveryTime(sent.getJMSDeliveryTime());
        } catch (AbstractMethodError | UnsupportedOperationException e) {
            // A JMS 1.1 message has no delivery time.
        }
        original.setJMSPriority(sent.getJMSPriority());
        original.setJMSMessageID(sent.getJMSMessageID());
        original.setJMSTimestamp(sent.getJMSTimestamp());
    }

    private static CorduroyMessage copyBody(Message message, ObjectAllowList allowList) throws JMSException {
        if (message instanceof TextMessage text) {
            return new CorduroyTextMessage(text.getText());
        }
        if (message instanceof BytesMessage bytes) {
            return copyBytes(bytes);
        }
        if (message instanceof MapMessage map) {
            CorduroyMapMessage copy = new CorduroyMapMessage();
            for (String name : names(map.getMapNames())) {
                copy.setObject(name, map.getObject(name));
            }
            return copy;
        }
        if (message instanceof StreamMessage stream) {
            return copyStream(stream);
        }
        if (message instanceof ObjectMessage object) {
            CorduroyObjectMessage copy = new CorduroyObjectMessage(allowList);
            copy.setObject(object.getObject());
            return copy;
        }
        return new CorduroyMessage();
    }

    private static CorduroyMessage copyBytes(BytesMessage message) throws JMSException {
        CorduroyBytesMessage copy = new CorduroyBytesMessage();
        message.reset();
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int count = message.readBytes(chunk); count > 0; count = message.readBytes(chunk)) {
            copy.writeBytes(chunk, 0, count);
        }
        message.reset();
        return copy;
    }

    private static CorduroyMessage copyStream(StreamMessage message) throws JMSException {
        CorduroyStreamMessage copy = new CorduroyStreamMessage();
        message.reset();
        try {
            while (true) {
                copy.writeObject(message.readObject());
            }
        } catch (MessageEOFException e) {
            // The only way to find out that a stream has ended.
        }
        message.reset();
        return copy;
    }

    private static void copyHeaders(Message message, CorduroyMessage copy) throws JMSException {
        copy.setJMSType(message.getJMSType());
        String correlationId = message.getJMSCorrelationID();
        if (correlationId != null) {
            copy.setJMSCorrelationID(correlationId);
        } else {
            copy.setJMSCorrelationIDAsBytes(correlationIdAsBytes(message));
        }
        try {
            copy.setJMSReplyTo(message.getJMSReplyTo());
        } catch (InvalidDestinationException e) {
            VendorProperties.warnOnce(
                    "another provider's message is sent without its JMSReplyTo, which is not a permanent queue or topic");
        }
    }

    private static byte @Nullable [] correlationIdAsBytes(Message message) {
        try {
            return message.getJMSCorrelationIDAsBytes();
        } catch (JMSException | RuntimeException e) {
            return null; // the method is optional (3.4.5), and some providers throw when there is no ID
        }
    }

    private static void copyProperties(Message message, CorduroyMessage copy) throws JMSException {
        for (String name : names(message.getPropertyNames())) {
            copy.setObjectProperty(name, message.getObjectProperty(name));
        }
    }

    private static List<String> names(Enumeration<?> names) {
        return Collections.list(names).stream().map(String.class::cast).toList();
    }
}
