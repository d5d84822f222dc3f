package io.corduroy.http;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.CompressedBody;
import io.corduroy.client.engine.Delivery;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.ValueReader;
import io.corduroy.protocol.value.MessageIdentity;
import jakarta.jms.JMSException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A browsed message as JSON. Objects are never deserialized, and only the start of a body is decompressed. */
final class MessageView {
    static final List<Field> FIELDS = List.of(
            new Field("id", "string", "JMSMessageID."),
            new Field(
                    "address", "string", "Names this message, for message/download and the argument messages. Opaque."),
            new Field("timestamp", "string", "JMSTimestamp in ISO 8601."),
            new Field("expires", "string", "JMSExpiration in ISO 8601."),
            new Field("due", "string", "When a delayed message is due, in ISO 8601."),
            new Field("priority", "integer", "JMSPriority."),
            new Field("persistent", "boolean", "JMSDeliveryMode."),
            new Field("deliveries", "integer", "JMSXDeliveryCount of the next delivery."),
            new Field("partition", "integer", "Log partition that holds it."),
            new Field("stream-partition", "integer", "Partition of the stream, counted from 0."),
            new Field("offset", "integer", "Offset in the stream partition."),
            new Field("origin", "string", "Destination that it was moved from."),
            new Field("reason", "string", "Why it was moved."),
            new Field("correlation-id", "string", "JMSCorrelationID."),
            new Field("reply-to", "string", "JMSReplyTo."),
            new Field("type", "string", "JMSType."),
            new Field("group", "string", "JMSXGroupID."),
            new Field("properties", "array", "Properties with their Java types; at most 1000."),
            new Field("properties-omitted", "integer", "How many further properties there are, if any."),
            new Field("body-type", "string", "none, text, bytes, map, stream or object."),
            new Field("body-bytes", "integer", "Stored size of the body."),
            new Field("truncated", "boolean", "Only the start of the body is shown, at most 64 KiB."),
            new Field("text", "string", "A text body, or a map or stream with one entry per line."),
            new Field("base64", "string", "Any other body."),
            new Field("error", "string", "Why the message cannot be decoded."));
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final int MAX_PROPERTIES = 1_000;

    private MessageView() {}

    static String idOf(Delivery delivery) {
        return ForeignHeader.messageIdOf(EncodedMessage.of(delivery.message()))
                .orElseGet(() -> delivery.origin()
                        .identity()
                        .orElseGet(() ->
                                new MessageIdentity(delivery.logId(), delivery.producer(), delivery.producerSequence()))
                        .toString());
    }

    static Map<String, Object> of(Delivery delivery, ByteBuffer bodyStart) {
        Origin origin = delivery.origin();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", idOf(delivery));
        row.put("address", delivery.address(idOf(delivery), false).toString());
        row.put("timestamp", time(delivery.timestampMs()));
        row.put("expires", time(delivery.expirationMs()));
        row.put("priority", delivery.sentPriority());
        row.put("persistent", delivery.sentPersistent());
        row.put("deliveries", delivery.deliveryCount());
        row.put("partition", delivery.partition());
        row.put("origin", origin.destination());
        row.put("reason", origin.reason());
        row.values().removeIf(""::equals);
        if (delivery.fromStream()) {
            row.put("stream-partition", delivery.streamPartition());
            row.put("offset", delivery.offset());
        }
        try {
            EncodedMessage message = EncodedMessage.of(delivery.message());
            message.correlationIdBytes().ifPresent(value -> row.put("correlation-id", textOf(value)));
            message.correlationId().ifPresent(value -> row.put("correlation-id", value));
            message.replyTo().ifPresent(value -> row.put("reply-to", Origin.textOf(value)));
            message.type().ifPresent(value -> row.put("type", value));
            message.groupId().ifPresent(value -> row.put("group", value));
            List<Object> properties = new ArrayList<>();
            int[] omitted = new int[1];
            message.forEachProperty((name, value) -> {
                if (properties.size() < MAX_PROPERTIES) {
                    properties.add(Json.object("name", name, "type", typeOf(value), "value", textOf(value)));
                } else {
                    omitted[0]++;
                }
            });
            row.put("properties", properties);
            if (omitted[0] > 0) {
                row.put("properties-omitted", omitted[0]);
            }
            row.put("body-type", message.bodyType().name().toLowerCase(Locale.ROOT));
            row.put("body-bytes", delivery.bodyBytes() + message.body().remaining());
            addBody(
                    row,
                    message,
                    delivery.chunks() == 0 ? message.body() : bodyStart,
                    bodyStart.remaining() < delivery.bodyBytes());
        } catch (MalformedMessageException | IOException | JMSException e) {
            row.put("error", String.valueOf(e.getMessage()));
        }
        return row;
    }

    static void markDelayed(Map<String, Object> row, Delivery delivery) {
        row.put("due", time(delivery.deliveryTimeMs()));
        row.put("address", delivery.address(idOf(delivery), true).toString());
    }

    private static void addBody(Map<String, Object> row, EncodedMessage message, ByteBuffer stored, boolean partial)
            throws IOException, JMSException {
        byte[] bytes = new byte[stored.remaining()];
        stored.duplicate().get(bytes);
        InputStream raw = new ByteArrayInputStream(bytes);
        boolean truncated;
        try (InputStream in =
                message.compression() == 0 ? raw : CompressedBody.inflating(Algorithm.of(message.compression()), raw)) {
            bytes = in.readNBytes(MAX_BODY_BYTES);
            truncated = partial || in.read() >= 0;
        }
        row.put("truncated", truncated);
        BodyType type = message.bodyType();
        if (type == BodyType.TEXT) {
            row.put("text", new String(bytes, StandardCharsets.UTF_8));
        } else if ((type == BodyType.MAP || type == BodyType.STREAM) && !truncated) {
            row.put("text", entries(new ValueReader(ByteBuffer.wrap(bytes)), type == BodyType.MAP));
        } else {
            row.put("base64", Base64.getEncoder().encodeToString(bytes));
        }
    }

    private static String entries(ValueReader reader, boolean named) {
        List<String> lines = new ArrayList<>();
        while (reader.hasNext()) {
            String name = named ? reader.nextName() + " = " : "";
            Object value = reader.nextValue();
            lines.add(name + textOf(value) + " (" + typeOf(value) + ")");
        }
        return String.join("\n", lines);
    }

    private static String typeOf(@Nullable Object value) {
        return value == null ? "null" : value.getClass().getSimpleName();
    }

    private static String textOf(@Nullable Object value) {
        return value instanceof byte[] bytes ? "0x" + HexFormat.of().formatHex(bytes) : String.valueOf(value);
    }

    private static String time(long ms) {
        return ms == 0 ? "" : Instant.ofEpochMilli(ms).toString();
    }
}
