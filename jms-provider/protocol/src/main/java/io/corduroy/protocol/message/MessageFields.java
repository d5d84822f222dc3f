package io.corduroy.protocol.message;

import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A builder for the fields of a message to be encoded. Initially it has no headers, properties or body. Not
 * thread-safe.
 */
public final class MessageFields {

    Optional<String> correlationId = Optional.empty();
    byte @Nullable [] correlationIdBytes;
    Optional<DestinationName> replyTo = Optional.empty();
    Optional<String> type = Optional.empty();
    Optional<String> groupId = Optional.empty();
    OptionalInt groupSeq = OptionalInt.empty();
    Map<String, @Nullable Object> properties = Map.of(); // avoids a map for messages without properties
    private BodyType bodyType = BodyType.NONE;
    boolean nullText;
    int compression;
    Optional<ByteBuffer> opaque = Optional.empty();
    private List<ByteBuffer> body = List.of();

    /** Sets JMSCorrelationID. */
    public MessageFields correlationId(String id) {
        correlationId = Optional.of(id);
        return this;
    }

    /** Sets the correlation identifier of a native client as bytes (Jakarta Messaging 3.1, 3.4.5); they are copied. */
    public MessageFields correlationIdBytes(byte[] id) {
        correlationIdBytes = id.clone();
        return this;
    }

    /** Sets JMSReplyTo. */
    public MessageFields replyTo(DestinationName destination) {
        replyTo = Optional.of(destination);
        return this;
    }

    /** Sets JMSType. */
    public MessageFields type(String jmsType) {
        type = Optional.of(jmsType);
        return this;
    }

    /** Sets JMSXGroupID. */
    public MessageFields groupId(String id) {
        groupId = Optional.of(id);
        return this;
    }

    /** Sets JMSXGroupSeq. */
    public MessageFields groupSeq(int sequence) {
        groupSeq = OptionalInt.of(sequence);
        return this;
    }

    /**
     * Appends a property. An existing name keeps its position and gets the new value.
     *
     * @param name not JMSXGroupID or JMSXGroupSeq, which are header fields
     * @param value null, Boolean, Byte, Short, Integer, Long, Float, Double or String
     * @throws IllegalArgumentException for another class, or an empty name
     */
    public MessageFields property(String name, @Nullable Object value) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a property has an empty name");
        }
        if (value != null && !isPropertyValue(value)) {
            throw new IllegalArgumentException("property " + name + " has a value of "
                    + value.getClass().getName()
                    + ": allowed are boolean, byte, short, int, long, float, double, String and null");
        }
        if (properties.isEmpty()) {
            properties = new LinkedHashMap<>();
        }
        properties.put(name, value);
        return this;
    }

    /** Makes it a text message with this text. */
    public MessageFields text(String text) {
        return body(BodyType.TEXT, ByteBuffer.wrap(TextEncoding.encode(text)));
    }

    /** Makes it a text message without a text, which is not the same as an empty one. */
    public MessageFields nullText() {
        body(BodyType.TEXT);
        nullText = true;
        return this;
    }

    /**
     * Sets the body. Its bytes are not copied before encoding.
     *
     * @param bodyType the form of the body
     * @param parts concatenated, each from position to limit; their positions are unchanged
     */
    public MessageFields body(BodyType bodyType, ByteBuffer... parts) {
        this.bodyType = bodyType;
        nullText = false;
        body = List.of(parts);
        return this;
    }

    /**
     * Marks the body as compressed.
     *
     * @param algorithm 1 to 255; 0 for none. Only clients interpret the number
     */
    public MessageFields compression(int algorithm) {
        if (algorithm < 0 || algorithm > 255) {
            throw new IllegalArgumentException("compression algorithm " + algorithm + " is not within 0 to 255");
        }
        compression = algorithm;
        return this;
    }

    /** Sets what another protocol's message has and JMS cannot express. The bytes are not copied before encoding. */
    public MessageFields opaque(ByteBuffer data) {
        opaque = Optional.of(data);
        return this;
    }

    /** The form of the body. */
    public BodyType bodyType() {
        return bodyType;
    }

    /** The parts of the body, as they were given. */
    public List<ByteBuffer> body() {
        return body;
    }

    /** Whether a property can have this value. */
    public static boolean isPropertyValue(Object value) {
        return value instanceof String
                || value instanceof Boolean
                || value instanceof Integer
                || value instanceof Long
                || value instanceof Double
                || value instanceof Float
                || value instanceof Short
                || value instanceof Byte;
    }
}
