package io.corduroy.openwire.message;

import io.corduroy.openwire.wire.WireInput;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.transport.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Inflates a compressed body. Memory grows with the bytes produced, never with a declared length. */
final class Inflation {
    private static final int FIRST_BYTES = 4096;

    private Inflation() {}

    /** Returns more than {@code maxBytes} bytes, but only one more, if the body is too large. */
    static ByteBuffer inflate(WireMessage.Kind kind, ByteBuffer content, int maxBytes) throws MalformedFrameException {
        if (kind != WireMessage.Kind.BYTES) {
            return inflateUpTo(content, maxBytes + 1);
        }
        // Only this type starts with its length. Classic deflates its whole buffer, so the stream may go on after that.
        WireInput in = new WireInput(content);
        int declared = in.readInt();
        int wanted = Math.min(declared, maxBytes + 1);
        ByteBuffer body = inflateUpTo(in.slice(in.remaining()), Math.max(0, wanted));
        if (body.remaining() != wanted) {
            throw new MalformedFrameException(
                    "the compressed body has " + body.remaining() + " bytes instead of " + declared);
        }
        return body;
    }

    private static ByteBuffer inflateUpTo(ByteBuffer deflated, int limitBytes) throws MalformedFrameException {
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
