package io.corduroy.artemis.wire;

import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A Core message.
 *
 * <pre>
 *   whole   end:i32 body head                   the end is the body's length plus 13
 *   head    number:i64 address:text? id:16? type:i8 durable expiration:i64 timestamp:i64 priority:i8 properties
 * </pre>
 *
 * @param number names a delivery in acknowledgments; a sender's means nothing
 * @param address empty for none
 * @param id the JMSMessageID
 * @param type the form of the body
 * @param bodyParts the body, in the chunks in which it has arrived
 */
public record CoreWireMessage(
        long number,
        String address,
        @Nullable UUID id,
        byte type,
        boolean durable,
        long expirationMs,
        long timestampMs,
        int priority,
        Map<String, @Nullable Object> properties,
        List<ByteBuffer> bodyParts) {
    /** The most properties that a client may send in a message. */
    public static final int MAX_PROPERTIES = 10_000;

    /** What an entry of the properties takes on the heap beside its texts. */
    private static final int ENTRY_BYTES = 128;

    /** What a buffer and its array take beside their bytes. */
    private static final int PART_BYTES = 80;

    /** The size of the body. */
    public int bodyBytes() {
        int bytes = 0;
        for (ByteBuffer part : bodyParts) {
            bytes += part.remaining();
        }
        return bytes;
    }

    /** The whole body, which is a copy if it has several parts. */
    public ByteBuffer body() {
        if (bodyParts.size() == 1) {
            return bodyParts.get(0);
        }
        ByteBuffer whole = ByteBuffer.allocate(bodyBytes());
        bodyParts.forEach(part -> whole.put(part.duplicate()));
        return whole.flip();
    }

    /** The memory that a part of a body keeps reachable: its whole packet. */
    @SuppressWarnings("ByteBufferBackingArray")
    public static long heapBytesOf(ByteBuffer part) {
        return (long) part.array().length + PART_BYTES;
    }

    /** An estimate of the memory that a client's message keeps reachable. */
    public int heapBytes() {
        long bytes = 2L * address.length();
        for (ByteBuffer part : bodyParts) {
            bytes += heapBytesOf(part);
        }
        for (Map.Entry<String, @Nullable Object> property : properties.entrySet()) {
            bytes += ENTRY_BYTES + 2L * property.getKey().length();
            if (property.getValue() instanceof String text) {
                bytes += 2L * text.length();
            } else if (property.getValue() instanceof byte[] array) {
                bytes += array.length;
            }
        }
        return (int) Math.min(Integer.MAX_VALUE, bytes);
    }

    /** The same with another body. */
    public CoreWireMessage withBody(List<ByteBuffer> other) {
        return new CoreWireMessage(
                number, address, id, type, durable, expirationMs, timestampMs, priority, properties, other);
    }

    static CoreWireMessage read(CoreInput in) throws MalformedFrameException {
        return readHead(in, in.slice(in.readInt() - PacketSplitter.HEADER_BYTES));
    }

    static CoreWireMessage readHead(CoreInput in, ByteBuffer body) throws MalformedFrameException {
        return new CoreWireMessage(
                in.readLong(),
                CoreRequestReader.nullableName(in),
                in.readBoolean() ? new UUID(in.readLong(), in.readLong()) : null,
                in.readByte(),
                in.readBoolean(),
                in.readLong(),
                in.readLong(),
                in.readByte(),
                CoreValues.readMap(in, MAX_PROPERTIES),
                List.of(body));
    }

    WireOutput write(WireOutput out) {
        ByteBuffer body = body();
        return writeHead(
                out.writeInt(body.remaining() + PacketSplitter.HEADER_BYTES).write(body));
    }

    WireOutput writeHead(WireOutput out) {
        out.writeLong(number).writeNullableText(address).writeBoolean(id != null);
        if (id != null) {
            out.writeLong(id.getMostSignificantBits()).writeLong(id.getLeastSignificantBits());
        }
        out.writeByte(type)
                .writeBoolean(durable)
                .writeLong(expirationMs)
                .writeLong(timestampMs)
                .writeByte(priority);
        CoreValues.writeMap(out, properties);
        return out;
    }
}
