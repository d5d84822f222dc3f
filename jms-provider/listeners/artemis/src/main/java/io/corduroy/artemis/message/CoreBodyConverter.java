package io.corduroy.artemis.message;

import io.corduroy.artemis.wire.CoreInput;
import io.corduroy.artemis.wire.CoreValues;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.artemis.wire.WireOutput;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OversizedException;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.protocol.message.ValueReader;
import io.corduroy.protocol.message.ValueWriter;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts bodies. A program on the Core API may write anything under any type, so what does not parse is stored as bytes. */
final class CoreBodyConverter {
    private static final byte PLAIN = 0;
    private static final byte OBJECT = 2;
    private static final byte TEXT = 3;
    private static final byte BYTES = 4;
    private static final byte MAP = 5;
    private static final byte STREAM = 6;
    private static final byte EMBEDDED = 7;
    private static final byte LARGE_EMBEDDED = 8;

    private static final int MAX_MAP_ENTRIES = 100_000;
    /** A little less than the capacity that a writer reaches by doubling. */
    private static final int STREAM_PART_BYTES = 60 << 10;

    /** Room for the lengths and types in a body of a few long texts. */
    private static final int HEADS_BYTES = 64 << 10;

    private CoreBodyConverter() {}

    static void toGateway(CoreWireMessage message, MessageFields fields, CoreExtraFields extras) throws JMSException {
        if (message.type() == BYTES) {
            fields.body(BodyType.BYTES, message.bodyParts().toArray(ByteBuffer[]::new));
        } else {
            convert(message.type(), message.body(), fields, extras);
        }
    }

    private static void convert(byte type, ByteBuffer body, MessageFields fields, CoreExtraFields extras)
            throws JMSException {
        if (type == EMBEDDED || type == LARGE_EMBEDDED) {
            throw new MessageFormatException("an embedded AMQP message, as a Core bridge sends it, is not supported");
        } else if (type == MAP
                && body.remaining() > Integer.BYTES
                && body.getInt(body.position() + 1) > MAX_MAP_ENTRIES) {
            throw new MessageFormatException("message not sent: a map may have " + MAX_MAP_ENTRIES + " entries");
        } else if (!parses(type, new CoreInput(body), fields)) {
            fields.body(BodyType.BYTES, body);
            extras.keepType(type);
        }
    }

    private static boolean parses(byte type, CoreInput in, MessageFields fields) {
        try {
            switch (type) {
                case PLAIN -> fields.body(BodyType.NONE);
                case OBJECT -> fields.body(BodyType.OBJECT, in.remaining() == 0 ? in.slice(0) : in.readSized());
                case TEXT -> readText(in, fields);
                case MAP -> fields.body(BodyType.MAP, readMap(in));
                case STREAM -> fields.body(BodyType.STREAM, readStream(in));
                default -> {
                    return false;
                }
            }
            return in.remaining() == 0;
        } catch (MalformedFrameException | IllegalArgumentException e) {
            return false;
        }
    }

    private static void readText(CoreInput in, MessageFields fields) throws MalformedFrameException {
        if (in.readBoolean()) {
            fields.text(in.readText());
        } else {
            fields.nullText();
        }
    }

    private static ByteBuffer readMap(CoreInput in) throws MalformedFrameException {
        ValueWriter out = new ValueWriter();
        if (in.remaining() > 0) {
            CoreValues.readMap(in, MAX_MAP_ENTRIES).forEach(out::writeNamed);
        }
        return out.toBuffer();
    }

    /** In parts, because one array that doubles would need up to three times the body's size. */
    private static ByteBuffer[] readStream(CoreInput in) throws MalformedFrameException {
        List<ByteBuffer> parts = new ArrayList<>();
        while (in.remaining() > 0) {
            ValueWriter out = new ValueWriter();
            int partEnd = Math.max(0, in.remaining() - STREAM_PART_BYTES);
            while (in.remaining() > partEnd) {
                out.writeValue(CoreValues.read(in, true));
            }
            parts.add(out.toBuffer());
        }
        return parts.toArray(ByteBuffer[]::new);
    }

    static byte typeOf(BodyType type) {
        return switch (type) {
            case NONE -> PLAIN;
            case OBJECT -> OBJECT;
            case TEXT -> TEXT;
            case BYTES -> BYTES;
            case MAP -> MAP;
            case STREAM -> STREAM;
        };
    }

    /**
     * The gateway has measured the stored body. Core's form of a text is at most twice as large. That of very many small values can
     * be larger still, and is cut off there to protect the heap.
     */
    static ByteBuffer toWire(InboundMessage message, int maxStoredBytes) throws OversizedException {
        ByteBuffer body = message.body();
        long maxBytes = 2L * maxStoredBytes + HEADS_BYTES;
        return switch (message.head().bodyType()) {
            case NONE, BYTES -> body;
            case OBJECT ->
                body.hasRemaining()
                        ? new WireOutput(Integer.BYTES + body.remaining())
                                .writeSized(body)
                                .toBuffer()
                        : body;
            case TEXT -> writeText(message.head().hasNullText() ? null : TextEncoding.decode(body));
            case MAP -> writeMap(new ValueReader(body), maxBytes);
            case STREAM -> writeStream(new ValueReader(body), maxBytes);
        };
    }

    private static ByteBuffer writeText(@Nullable String text) {
        return new WireOutput(text == null ? 1 : 1 + Integer.BYTES + 2 * text.length())
                .writeNullableText(text)
                .toBuffer();
    }

    private static ByteBuffer writeMap(ValueReader in, long maxBytes) throws OversizedException {
        WireOutput out = new WireOutput(0);
        int count = 0;
        for (CoreValues.beginMap(out, 0); in.hasNext(); count++) {
            CoreValues.writeEntry(out, in.nextName(), in.nextValue());
            check(out.size(), maxBytes);
        }
        return out.toBuffer().putInt(1, count);
    }

    private static ByteBuffer writeStream(ValueReader in, long maxBytes) throws OversizedException {
        WireOutput out = new WireOutput(0);
        while (in.hasNext()) {
            CoreValues.write(out, in.nextValue(), true);
            check(out.size(), maxBytes);
        }
        return out.toBuffer();
    }

    private static void check(long bytes, long maxBytes) throws OversizedException {
        if (bytes > maxBytes) {
            throw new OversizedException("in Core's encoding its body has at least " + bytes
                    + " bytes, which is over twice what gateway.max-message-size and the heap allow");
        }
    }
}
