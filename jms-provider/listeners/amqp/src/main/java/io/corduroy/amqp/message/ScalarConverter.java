package io.corduroy.amqp.message;

import io.corduroy.gateway.GrowingBuffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Decimal128;
import org.apache.qpid.protonj2.types.Decimal32;
import org.apache.qpid.protonj2.types.Decimal64;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnsignedByte;
import org.apache.qpid.protonj2.types.UnsignedInteger;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.UnsignedShort;
import org.jspecify.annotations.Nullable;

/** Converts the values of properties, maps and lists between AMQP and JMS. */
final class ScalarConverter {
    private ScalarConverter() {}

    /** The nearest JMS value. An unsigned number is widened only if it has to be, as on Artemis. */
    static @Nullable Object toJms(ByteBuffer scalar) {
        Object value = ValueScanner.decode(scalar);
        if (value instanceof UnsignedByte number) {
            return number.byteValue() >= 0 ? (Object) number.byteValue() : (Object) number.shortValue();
        } else if (value instanceof UnsignedShort number) {
            return number.shortValue() >= 0 ? (Object) number.shortValue() : (Object) number.intValue();
        } else if (value instanceof UnsignedInteger number) {
            return number.intValue() >= 0 ? (Object) number.intValue() : (Object) number.longValue();
        } else if (value instanceof UnsignedLong number) {
            return number.longValue() >= 0 ? (Object) number.longValue() : number.toString();
        } else if (value instanceof Symbol || value instanceof UUID) {
            return value.toString();
        } else if (value instanceof Binary) {
            return bytesOf(ValueScanner.payloadOf(scalar));
        }
        return value instanceof Decimal32 || value instanceof Decimal64 || value instanceof Decimal128
                ? bytesOf(scalar)
                : value;
    }

    static byte[] bytesOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    /** Unlike the library's encoder, this accepts half a surrogate pair. */
    static void write(@Nullable Object value, GrowingBuffer out) {
        write(codeOf(value), value, out);
    }

    /** Encodes a JMS value in the form that its sender chose, which the library's encoder cannot be told. */
    static void write(int code, @Nullable Object value, GrowingBuffer out) {
        out.add(code, 1);
        int width = ValueScanner.widthOf(code);
        if (ValueScanner.isSized(code)) {
            byte[] bytes = value instanceof byte[] given
                    ? given
                    : String.valueOf(value).getBytes(StandardCharsets.UTF_8);
            out.add(bytes.length, width);
            out.add(ByteBuffer.wrap(bytes));
        } else if (width > Long.BYTES && value instanceof String text) {
            UUID id = UUID.fromString(text);
            out.add(id.getMostSignificantBits(), Long.BYTES);
            out.add(id.getLeastSignificantBits(), Long.BYTES);
        } else {
            out.add(bitsOf(value), width);
        }
    }

    private static long bitsOf(@Nullable Object value) {
        if (value instanceof Float number) {
            return Float.floatToRawIntBits(number);
        } else if (value instanceof Double number) {
            return Double.doubleToRawLongBits(number);
        } else if (value instanceof Number number) {
            return number.longValue();
        } else if (value instanceof Character c) {
            return c;
        }
        return value instanceof Boolean flag && flag ? 1 : 0;
    }

    /** The format code for a value that came from JMS. */
    private static int codeOf(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length() <= 0xff / 3 ? 0xa1 : ValueScanner.STRING;
        } else if (value instanceof byte[] bytes) {
            return bytes.length <= 0xff ? 0xa0 : ValueScanner.BINARY;
        }
        return value == null ? ValueScanner.NULL : ValueScanner.codeOf(ValueScanner.encode(value));
    }
}
