package io.corduroy.openwire.message;

import io.corduroy.gateway.InboundMessage;
import io.corduroy.openwire.wire.ModifiedUtf8;
import io.corduroy.openwire.wire.Primitives;
import io.corduroy.openwire.wire.WireBuffer;
import io.corduroy.openwire.wire.WireInput;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.ValueReader;
import io.corduroy.protocol.message.ValueWriter;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Converts bodies. Bytes and serialized objects pass through unread and uncopied. */
final class OpenWireBodyConverter {
    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 16;

    private OpenWireBodyConverter() {}

    static void toGateway(WireMessage message, int maxBytes, MessageFields fields, OpenWireExtraFields extras)
            throws JMSException, MalformedFrameException {
        ByteBuffer content = contentOf(message, maxBytes);
        switch (message.kind()) {
            case TEXT -> readText(content, fields);
            case BYTES -> fields.body(BodyType.BYTES, content);
            case OBJECT -> fields.body(BodyType.OBJECT, content);
            case MAP -> fields.body(BodyType.MAP, content.hasRemaining() ? readMap(content, extras) : content);
            case STREAM -> fields.body(BodyType.STREAM, readStream(content));
            case PLAIN -> {
                if (content.hasRemaining()) {
                    throw new MessageFormatException("a plain Message cannot have a body; send a BytesMessage");
                }
            }
            case BLOB -> throw new JMSException("BlobMessage is not supported; send a BytesMessage");
            case ADVISORY ->
                throw new JMSException("advisory messages, which contain an OpenWire command, cannot be sent");
        }
    }

    private static ByteBuffer contentOf(WireMessage message, int maxBytes)
            throws JMSException, MalformedFrameException {
        ByteBuffer content = message.content();
        if (content == null || !content.hasRemaining()) {
            return ByteBuffer.allocate(0);
        }
        int limitBytes =
                Math.min(maxBytes, MAX_ARRAY_BYTES) + (message.kind() == WireMessage.Kind.TEXT ? Integer.BYTES : 0);
        ByteBuffer plain = message.compressed() ? Inflation.inflate(message.kind(), content, limitBytes) : content;
        if (plain.remaining() > limitBytes) {
            throw new JMSException(
                    "message not sent: its uncompressed body is larger than the limit of " + maxBytes + " bytes");
        }
        return plain;
    }

    private static void readText(ByteBuffer content, MessageFields fields) throws MalformedFrameException {
        WireInput in = new WireInput(content);
        int length = content.hasRemaining() ? in.readInt() : -1;
        if (length == -1) {
            fields.nullText();
        } else {
            fields.body(BodyType.TEXT, ModifiedUtf8.toStandard(in.slice(length)));
        }
        in.expectEnd();
    }

    private static ByteBuffer readMap(ByteBuffer content, OpenWireExtraFields extras) throws MalformedFrameException {
        ValueWriter out = new ValueWriter();
        Primitives.readMap(content, OpenWireMessageConverter.MAX_MAP_ENTRIES).forEach((name, value) -> {
            if (value instanceof Primitives.Nested nested) {
                extras.markNested(name);
                out.writeNamed(name, nested.toBytes());
            } else {
                out.writeNamed(name, value);
            }
        });
        return out.toBuffer();
    }

    private static ByteBuffer readStream(ByteBuffer content) throws MalformedFrameException {
        WireInput in = new WireInput(content);
        ValueWriter out = new ValueWriter();
        while (in.remaining() > 0) {
            Object value = Primitives.read(in);
            if (value instanceof Primitives.Nested) {
                throw new MalformedFrameException("a StreamMessage cannot contain a map or a list");
            }
            out.writeValue(value);
        }
        return out.toBuffer();
    }

    static WireMessage.Kind kindOf(BodyType type) {
        return switch (type) {
            case NONE -> WireMessage.Kind.PLAIN;
            case TEXT -> WireMessage.Kind.TEXT;
            case BYTES -> WireMessage.Kind.BYTES;
            case MAP -> WireMessage.Kind.MAP;
            case STREAM -> WireMessage.Kind.STREAM;
            case OBJECT -> WireMessage.Kind.OBJECT;
        };
    }

    /** Null if there is no body; an empty text is a body. */
    static @Nullable ByteBuffer toWire(InboundMessage message, OpenWireExtraFields extras, boolean standardUtf8)
            throws MalformedFrameException {
        ByteBuffer body = message.body();
        return switch (message.head().bodyType()) {
            case NONE -> null;
            case TEXT -> message.head().hasNullText() ? null : writeText(body);
            case BYTES, OBJECT -> body.hasRemaining() ? body : null;
            case MAP -> body.hasRemaining() ? writeMap(body, extras, standardUtf8) : null;
            case STREAM -> body.hasRemaining() ? writeStream(body) : null;
        };
    }

    private static ByteBuffer writeText(ByteBuffer body) {
        ByteBuffer text = ModifiedUtf8.fromStandard(body);
        return ByteBuffer.allocate(Integer.BYTES + text.remaining())
                .putInt(text.remaining())
                .put(text.duplicate())
                .flip();
    }

    private static ByteBuffer writeMap(ByteBuffer body, OpenWireExtraFields extras, boolean standardUtf8)
            throws MalformedFrameException {
        ValueReader in = new ValueReader(body);
        WireBuffer out = new WireBuffer(body.remaining());
        out.writeInt(0);
        int count = 0;
        for (; in.hasNext(); count++) {
            String name = in.nextName();
            Object value = in.nextValue();
            if (value instanceof byte[] bytes && extras.isNested(name)) {
                value = Primitives.read(new WireInput(ByteBuffer.wrap(bytes)));
            }
            Primitives.writeText(name, out);
            Primitives.write(value, standardUtf8, out);
        }
        return out.toBuffer().putInt(0, count);
    }

    private static ByteBuffer writeStream(ByteBuffer body) {
        ValueReader in = new ValueReader(body);
        WireBuffer out = new WireBuffer(body.remaining());
        while (in.hasNext()) {
            Primitives.write(in.nextValue(), false, out);
        }
        return out.toBuffer();
    }
}
