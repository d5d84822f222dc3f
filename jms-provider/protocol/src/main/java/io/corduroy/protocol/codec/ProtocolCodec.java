package io.corduroy.protocol.codec;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.FrameCodec;
import io.corduroy.transport.FrameOutput;
import io.corduroy.transport.MalformedFrameException;
import java.nio.ByteBuffer;

/**
 * The frame codec for one end of a link. A frame that only this end may send is malformed when received. Payloads are
 * referenced, not copied, in both directions.
 *
 * <p>Immutable and thread-safe. The package documentation gives the layout.
 */
public final class ProtocolCodec implements FrameCodec<Frame> {

    private final FrameType.Sender peer;
    private final int maxFrameBytes;
    private final int maxRanges;

    private ProtocolCodec(FrameType.Sender peer, int maxFrameBytes, int maxRanges) {
        if (maxFrameBytes < 1) {
            throw new IllegalArgumentException("maxFrameBytes is " + maxFrameBytes + ", must be positive");
        }
        this.peer = peer;
        this.maxFrameBytes = maxFrameBytes;
        this.maxRanges = maxRanges;
    }

    /**
     * The codec of a server's end.
     *
     * @param maxFrameBytes the longest frame in either direction
     */
    public static ProtocolCodec ofServer(int maxFrameBytes) {
        return ofServer(maxFrameBytes, Integer.MAX_VALUE);
    }

    /**
     * The codec of a server's end, with a limit for lists of ranges, which grow twelvefold when decoded.
     *
     * @param maxRanges a frame with more is malformed
     */
    public static ProtocolCodec ofServer(int maxFrameBytes, int maxRanges) {
        return new ProtocolCodec(FrameType.Sender.CLIENT, maxFrameBytes, maxRanges);
    }

    /**
     * The codec of a client's end.
     *
     * @param maxFrameBytes the longest frame in either direction
     */
    public static ProtocolCodec ofClient(int maxFrameBytes) {
        return new ProtocolCodec(FrameType.Sender.SERVER, maxFrameBytes, Integer.MAX_VALUE);
    }

    @Override
    public int maxFrameBytes() {
        return maxFrameBytes;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException if the peer would reject a field
     */
    @Override
    public void encode(Frame frame, FrameOutput out) {
        FieldWriter fields = new FieldWriter(out).type(frame);
        if (frame instanceof ClientFrame said) {
            said.dispatch(new ClientFrameWriter(fields));
        } else if (frame instanceof ServerFrame said) {
            said.dispatch(new ServerFrameWriter(fields));
        }
        // Otherwise a Heartbeat, which has no fields.
    }

    @Override
    public Frame decode(ByteBuffer bytes) throws MalformedFrameException {
        FieldReader in = new FieldReader(bytes, maxRanges);
        FrameType type = FrameType.of(in.octet("frame type"));
        try {
            if (!type.isSaidBy(peer)) {
                throw new MalformedFrameException("the frame is not valid in this direction");
            }
            Frame frame = type.read(in);
            if (in.remaining() > 0 && !type.precedesVersion()) {
                throw new MalformedFrameException(in.remaining() + " bytes are left over");
            }
            return frame;
        } catch (MalformedFrameException e) {
            throw new MalformedFrameException("frame " + type + ": " + e.getMessage(), e);
        }
    }

    @Override
    public int sizeOf(Frame frame) {
        return FrameSize.of(frame);
    }

    @Override
    public int wireSizeOf(Frame frame) {
        return FrameSize.onWire(frame);
    }
}
