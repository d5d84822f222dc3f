package io.corduroy.amqp.message;

import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.value.Times;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;

/** Encodes a delivery. What the broker adds to a message that came over AMQP goes into the header and the annotations. */
public final class ToAmqp {
    private static final long MAX_TTL_MS = 0xffff_fffeL;
    private static final int SHORT_SYMBOL = 0xa3;
    private static final ByteBuffer USER_KEY = StandardCharsets.UTF_8.encode(SenderProperties.USER_ID);

    private ToAmqp() {}

    /** The message's bytes, in parts that may share those of the argument. */
    public static List<ByteBuffer> convert(InboundMessage message, long nowMs) throws JMSException {
        try {
            List<ByteBuffer> out = new ArrayList<>();
            out.add(ValueScanner.encode(headerOf(message, nowMs)));
            Original.rebuild(message.head(), message.body())
                    .ifPresentOrElse(
                            original -> addOriginal(message, new MessageSections(original), out),
                            () -> addConverted(message, out));
            return out;
        } catch (IllegalArgumentException | MalformedMessageException e) {
            throw new MessageFormatException("message " + message.identity() + " is malformed: " + e.getMessage());
        }
    }

    private static Header headerOf(InboundMessage message, long nowMs) {
        Delivery delivery = message.delivery();
        Header header = new Header()
                .setDurable(delivery.sentPersistent())
                .setPriority((byte) delivery.sentPriority())
                .setDeliveryCount(Math.max(0, delivery.deliveryCount() - 1));
        long leftMs = Math.max(1, Times.until(nowMs, message.expirationMs()));
        return message.expirationMs() > 0 && leftMs <= MAX_TTL_MS ? header.setTimeToLive(leftMs) : header;
    }

    private static Map<String, Object> annotationsOf(InboundMessage message) {
        Map<String, Object> added = new LinkedHashMap<>();
        if (message.origin().isElsewhere()) {
            added.put(FromAmqp.ORIGIN, message.origin().destination());
            added.put("x-opt-move-reason", message.origin().reason());
        }
        if (message.delivery().fromStream()) {
            added.put("x-opt-partition", message.delivery().streamPartition());
            added.put("x-opt-offset", message.delivery().offset());
        }
        return added;
    }

    /** Writes a section of the sent entries, less the dropped keys, and the added ones. */
    static void addMap(
            MessageSections.Type type,
            List<ByteBuffer> sent,
            Set<String> dropped,
            Map<String, ? extends @Nullable Object> added,
            List<ByteBuffer> out) {
        GrowingBuffer content = new GrowingBuffer();
        int count = 2 * added.size();
        for (int i = 0; i < sent.size(); i += 2) {
            if (!ValueScanner.isScalar(sent.get(i))
                    || !dropped.contains(String.valueOf(ValueScanner.decode(sent.get(i))))) {
                content.add(sent.get(i));
                content.add(sent.get(i + 1));
                count += 2;
            }
        }
        added.forEach((name, value) -> {
            if (type == MessageSections.Type.ANNOTATIONS) {
                ScalarConverter.write(SHORT_SYMBOL, name, content);
            } else {
                ScalarConverter.write(name, content);
            }
            ScalarConverter.write(value, content);
        });
        if (count > 0) {
            out.add(MessageSections.start(type, ValueScanner.MAP, content.size(), count));
            out.add(content.take());
        }
    }

    /**
     * The bare message changes only if its user is not the checked one, if it is a scheduled repeat and needs its own ID, or if an
     * expiry that no longer applies would make clients discard it.
     */
    private static void addOriginal(InboundMessage message, MessageSections sections, List<ByteBuffer> out) {
        Map<String, Object> added = annotationsOf(message);
        if (added.isEmpty()) {
            sections.find(MessageSections.Type.ANNOTATIONS).ifPresent(part -> out.add(part.whole()));
        } else {
            addMap(
                    MessageSections.Type.ANNOTATIONS,
                    sections.entriesOf(MessageSections.Type.ANNOTATIONS),
                    added.keySet(),
                    added,
                    out);
        }
        String user = userOf(message);
        List<ByteBuffer> application = sections.entriesOf(MessageSections.Type.APPLICATION_PROPERTIES);
        List<String> claimed = usersIn(application);
        boolean falseClaim = !claimed.stream().allMatch(user::equals);
        Properties properties = sections.properties();
        String field = FromAmqp.userOf(properties);
        boolean namesUser = field.equals(user) || (field.isEmpty() && !claimed.isEmpty() && !falseClaim);
        boolean outlived = properties.getAbsoluteExpiryTime() > 0
                && (message.expirationMs() == 0 || message.expirationMs() > properties.getAbsoluteExpiryTime());
        boolean isRepeat = properties.getMessageId() != null
                && ForeignHeader.messageIdOf(message.head()).isEmpty();
        if (isRepeat) {
            properties.setMessageId(MessageIdConverter.ofText(message.messageId()));
        }
        if (outlived || !namesUser || isRepeat) {
            out.add(ValueScanner.encode(withUserAndExpiry(properties, message)));
        } else {
            sections.find(MessageSections.Type.PROPERTIES).ifPresent(part -> out.add(part.whole()));
        }
        for (MessageSections.Part part : sections.parts) {
            if (part.type() == MessageSections.Type.APPLICATION_PROPERTIES && falseClaim) {
                addMap(part.type(), application, Set.of(SenderProperties.USER_ID), Map.of(), out);
            } else if (part.type().compareTo(MessageSections.Type.PROPERTIES) > 0) {
                out.add(part.whole());
            }
        }
    }

    /** The values of JMSXUserID, which JMS clients show in place of a missing user-id. */
    private static List<String> usersIn(List<ByteBuffer> entries) {
        List<String> users = new ArrayList<>();
        for (int i = 0; i < entries.size(); i += 2) {
            if (ValueScanner.isScalar(entries.get(i))
                    && ValueScanner.payloadOf(entries.get(i)).equals(USER_KEY)) {
                ByteBuffer value = entries.get(i + 1);
                users.add(ValueScanner.isScalar(value) ? String.valueOf(ValueScanner.decode(value)) : "(nested)");
            }
        }
        return users;
    }

    private static String userOf(InboundMessage message) {
        return message.head().property(SenderProperties.USER_ID) instanceof String user ? user : "";
    }

    private static Properties withUserAndExpiry(Properties properties, InboundMessage message) {
        String user = userOf(message);
        properties.setUserId(user.isEmpty() ? null : new Binary(user.getBytes(StandardCharsets.UTF_8)));
        properties.clearAbsoluteExpiryTime();
        return message.expirationMs() > 0 ? properties.setAbsoluteExpiryTime(message.expirationMs()) : properties;
    }

    private static void addConverted(InboundMessage message, List<ByteBuffer> out) {
        EncodedMessage head = message.head();
        Map<String, Object> annotations = annotationsOf(message);
        annotations.put(FromAmqp.BODY_TYPE, (byte) AmqpBodyConverter.JMS_TYPES.indexOf(head.bodyType()));
        annotations.put(FromAmqp.DESTINATION_KIND, (byte)
                AddressConverter.KINDS.indexOf(message.destination().kind()));
        head.replyTo()
                .ifPresent(
                        to -> annotations.put(FromAmqp.REPLY_KIND, (byte) AddressConverter.KINDS.indexOf(to.kind())));
        if (message.delivery().deliveryTimeMs() > message.delivery().timestampMs()) {
            annotations.put(FromAmqp.DELIVERY_TIME, message.delivery().deliveryTimeMs());
        }
        addMap(MessageSections.Type.ANNOTATIONS, List.of(), Set.of(), annotations, out);

        Map<String, @Nullable Object> application = message.properties();
        application.remove(SenderProperties.USER_ID);
        Properties properties = new Properties()
                .setMessageId(MessageIdConverter.ofText(wellFormed(message.messageId())))
                .setTo(wellFormed(AddressConverter.text(message.destination())))
                .setCreationTime(message.delivery().timestampMs());
        head.correlationId()
                .map(ToAmqp::wellFormed)
                .map(MessageIdConverter::ofText)
                .or(() -> head.correlationIdBytes().map(Binary::new))
                .ifPresent(properties::setCorrelationId);
        head.replyTo().map(AddressConverter::text).map(ToAmqp::wellFormed).ifPresent(properties::setReplyTo);
        head.type().map(ToAmqp::wellFormed).ifPresent(properties::setSubject);
        head.groupId().map(ToAmqp::wellFormed).ifPresent(properties::setGroupId);
        head.groupSeq().ifPresent(sequence -> properties.setGroupSequence(Integer.toUnsignedLong(sequence)));
        String usual = head.bodyType() == BodyType.OBJECT
                ? AmqpBodyConverter.SERIALIZED
                : head.bodyType() == BodyType.BYTES ? AmqpBodyConverter.OCTETS : null;
        properties.setContentType(application.remove(FromAmqp.CONTENT_TYPE) instanceof String type ? type : usual);
        properties.setContentEncoding(
                application.remove(FromAmqp.CONTENT_ENCODING) instanceof String encoding ? encoding : null);
        properties.setReplyToGroupId(
                application.remove(FromAmqp.REPLY_GROUP) instanceof String group ? wellFormed(group) : null);
        out.add(ValueScanner.encode(withUserAndExpiry(properties, message)));
        addMap(MessageSections.Type.APPLICATION_PROPERTIES, List.of(), Set.of(), application, out);
        out.addAll(AmqpBodyConverter.toAmqp(head, message.body()));
    }

    /** The library refuses half a surrogate pair, as in a text that an application has cut. */
    private static String wellFormed(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
