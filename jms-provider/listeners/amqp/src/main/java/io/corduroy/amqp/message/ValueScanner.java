package io.corduroy.amqp.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.impl.ProtonByteArrayBuffer;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.codec.Encoder;
import org.jspecify.annotations.Nullable;

/**
 * Finds the boundaries of encoded values (1.2), so that nested content passes through undecoded. protonj2 decodes the rest.
 * Buffers are on the heap. Malformed input causes an {@link IllegalArgumentException}.
 */
public final class ValueScanner {
    static final int NULL = 0x40;
    static final int LIST = 0xd0;
    static final int MAP = 0xd1;
    static final int BINARY = 0xb0;
    static final int STRING = 0xb1;

    private static final int EMPTY_LIST = 0x45;
    private static final int MAX_DESCRIPTORS = 32;

    /** Of a value with nested ones, which take far more memory when decoded. */
    private static final int MAX_DECODED_BYTES = 64 << 10;

    private static final Decoder DECODER = CodecFactory.getDecoder();
    private static final Encoder ENCODER = CodecFactory.getEncoder();

    private ValueScanner() {}

    static int codeOf(ByteBuffer value) {
        return value.get(value.position()) & 0xff;
    }

    /** The code, with the short forms of sized types as their long ones. */
    static int typeOf(ByteBuffer value) {
        int code = codeOf(value);
        return code == EMPTY_LIST ? LIST : isSized(code) ? code | 0x10 : code;
    }

    static boolean isSized(int code) {
        return code >= 0xa0;
    }

    /** The bytes of a fixed-width value, or of a sized value's size. */
    static int widthOf(int code) {
        return switch (code >> 4) {
            case 0x4 -> 0;
            case 0x5, 0xa, 0xc, 0xe -> 1;
            case 0x6 -> 2;
            case 0x7, 0xb, 0xd, 0xf -> 4;
            case 0x8 -> 8;
            case 0x9 -> 16;
            default -> throw new IllegalArgumentException("0x" + Integer.toHexString(code) + " is not a format code");
        };
    }

    static boolean isScalar(ByteBuffer value) {
        return codeOf(value) != 0 && typeOf(value) < LIST;
    }

    /** Moves past one value, and returns its bytes. */
    static ByteBuffer next(ByteBuffer in) {
        int start = in.position();
        int descriptors = 0;
        for (int values = 0; values <= descriptors; ) {
            int code = (int) unsigned(in, 1);
            if (code != 0) {
                skip(in, code);
                values++;
            } else {
                require(++descriptors <= MAX_DESCRIPTORS, "descriptors are nested too deeply");
            }
        }
        return in.slice(start, in.position() - start);
    }

    /** Moves past what follows a format code. */
    static void skip(ByteBuffer in, int code) {
        long length = isSized(code) ? unsigned(in, widthOf(code)) : widthOf(code);
        require(length <= in.remaining(), "a value is longer than what contains it");
        in.position(in.position() + (int) length);
    }

    static long unsigned(ByteBuffer in, int width) {
        require(width <= in.remaining(), "a value ends too early");
        return width == 0 ? 0 : width == 1 ? in.get() & 0xff : Integer.toUnsignedLong(in.getInt());
    }

    /** What follows the code and size of a sized value. */
    static ByteBuffer payloadOf(ByteBuffer value) {
        return value.duplicate()
                .position(value.position() + 1 + widthOf(codeOf(value)))
                .slice();
    }

    /** The elements of a list, or the keys and values of a map; empty if there are too many. Null has none. */
    static Optional<List<ByteBuffer>> elementsOf(ByteBuffer compound, int most) {
        ByteBuffer in = payloadOf(compound);
        long count = unsigned(in, widthOf(codeOf(compound)));
        require(
                count <= in.remaining() && (typeOf(compound) != MAP || count % 2 == 0),
                "a list or map has a wrong count");
        if (count > most) {
            return Optional.empty();
        }
        List<ByteBuffer> elements = new ArrayList<>();
        while (elements.size() < count) {
            elements.add(next(in));
        }
        require(!in.hasRemaining(), "a list or map is longer than its elements");
        return Optional.of(elements);
    }

    static @Nullable Object decode(ByteBuffer value) {
        require(
                isScalar(value) || value.remaining() <= MAX_DECODED_BYTES,
                "the header and the properties section may each have 64 KiB");
        return decode(DECODER, value.duplicate());
    }

    /** Decodes one value, and moves past it. */
    public static @Nullable Object decode(Decoder decoder, ByteBuffer in) {
        ByteBuffer value = next(in);
        ValueCount.check(value);
        try {
            ProtonBuffer bytes = new ProtonByteArrayBuffer(
                            value.array(), value.arrayOffset(), value.remaining(), value.array().length)
                    .setWriteOffset(value.remaining());
            return decoder.readObject(bytes, decoder.newDecoderState());
        } catch (RuntimeException | StackOverflowError e) { // the library has several types for bad input
            throw new IllegalArgumentException("a value cannot be decoded: " + e.getMessage(), e);
        }
    }

    static ByteBuffer encode(Object value) {
        return encode(ENCODER, value, 0);
    }

    /** Encodes a value after so many free bytes. */
    public static ByteBuffer encode(Encoder encoder, Object value, int freeBytes) {
        ProtonByteArrayBuffer out = new ProtonByteArrayBuffer();
        out.setWriteOffset(freeBytes);
        encoder.writeObject(out, encoder.newEncoderState(), value);
        return ByteBuffer.wrap(out.getReadableArray(), out.getReadableArrayOffset(), out.getReadableBytes())
                .slice();
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
