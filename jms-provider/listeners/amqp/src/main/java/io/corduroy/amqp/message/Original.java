package io.corduroy.amqp.message;

import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.ValueReader;
import io.corduroy.protocol.message.ValueWriter;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * How to rebuild a message's sections, from the message annotations on, out of its stored JMS body. The body is thus stored once.
 * This is the data of a {@link ForeignHeader}: the byte 2, then steps, written as the values of a stream body:
 *
 * <pre>
 * byte[]          copy these bytes
 * int             copy the next so many bytes of the body
 * null, byte[]    encode the names and values of the map or stream body with these format codes
 * </pre>
 */
final class Original {
    private static final byte AMQP = 2;

    private final ValueWriter steps = new ValueWriter();

    void addBytes(ByteBuffer bytes) {
        steps.writeValue(ScalarConverter.bytesOf(bytes));
    }

    /** Adds a section without its last bytes, which come from the body. */
    void addStart(ByteBuffer section, int contentBytes) {
        addBytes(section.slice(0, section.remaining() - contentBytes));
    }

    void addBody(int count) {
        steps.writeValue(count);
    }

    void addValues(byte[] codes) {
        steps.writeValue(null).writeValue(codes);
    }

    ByteBuffer encode() {
        return ByteBuffer.allocate(1 + steps.lengthBytes())
                .put(AMQP)
                .put(steps.toBuffer())
                .flip();
    }

    /** Empty for a message of another protocol. */
    static Optional<ByteBuffer> rebuild(EncodedMessage head, ByteBuffer storedBody) {
        ByteBuffer data = ForeignHeader.of(head).map(ForeignHeader::data).orElse(null);
        if (data == null || !data.hasRemaining() || data.get() != AMQP) {
            return Optional.empty();
        }
        ByteBuffer body = storedBody.duplicate();
        GrowingBuffer out = new GrowingBuffer();
        out.reserve(data.remaining() + body.remaining());
        for (ValueReader in = new ValueReader(data); in.hasNext(); ) {
            Object step = in.nextValue();
            if (step instanceof byte[] bytes) {
                out.add(ByteBuffer.wrap(bytes));
            } else if (step instanceof Integer count && count >= 0 && count <= body.remaining()) {
                out.read(body, count);
            } else if (step == null && in.nextValue() instanceof byte[] codes) {
                writeValues(body.duplicate(), head.bodyType() == BodyType.MAP, codes, out);
                body.position(body.limit());
            } else {
                throw new IllegalArgumentException("its stored AMQP sections do not fit its body");
            }
        }
        return Optional.of(out.take());
    }

    static void writeValues(ByteBuffer body, boolean named, byte[] codes, GrowingBuffer out) {
        ValueReader in = new ValueReader(body);
        for (int i = 0; i < codes.length; i++) {
            ScalarConverter.write(codes[i] & 0xff, named && i % 2 == 0 ? in.nextName() : in.nextValue(), out);
        }
    }
}
