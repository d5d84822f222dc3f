package io.corduroy.cli.transfer;

import io.corduroy.client.message.CorduroyMapMessage;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.CorduroyStreamMessage;
import io.corduroy.client.message.MessageDecoder;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.message.ProviderHeaders;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Builds a Corduroy message from a {@link PortableMessage}. The result is sent like a forwarded message: any property
 * name is allowed, and scheduling properties are not applied a second time.
 */
final class MessageAssembly {
    private static final String ORIGINAL = "JMS_Original";
    private static final MessageDecoder DECODER = new MessageDecoder(ObjectAllowList.defaults(), () -> {});

    private MessageAssembly() {}

    static CorduroyMessage build(PortableMessage message, Destination target, boolean keepDuplicates)
            throws JMSException, IOException {
        MessageFields fields = head(message, keepDuplicates);
        ProviderHeaders headers =
                new ProviderHeaders(null, target, message.persistent, message.priority, 0, 0, 0, 0, Origin.HERE);
        if (message.bodyType == BodyType.BYTES && !message.bytes.isInMemory()) {
            return DECODER.decodeLarge(MessageEncoder.encode(fields.body(BodyType.BYTES)), headers, message.bytes);
        }
        return DECODER.decode(MessageEncoder.encode(withBody(message, fields)), headers);
    }

    /** Headers and properties; throws {@link IllegalArgumentException} for a property that JMS does not allow. */
    static MessageFields head(PortableMessage message, boolean keepDuplicates) {
        MessageFields fields = new MessageFields();
        if (message.correlationId instanceof byte[] id) {
            fields.correlationIdBytes(id);
        } else if (message.correlationId instanceof String id) {
            fields.correlationId(id);
        }
        if (message.kafka != null) {
            fields.opaque(ByteBuffer.wrap(message.kafka));
        }
        if (message.type != null) {
            fields.type(message.type);
        }
        if (message.replyTo != null) {
            fields.replyTo(message.replyTo);
        }
        // Set first, so that the values of an earlier transfer replace them.
        if (message.messageId != null) {
            fields.property(ORIGINAL + "MessageID", message.messageId);
        }
        if (message.timestampMs != 0) {
            fields.property(ORIGINAL + "Timestamp", message.timestampMs);
        }
        message.properties.forEach((name, value) -> addProperty(fields, name, value, keepDuplicates));
        return fields;
    }

    private static void addProperty(MessageFields fields, String name, @Nullable Object value, boolean keepDuplicates) {
        switch (name) {
            case "JMSXGroupID" -> {
                if (value != null) {
                    fields.groupId(typed(name, value, String.class));
                }
            }
            case "JMSXGroupSeq" -> {
                if (value != null) {
                    fields.groupSeq(typed(name, value, Integer.class));
                }
            }
            case "JMSXDeliveryCount", CorduroyMessage.RECEIVE_TIMESTAMP, CorduroyMessage.CONSUMER_TXID -> {
                // These describe one delivery, not the message.
            }
            case SenderProperties.USER_ID, SenderProperties.APP_ID, SenderProperties.PRODUCER_TXID ->
                fields.property(name.replace("JMSX", ORIGINAL), value);
            case DuplicateDetection.PROPERTY, DuplicateDetection.ARTEMIS_PROPERTY ->
                fields.property(keepDuplicates ? ORIGINAL + "DuplicateId" : name, value);
            default -> fields.property(name, value);
        }
    }

    private static <T> T typed(String name, Object value, Class<T> type) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(name + " must be of type " + type.getSimpleName());
        }
        return type.cast(value);
    }

    private static MessageFields withBody(PortableMessage message, MessageFields fields)
            throws JMSException, IOException {
        return switch (message.bodyType) {
            case NONE -> fields;
            case TEXT -> message.text == null ? fields.nullText() : fields.text(message.text);
            case BYTES, OBJECT ->
                fields.body(
                        message.bodyType, ByteBuffer.wrap(message.bytes.open().readAllBytes()));
            case MAP -> {
                CorduroyMapMessage map = new CorduroyMapMessage();
                for (var entry : message.map.entrySet()) {
                    map.setObject(entry.getKey(), entry.getValue());
                }
                yield fields.body(BodyType.MAP, EncodedMessage.of(map.encode()).body());
            }
            case STREAM -> {
                CorduroyStreamMessage stream = new CorduroyStreamMessage();
                for (Object value : message.stream) {
                    stream.writeObject(value);
                }
                yield fields.body(
                        BodyType.STREAM, EncodedMessage.of(stream.encode()).body());
            }
        };
    }
}
