package io.corduroy.openwire.wire;

import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The typed values of properties, map bodies and stream bodies: null, boxed primitives, String, byte[] and {@link Nested}.
 * A value is a type byte and its data. A map is a 32-bit count, then a name and a value for each entry.
 */
public final class Primitives {
    /** How deep maps and lists may be nested in a value. */
    public static final int MAX_DEPTH = 32;

    private static final int NULL = 0;
    private static final int BOOLEAN = 1;
    private static final int BYTE = 2;
    private static final int CHAR = 3;
    private static final int SHORT = 4;
    private static final int INT = 5;
    private static final int LONG = 6;
    private static final int DOUBLE = 7;
    private static final int FLOAT = 8;
    private static final int STRING = 9;
    private static final int BYTES = 10;
    private static final int MAP = 11;
    private static final int LIST = 12;
    private static final int BIG_STRING = 13;

    /** A map or list whose structure has been checked. It stays encoded, so its elements cost no objects. */
    public record Nested(boolean isMap, ByteBuffer encoded) {
        /** A copy with the type byte, which {@link Primitives#read} reads back. */
        public byte[] toBytes() {
            return ByteBuffer.allocate(1 + encoded.remaining())
                    .put((byte) (isMap ? MAP : LIST))
                    .put(encoded.duplicate())
                    .array();
        }
    }

    private Primitives() {}

    /** Reads a map that fills a buffer. Of two entries with one name, the later counts. */
    public static Map<String, @Nullable Object> readMap(ByteBuffer bytes, int maxEntries)
            throws MalformedFrameException {
        WireInput in = new WireInput(bytes);
        int count = in.readInt();
        if (count < -1 || count > maxEntries) {
            throw new MalformedFrameException(
                    "a map has " + count + " entries; at most " + maxEntries + " are allowed");
        }
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            values.put(in.readText(), read(in));
        }
        in.expectEnd();
        return values;
    }

    /** Reads one value. */
    public static @Nullable Object read(WireInput in) throws MalformedFrameException {
        int type = in.readByte();
        return switch (type) {
            case NULL -> null;
            case BOOLEAN -> in.readBoolean();
            case BYTE -> in.readByte();
            case CHAR -> (char) in.readUnsignedShort();
            case SHORT -> (short) in.readUnsignedShort();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case DOUBLE -> Double.longBitsToDouble(in.readLong());
            case FLOAT -> Float.intBitsToFloat(in.readInt());
            case STRING -> in.readText();
            case BIG_STRING -> in.readText(in.readInt());
            case BYTES -> in.copy(in.readInt());
            default -> {
                int from = in.position();
                skip(in, type, 1);
                yield new Nested(type == MAP, in.since(from));
            }
        };
    }

    private static void skip(WireInput in, int type, int depth) throws MalformedFrameException {
        switch (type) {
            case NULL -> {}
            case BOOLEAN, BYTE -> in.skip(1);
            case CHAR, SHORT -> in.skip(Short.BYTES);
            case INT, FLOAT -> in.skip(Integer.BYTES);
            case LONG, DOUBLE -> in.skip(Long.BYTES);
            case STRING -> in.skip(in.readUnsignedShort());
            case BIG_STRING, BYTES -> in.skip(in.readInt());
            case MAP, LIST -> {
                if (depth > MAX_DEPTH) {
                    throw new MalformedFrameException("maps and lists are nested more than " + MAX_DEPTH + " deep");
                }
                int count = in.readInt();
                if (count < (type == MAP ? -1 : 0)) {
                    throw new MalformedFrameException("a map or list has " + count + " entries");
                }
                for (int i = 0; i < count; i++) {
                    in.skip(type == MAP ? in.readUnsignedShort() : 0);
                    skip(in, in.readByte(), depth + 1);
                }
            }
            default -> throw new MalformedFrameException("value type " + type + " is not known");
        }
    }

    /**
     * Encodes a map.
     *
     * @param standardUtf8 as for {@link #write}
     * @throws IllegalArgumentException if a name is too long
     */
    public static ByteBuffer encodeMap(Map<String, ? extends @Nullable Object> values, boolean standardUtf8) {
        WireBuffer out = new WireBuffer(Integer.BYTES + 32 * values.size());
        out.writeInt(values.size());
        values.forEach((name, value) -> {
            writeText(name, out);
            write(value, standardUtf8, out);
        });
        return out.toBuffer();
    }

    /**
     * Writes one value.
     *
     * @param standardUtf8 whether a string is written as standard instead of modified UTF-8
     */
    public static void write(@Nullable Object value, boolean standardUtf8, FrameOutput out) {
        if (value == null) {
            out.writeByte(NULL);
        } else if (value instanceof String text) {
            ByteBuffer bytes = standardUtf8 ? ByteBuffer.wrap(TextEncoding.encode(text)) : ModifiedUtf8.encode(text);
            if (bytes.remaining() <= Short.MAX_VALUE) {
                typed(STRING, out).writeShort(bytes.remaining());
            } else {
                typed(BIG_STRING, out).writeInt(bytes.remaining());
            }
            out.writePayload(bytes);
        } else if (value instanceof Integer number) {
            typed(INT, out).writeInt(number);
        } else if (value instanceof Long number) {
            typed(LONG, out).writeLong(number);
        } else if (value instanceof Boolean truth) {
            typed(BOOLEAN, out).writeByte(truth ? 1 : 0);
        } else if (value instanceof Double number) {
            typed(DOUBLE, out).writeLong(Double.doubleToRawLongBits(number));
        } else if (value instanceof Float number) {
            typed(FLOAT, out).writeInt(Float.floatToRawIntBits(number));
        } else if (value instanceof Short number) {
            typed(SHORT, out).writeShort(number);
        } else if (value instanceof Byte number) {
            typed(BYTE, out).writeByte(number);
        } else if (value instanceof Character character) {
            typed(CHAR, out).writeShort(character);
        } else if (value instanceof byte[] array) {
            typed(BYTES, out).writeInt(array.length);
            out.writeBytes(array);
        } else {
            Nested nested = (Nested) value;
            typed(nested.isMap() ? MAP : LIST, out).writePayload(nested.encoded());
        }
    }

    /**
     * Writes a text with a 16-bit length.
     *
     * @throws IllegalArgumentException if it is too long
     */
    public static void writeText(String text, FrameOutput out) {
        byte[] bytes = ModifiedUtf8.encode(text).array();
        if (bytes.length > ModifiedUtf8.MAX_SHORT_BYTES) {
            throw new IllegalArgumentException(
                    "a name has " + bytes.length + " bytes; OpenWire allows " + ModifiedUtf8.MAX_SHORT_BYTES);
        }
        out.writeShort(bytes.length);
        out.writeBytes(bytes);
    }

    private static FrameOutput typed(int type, FrameOutput out) {
        out.writeByte(type);
        return out;
    }
}
