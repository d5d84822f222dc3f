package io.corduroy.protocol.frame;

/**
 * The unit of the wire protocol: {@link ClientFrame} goes from client to server, {@link ServerFrame} back, and
 * {@link Heartbeat} both ways.
 *
 * <p>A payload is the content of a {@link java.nio.ByteBuffer} between position and limit; readers duplicate the buffer
 * before they move it. A payload read from a socket is valid only until the handler returns, and must be copied to be
 * kept.
 */
public sealed interface Frame permits ClientFrame, ServerFrame, Heartbeat {

    /** The oldest protocol version that can express this frame. A frame with fields of a later version overrides it. */
    default int sinceVersion() {
        return FrameType.of(this).sinceVersion();
    }

    /** A frame of the same class without the optional fields that are newer than the protocol version. */
    default Frame forVersion(int version) {
        return this;
    }
}
