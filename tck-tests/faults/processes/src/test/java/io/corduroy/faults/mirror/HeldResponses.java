package io.corduroy.faults.mirror;

import io.corduroy.harness.Await;
import io.corduroy.harness.TcpProxy;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Holds a source's responses to its mirror in a proxy, from a certain request on. */
final class HeldResponses {
    private static final ProtocolCodec CODEC = ProtocolCodec.ofServer(Integer.MAX_VALUE);

    private volatile @Nullable Class<? extends MirrorRequest> trigger;
    private volatile boolean holding;
    private volatile boolean hasHeld;

    HeldResponses(TcpProxy link) {
        link.toServer().filterFrames((connection, frame) -> inspect(frame));
        link.toClient().filterFrames((connection, frame) -> inspect(frame));
    }

    /** Passes the next such request on, and from then holds all responses until {@link #release}. */
    void holdFrom(Class<? extends MirrorRequest> request) {
        hasHeld = false;
        trigger = request;
    }

    /** Whether the source has responded since the hold began. */
    boolean holdsOne() {
        return hasHeld;
    }

    void release() {
        trigger = null;
        holding = false;
    }

    private boolean inspect(ByteBuffer frame) {
        Class<? extends MirrorRequest> awaited = trigger;
        if (awaited != null && frame.get(0) == FrameType.MIRROR_CALL.number() && awaited.isInstance(request(frame))) {
            holding = true;
        } else if (holding && frame.get(0) == FrameType.MIRROR_REPLY.number()) {
            hasHeld = true;
            Await.until("the responses are released", () -> !holding);
        }
        return true;
    }

    private static MirrorRequest request(ByteBuffer frame) {
        try {
            return MirrorRequest.decode(((ClientFrame.MirrorCall) CODEC.decode(frame)).request());
        } catch (MalformedFrameException e) {
            throw new IllegalStateException("the mirror has sent a malformed frame", e);
        }
    }
}
