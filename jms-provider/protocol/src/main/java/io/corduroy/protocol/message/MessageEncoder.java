package io.corduroy.protocol.message;

import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes a message once. The same bytes serve the wire, the log and the consumer. */
@SuppressWarnings("EnumOrdinal") // ordinals are part of the encoding; golden files hold them in place
public final class MessageEncoder {

    private static final int USUAL_HEADER_BYTES = 64;
    private static final int FLAGS_BYTES = 16;

    private MessageEncoder() {}

    /**
     * Encodes a message.
     *
     * @return a new buffer
     */
    public static ByteBuffer encode(MessageFields fields) {
        return join(headerOf(fields), fields.body());
    }

    /**
     * Encodes a message again, with a property added or replaced.
     *
     * @return the same buffer if the message is malformed; its consumer gets the error
     */
    public static ByteBuffer withProperty(ByteBuffer encoded, String name, String value) {
        try {
            EncodedMessage message = EncodedMessage.of(encoded);
            MessageFields fields = new MessageFields().property(name, value);
            message.forEachProperty((other, otherValue) -> {
                if (!other.equals(name)) {
                    fields.property(other, otherValue);
                }
            });
            message.correlationId().ifPresent(fields::correlationId);
            message.correlationIdBytes().ifPresent(fields::correlationIdBytes);
            message.replyTo().ifPresent(fields::replyTo);
            message.type().ifPresent(fields::type);
            message.groupId().ifPresent(fields::groupId);
            message.groupSeq().ifPresent(fields::groupSeq);
            message.opaque().ifPresent(fields::opaque);
            return encode(
                    message.hasNullText()
                            ? fields.nullText()
                            : fields.body(message.bodyType(), message.body()).compression(message.compression()));
        } catch (MalformedMessageException | IllegalArgumentException e) {
            return encoded;
        }
    }

    /**
     * Like {@link #encode}, but does not copy the body if the header fits in front of it.
     * The body must be one heap buffer. The caller gives it up, with the bytes before its position.
     */
    public static ByteBuffer encodeInPlace(MessageFields fields) {
        ValueWriter header = headerOf(fields);
        ByteBuffer body = fields.body().get(0);
        int start = body.position() - header.lengthBytes();
        if (start < 0) {
            return join(header, fields.body());
        }
        header.copyTo(body.array(), body.arrayOffset() + start);
        return body.position(start);
    }

    private static ByteBuffer join(ValueWriter header, List<ByteBuffer> body) {
        int bytes = header.lengthBytes();
        for (int i = 0; i < body.size(); i++) {
            bytes = Math.addExact(bytes, body.get(i).remaining());
        }
        header.resize(bytes);
        for (int i = 0; i < body.size(); i++) {
            header.append(body.get(i));
        }
        return header.toBuffer();
    }

    /**
     * Writes the header of a bytes message that has no field but JMSXGroupID, without allocating. The body follows.
     *
     * @param out a heap buffer
     * @param groupId UTF-8, or null for none; its position is unchanged
     */
    public static void putBytesHeader(ByteBuffer out, @Nullable ByteBuffer groupId) {
        putVarint(out, BodyType.BYTES.ordinal() | (groupId == null ? 0 : HeaderFlags.GROUP_ID));
        if (groupId != null) {
            int length = groupId.remaining();
            putVarint(out, length);
            out.put(out.position(), groupId, groupId.position(), length).position(out.position() + length);
        }
    }

    private static void putVarint(ByteBuffer out, int value) {
        int start = out.arrayOffset();
        out.position(ValueWriter.putVarint(out.array(), start + out.position(), value) - start);
    }

    private static ValueWriter headerOf(MessageFields fields) {
        int flags = flagsOf(fields);
        boolean hasFields = (flags & ~HeaderFlags.BODY_MASK) != 0;
        ValueWriter out = new ValueWriter(hasFields ? USUAL_HEADER_BYTES : FLAGS_BYTES);
        out.writeVarint(flags);
        if (hasFields) {
            writeFields(fields, out);
        }
        return out;
    }

    private static void writeFields(MessageFields fields, ValueWriter out) {
        fields.correlationId.ifPresent(out::writeString);
        fields.replyTo.ifPresent(destination -> writeDestination(destination, out));
        fields.type.ifPresent(out::writeString);
        if (!fields.properties.isEmpty()) {
            out.writeBlock(fields.properties);
        }
        fields.groupId.ifPresent(out::writeString);
        fields.groupSeq.ifPresent(out::writeZigzag);
        byte[] correlationIdBytes = fields.correlationIdBytes;
        if (correlationIdBytes != null) {
            out.writeBytes(correlationIdBytes);
        }
        if (fields.compression != 0) {
            out.writeByte(fields.compression);
        }
        if (fields.opaque.isPresent()) {
            out.writeVarint(fields.opaque.get().remaining());
            out.append(fields.opaque.get());
        }
    }

    private static int flagsOf(MessageFields fields) {
        int flags =
                fields.nullText ? HeaderFlags.BODY_NULL_TEXT : fields.bodyType().ordinal();
        flags |= fields.correlationId.isPresent() ? HeaderFlags.CORRELATION_ID : 0;
        flags |= fields.replyTo.isPresent() ? HeaderFlags.REPLY_TO : 0;
        flags |= fields.type.isPresent() ? HeaderFlags.TYPE : 0;
        flags |= fields.properties.isEmpty() ? 0 : HeaderFlags.PROPERTIES;
        flags |= fields.groupId.isPresent() ? HeaderFlags.GROUP_ID : 0;
        flags |= fields.groupSeq.isPresent() ? HeaderFlags.GROUP_SEQ : 0;
        flags |= fields.correlationIdBytes != null ? HeaderFlags.CORRELATION_ID_BYTES : 0;
        flags |= fields.compression != 0 ? HeaderFlags.COMPRESSION : 0;
        flags |= fields.opaque.isPresent() ? HeaderFlags.OPAQUE : 0;
        return flags;
    }

    private static void writeDestination(DestinationName destination, ValueWriter out) {
        out.writeByte(destination.kind().ordinal());
        out.writeString(destination.name());
    }
}
