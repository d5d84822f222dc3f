package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.protocol.destination.DestinationText;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.message.TextEncoding;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Maps a record to a message from which {@link MessageToRecord} restores it exactly. */
final class RecordToMessage {

    /** Subscriptions keep group IDs in memory. */
    static final int MAX_GROUP_ID_BYTES = 1_024;

    private RecordToMessage() {}

    static boolean isGroupId(ByteBuffer key) {
        return key.hasRemaining() && key.remaining() <= MAX_GROUP_ID_BYTES && Buffers.isUtf8(key);
    }

    /** A sender that is not empty becomes JMSXUserID, in place of any header of that name. */
    static ByteBuffer encode(KafkaRecord record, String sender) {
        MessageFields fields = new MessageFields();
        ByteBuffer value = record.value();
        if (value != null) {
            fields.body(BodyType.BYTES, value);
        }
        ByteBuffer key = record.key();
        if (key != null && isGroupId(key)) {
            fields.groupId(TextEncoding.decode(key));
            key = null;
        }
        List<Header> headers = new ArrayList<>(record.headers());
        headers.removeIf(header -> !sender.isEmpty() && header.key().equals(SenderProperties.USER_ID));
        boolean exact = mapHeaders(headers, value, fields);
        if (!sender.isEmpty()) {
            fields.property(SenderProperties.USER_ID, sender);
            headers.add(JmsHeaders.of(SenderProperties.USER_ID, sender));
        }
        if (key != null || !exact) {
            fields.opaque(new OpaqueField(key, exact ? List.of() : headers).encode());
        }
        return MessageEncoder.encode(fields);
    }

    /** Returns whether each header has become a property of its own. */
    private static boolean mapHeaders(List<Header> headers, @Nullable ByteBuffer body, MessageFields fields) {
        Set<String> properties = new HashSet<>();
        for (Header header : headers) {
            String name = header.key();
            byte[] bytes = header.value();
            if (bytes != null && !Buffers.isUtf8(ByteBuffer.wrap(bytes))) {
                continue;
            }
            String text = bytes == null ? null : new String(bytes, UTF_8);
            if (!isReserved(name)) {
                fields.property(name, text);
                properties.add(name);
            } else if (text != null) {
                mapReserved(name, text, body, fields);
            }
        }
        return properties.size() == headers.size();
    }

    /** The provider acts on properties with these names. */
    private static boolean isReserved(String name) {
        return name.isEmpty() || name.startsWith("JMS") || name.startsWith("_AMQ");
    }

    private static void mapReserved(String name, String text, @Nullable ByteBuffer body, MessageFields fields) {
        switch (name) {
            case JmsHeaders.CORRELATION_ID -> fields.correlationId(text);
            case JmsHeaders.TYPE -> fields.type(text);
            case JmsHeaders.REPLY_TO -> DestinationText.parse(text).ifPresent(fields::replyTo);
            case JmsHeaders.BODY_TYPE -> {
                if (text.equals("text") && body != null && Buffers.isUtf8(body)) {
                    fields.body(BodyType.TEXT, body);
                }
            }
            default -> {} // only Kafka clients see it
        }
    }
}
