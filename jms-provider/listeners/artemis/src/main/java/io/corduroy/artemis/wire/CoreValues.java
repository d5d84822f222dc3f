package io.corduroy.artemis.wire;

import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Typed values, as in properties and in the bodies of map and stream messages.
 *
 * <pre>
 *   map     0 | 1 count:i32 { name:text value }
 *   value   type:i8 data
 * </pre>
 *
 * A string is a text in a map, and a nullable string in a stream.
 */
public final class CoreValues {
    private static final byte NULL = 0;
    private static final byte BOOLEAN = 2;
    private static final byte BYTE = 3;
    private static final byte BYTES = 4;
    private static final byte SHORT = 5;
    private static final byte INT = 6;
    private static final byte LONG = 7;
    private static final byte FLOAT = 8;
    private static final byte DOUBLE = 9;
    private static final byte STRING = 10;
    private static final byte CHAR = 11;

    private CoreValues() {}

    /** Reads a map of at most so many entries. */
    public static Map<String, @Nullable Object> readMap(CoreInput in, int maxEntries) throws MalformedFrameException {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        int count = in.readBoolean() ? in.readInt() : 0;
        if (count < 0 || count > maxEntries) {
            throw new MalformedFrameException("a map has " + count + " entries, and the limit is " + maxEntries);
        }
        for (int i = 0; i < count; i++) {
            entries.put(in.readText(), read(in, false));
        }
        return entries;
    }

    /** Reads one value of a map or a stream. */
    public static @Nullable Object read(CoreInput in, boolean ofStream) throws MalformedFrameException {
        byte type = in.readByte();
        return switch (type) {
            case NULL -> null;
            case BOOLEAN -> in.readBoolean();
            case BYTE -> in.readByte();
            case BYTES -> in.readArray();
            case SHORT -> in.readShort();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> Float.intBitsToFloat(in.readInt());
            case DOUBLE -> Double.longBitsToDouble(in.readLong());
            case STRING -> ofStream ? in.readNullableString() : in.readText();
            case CHAR -> (char) in.readShort();
            default -> throw new MalformedFrameException("a value has the unknown type " + type);
        };
    }

    /** Writes a map. */
    public static void writeMap(WireOutput out, Map<String, @Nullable Object> entries) {
        beginMap(out, entries.size());
        entries.forEach((name, value) -> writeEntry(out, name, value));
    }

    /** Writes what comes before a map's entries. */
    public static void beginMap(WireOutput out, int count) {
        out.writeBoolean(true).writeInt(count);
    }

    /** Writes one entry of a map. */
    public static void writeEntry(WireOutput out, String name, @Nullable Object value) {
        write(out.writeText(name), value, false);
    }

    /** Writes a boxed primitive, a string, a byte array or null. */
    public static void write(WireOutput out, @Nullable Object value, boolean ofStream) {
        if (ofStream && (value == null || value instanceof String)) {
            out.writeByte(STRING).writeNullableString((String) value);
        } else if (value == null) {
            out.writeByte(NULL);
        } else if (value instanceof String text) {
            out.writeByte(STRING).writeText(text);
        } else if (value instanceof Boolean flag) {
            out.writeByte(BOOLEAN).writeBoolean(flag);
        } else if (value instanceof Byte number) {
            out.writeByte(BYTE).writeByte(number);
        } else if (value instanceof Short number) {
            out.writeByte(SHORT).writeShort(number);
        } else if (value instanceof Integer number) {
            out.writeByte(INT).writeInt(number);
        } else if (value instanceof Long number) {
            out.writeByte(LONG).writeLong(number);
        } else if (value instanceof Float number) {
            out.writeByte(FLOAT).writeInt(Float.floatToRawIntBits(number));
        } else if (value instanceof Double number) {
            out.writeByte(DOUBLE).writeLong(Double.doubleToRawLongBits(number));
        } else if (value instanceof Character character) {
            out.writeByte(CHAR).writeShort(character);
        } else {
            out.writeByte(BYTES).writeSized(ByteBuffer.wrap((byte[]) value));
        }
    }
}
