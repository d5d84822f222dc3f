package io.corduroy.kafka.record;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.CompressedBody;
import io.corduroy.protocol.destination.DestinationText;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.internals.ByteBufferInputStream;
import org.jspecify.annotations.Nullable;

/** Maps a stored message to a record. */
final class MessageToRecord {

    private static final int MAX_INFLATED_BYTES = 16 * 1024 * 1024;

    private MessageToRecord() {}

    /**
     * Decodes a message.
     *
     * @throws MalformedMessageException if a native client has sent bytes that are not a message
     */
    static KafkaRecord decode(EncodedMessage message) {
        ByteBuffer groupId = message.groupIdBytes().orElse(null);

        OpaqueField opaque = message.opaque().map(OpaqueField::decode).orElse(OpaqueField.NONE);
        List<Header> headers = opaque.headers().isEmpty() ? headersOf(message) : new ArrayList<>(opaque.headers());
        ByteBuffer value = message.bodyType() == BodyType.NONE || message.hasNullText() ? null : message.body();
        if (value != null && message.compression() != 0) {
            Optional<ByteBuffer> plain = inflate(message.compression(), value);
            if (plain.isEmpty()) {
                headers.add(JmsHeaders.of(JmsHeaders.COMPRESSION, message.compression()));
            }
            value = plain.orElse(value);
        }
        return new KafkaRecord(opaque.key() == null ? groupId : opaque.key(), value, headers);
    }

    /** An error in its place would stop every consumer at this offset. */
    static KafkaRecord malformed(ByteBuffer stored) {
        return new KafkaRecord(null, stored, List.of(JmsHeaders.of(JmsHeaders.BODY_TYPE, "malformed")));
    }

    private static List<Header> headersOf(EncodedMessage message) {
        List<Header> headers = new ArrayList<>();
        BiConsumer<String, @Nullable Object> add = (name, value) -> headers.add(JmsHeaders.of(name, value));
        message.forEachProperty(add);
        ForeignHeader.messageIdOf(message).ifPresent(id -> add.accept(JmsHeaders.MESSAGE_ID, id));
        message.correlationId().ifPresent(id -> add.accept(JmsHeaders.CORRELATION_ID, id));
        message.correlationIdBytes()
                .filter(id -> message.correlationId().isEmpty())
                .ifPresent(id -> headers.add(new RecordHeader(JmsHeaders.CORRELATION_ID, id)));
        message.type().ifPresent(type -> add.accept(JmsHeaders.TYPE, type));
        message.replyTo().ifPresent(to -> add.accept(JmsHeaders.REPLY_TO, DestinationText.format(to)));
        message.groupSeq().ifPresent(sequence -> add.accept(JmsHeaders.GROUP_SEQ, sequence));
        BodyType body = message.bodyType();
        if (body == BodyType.MAP || body == BodyType.STREAM || body == BodyType.OBJECT) {
            add.accept(JmsHeaders.BODY_TYPE, body.name().toLowerCase(Locale.ROOT));
        }
        return headers;
    }

    private static Optional<ByteBuffer> inflate(int algorithmNumber, ByteBuffer body) {
        try {
            Algorithm algorithm = Algorithm.of(algorithmNumber);
            long length = CompressedBody.plainBytes(algorithm, new ByteBufferInputStream(body.duplicate()));
            if (length > MAX_INFLATED_BYTES) {
                return Optional.empty();
            }
            byte[] plain = new byte[(int) length];
            CompressedBody.inflate(algorithm, new ByteBufferInputStream(body.duplicate()), plain);
            return Optional.of(ByteBuffer.wrap(plain));
        } catch (IOException | JMSException e) {
            return Optional.empty(); // the consumer gets the stored bytes and a header that says so
        }
    }
}
