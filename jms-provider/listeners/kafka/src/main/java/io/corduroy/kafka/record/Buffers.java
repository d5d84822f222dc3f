package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Copies between buffers without moving the source. */
final class Buffers {

    private Buffers() {}

    /** The buffer, or a larger copy of what has been written to it. */
    static ByteBuffer withRoom(ByteBuffer out, int bytes) {
        return out.remaining() >= bytes
                ? out
                : ByteBuffer.allocate(Math.max(out.position() + bytes, out.capacity() + out.capacity() / 2))
                        .put(out.flip());
    }

    static void append(ByteBuffer out, ByteBuffer source) {
        int length = source.remaining();
        out.put(out.position(), source, source.position(), length).position(out.position() + length);
    }

    static byte[] toArray(ByteBuffer source) {
        byte[] bytes = new byte[source.remaining()];
        source.get(source.position(), bytes);
        return bytes;
    }

    static boolean isUtf8(ByteBuffer text) {
        for (int at = text.position(); at < text.limit(); at++) {
            if (text.get(at) < 0) {
                byte[] bytes = toArray(text);
                return Arrays.equals(bytes, new String(bytes, UTF_8).getBytes(UTF_8));
            }
        }
        return true;
    }
}
