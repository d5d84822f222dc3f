package io.corduroy.openwire.wire;

import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Converts between Java's modified UTF-8 and {@link TextEncoding}. They differ only for NUL and for supplementary
 * characters, so most text needs no copy. No method moves a buffer's position.
 */
public final class ModifiedUtf8 {
    /** The longest string of a command, in bytes. */
    public static final int MAX_SHORT_BYTES = 0xffff;

    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = ONES << 7;

    private ModifiedUtf8() {}

    /** Encodes any string. */
    public static ByteBuffer encode(String text) {
        ByteBuffer standard = ByteBuffer.wrap(TextEncoding.encode(text));
        return standard.remaining() == text.length() && text.indexOf(0) < 0 ? standard : encodeCharByChar(text);
    }

    /** Decodes a heap buffer. Standard UTF-8 is accepted too, because some clients write it. */
    public static String decode(ByteBuffer bytes) throws MalformedFrameException {
        return decode(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    }

    static String decode(byte[] bytes, int offset, int length) throws MalformedFrameException {
        String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        // The JDK puts the replacement character for the modified forms, and for malformed bytes.
        return text.indexOf('\uFFFD') < 0 ? text : decodeByteByByte(bytes, offset, offset + length);
    }

    /** The same text in {@link TextEncoding}; the argument itself if it is ASCII. */
    public static ByteBuffer toStandard(ByteBuffer modified) throws MalformedFrameException {
        return isAsciiWithoutNul(modified) ? modified : ByteBuffer.wrap(TextEncoding.encode(decode(modified)));
    }

    /** The reverse of {@link #toStandard}. */
    public static ByteBuffer fromStandard(ByteBuffer standard) {
        return isAsciiWithoutNul(standard) ? standard : encodeCharByChar(TextEncoding.decode(standard));
    }

    private static boolean isAsciiWithoutNul(ByteBuffer bytes) {
        int at = bytes.position();
        for (; at <= bytes.limit() - Long.BYTES; at += Long.BYTES) {
            long word = bytes.getLong(at);
            if (((word | (word - ONES)) & HIGH_BITS) != 0) {
                return false;
            }
        }
        while (at < bytes.limit() && bytes.get(at) > 0) {
            at++;
        }
        return at == bytes.limit();
    }

    private static ByteBuffer encodeCharByChar(String text) {
        int length = 0;
        for (int i = 0; i < text.length(); i++) {
            length += sizeOf(text.charAt(i));
        }
        ByteBuffer out = ByteBuffer.allocate(length);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (sizeOf(c)) {
                case 1 -> out.put((byte) c);
                case 2 -> out.put((byte) (0xc0 | (c >> 6))).put(continuation(c));
                default ->
                    out.put((byte) (0xe0 | (c >> 12))).put(continuation(c >> 6)).put(continuation(c));
            }
        }
        return out.flip();
    }

    private static int sizeOf(char c) {
        return c >= 0x800 ? 3 : c >= 0x80 || c == 0 ? 2 : 1;
    }

    private static byte continuation(int bits) {
        return (byte) (0x80 | (bits & 0x3f));
    }

    private static String decodeByteByByte(byte[] bytes, int from, int end) throws MalformedFrameException {
        StringBuilder text = new StringBuilder(end - from);
        int at = from;
        while (at < end) {
            int first = bytes[at] & 0xff;
            int size = first < 0x80 ? 1 : first < 0xc0 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
            boolean valid = size > 0 && size <= end - at;
            int codePoint = size == 1 ? first : first & (0x7f >> size);
            for (int i = 1; valid && i < size; i++) {
                valid = (bytes[at + i] & 0xc0) == 0x80;
                codePoint = (codePoint << 6) | (bytes[at + i] & 0x3f);
            }
            if (!valid || codePoint > Character.MAX_CODE_POINT) {
                throw new MalformedFrameException("a text is not modified UTF-8 at its byte " + (at - from));
            }
            text.appendCodePoint(codePoint);
            at += size;
        }
        return text.toString();
    }
}
