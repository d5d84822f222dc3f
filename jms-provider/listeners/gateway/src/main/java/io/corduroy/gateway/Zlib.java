package io.corduroy.gateway;

import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Deflates a body, and inflates a client's. Memory grows with the bytes produced, never with a declared length. */
public final class Zlib {
    private static final int FIRST_BYTES = 4096;

    private Zlib() {}

    /** Leaves the argument's position unchanged. */
    public static ByteBuffer deflate(ByteBuffer plain) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(plain.duplicate());
            deflater.finish();
            GrowingBuffer out = new GrowingBuffer();
            byte[] part = new byte[FIRST_BYTES];
            while (!deflater.finished()) {
                out.add(ByteBuffer.wrap(part, 0, deflater.deflate(part)));
            }
            return out.take();
        } finally {
            deflater.end();
        }
    }

    /** Stops after so many plain bytes, and leaves the argument's position unchanged. */
    public static ByteBuffer inflate(ByteBuffer deflated, int limitBytes) throws MalformedFrameException {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(deflated.duplicate());
            byte[] out = new byte[Math.min(limitBytes, Math.max(FIRST_BYTES, deflated.remaining()))];
            int length = 0;
            while (length < limitBytes && !inflater.finished()) {
                if (length == out.length) {
                    out = Arrays.copyOf(out, (int) Math.min(limitBytes, 2L * length));
                }
                int count = inflater.inflate(out, length, out.length - length);
                if (count == 0 && !inflater.finished()) {
                    throw new MalformedFrameException("the compressed body is incomplete");
                }
                length += count;
            }
            return ByteBuffer.wrap(out, 0, length);
        } catch (DataFormatException e) {
            throw new MalformedFrameException("the compressed body is corrupt: " + e.getMessage(), e);
        } finally {
            inflater.end();
        }
    }
}
