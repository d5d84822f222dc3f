package io.corduroy.openwire.message;

import io.corduroy.gateway.Zlib;
import io.corduroy.openwire.wire.WireInput;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;

/** Inflates the compressed body of each kind of message. */
final class Inflation {
    private Inflation() {}

    /** Returns more than {@code maxBytes} bytes, but only one more, if the body is too large. */
    static ByteBuffer inflate(WireMessage.Kind kind, ByteBuffer content, int maxBytes) throws MalformedFrameException {
        if (kind != WireMessage.Kind.BYTES) {
            return Zlib.inflate(content, maxBytes + 1);
        }
        // Only this type starts with its length. Classic deflates its whole buffer, so the stream may go on after that.
        WireInput in = new WireInput(content);
        int declared = in.readInt();
        int wanted = Math.min(declared, maxBytes + 1);
        ByteBuffer body = Zlib.inflate(in.slice(in.remaining()), Math.max(0, wanted));
        if (body.remaining() != wanted) {
            throw new MalformedFrameException(
                    "the compressed body has " + body.remaining() + " bytes instead of " + declared);
        }
        return body;
    }
}
