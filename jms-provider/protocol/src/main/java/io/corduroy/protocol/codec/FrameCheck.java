package io.corduroy.protocol.codec;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.transport.channel.MultiplexedTransport;
import java.util.Optional;

/** Finds frames that would close the link, before they are sent: a client would repeat them on every new link. */
public final class FrameCheck {
    /** The maximum frame size before the client is authenticated. */
    public static final int MAX_HELLO_BYTES = 16 * 1024;

    /** The overhead that a shared socket may add to a frame. */
    public static final int ENVELOPE_BYTES = MultiplexedTransport.ENVELOPE_BYTES;

    private FrameCheck() {}

    /** Why a frame cannot be encoded within a size in bytes; empty if it can. */
    public static Optional<String> problemOf(ClientFrame frame, int maxFrameBytes) {
        ByteCounter counter = new ByteCounter();
        try {
            ProtocolCodec.write(frame, counter);
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return excess("the request", counter.bytes(), maxFrameBytes);
    }

    /** Why a text that an application chose does not fit into a field of a frame; empty if it does. */
    public static Optional<String> problemOfText(String field, String text) {
        return text.length() <= Limits.TEXT_BYTES / 3
                ? Optional.empty()
                : excess(field, TextEncoding.encode(text).length, Limits.TEXT_BYTES);
    }

    private static Optional<String> excess(String what, long bytes, int maxBytes) {
        return bytes <= maxBytes
                ? Optional.empty()
                : Optional.of(what + " has " + bytes + " bytes, at most " + maxBytes + " are allowed");
    }
}
