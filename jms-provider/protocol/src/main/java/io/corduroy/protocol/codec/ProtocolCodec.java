package io.corduroy.protocol.codec;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The frame codec for one end of a link. A frame that only this end may send is malformed when received. Payloads are
 * referenced, not copied, in both directions.
 *
 * <p>Immutable and thread-safe. The package documentation gives the layout.
 */
public final class ProtocolCodec implements FrameCodec<Frame> {

    private final boolean peerIsClient;
    private final int maxFrameBytes;
    private final int maxRanges;

    private ProtocolCodec(boolean peerIsClient, int maxFrameBytes, int maxRanges) {
        if (maxFrameBytes < 1) {
            throw new IllegalArgumentException("maxFrameBytes is " + maxFrameBytes + ", must be positive");
        }
        this.peerIsClient = peerIsClient;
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
     * The codec of a server's end, with a limit for lists of ranges, which grow sixfold when decoded.
     *
     * @param maxRanges a frame with more is malformed
     */
    public static ProtocolCodec ofServer(int maxFrameBytes, int maxRanges) {
        return new ProtocolCodec(true, maxFrameBytes, maxRanges);
    }

    /**
     * The codec of a client's end.
     *
     * @param maxFrameBytes the longest frame in either direction
     */
    public static ProtocolCodec ofClient(int maxFrameBytes) {
        return new ProtocolCodec(false, maxFrameBytes, Integer.MAX_VALUE);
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
        write(frame, out);
    }

    @Override
    public Frame decode(ByteBuffer bytes) throws MalformedFrameException {
        FieldReader in = new FieldReader(bytes, maxRanges);
        int number = in.octet("frame type");
        FrameType type = FrameType.ofNumber(number);
        if (type == null) {
            throw new MalformedFrameException("frame type " + number + " is not known");
        }
        try {
            if (!type.isSentBy(peerIsClient)) {
                throw new MalformedFrameException("the frame is not valid in this direction");
            }
            Frame frame = read(type, in);
            // Hello and Refused precede version negotiation, so they may have unknown trailing fields.
            if (in.remaining() > 0 && type != FrameType.HELLO && type != FrameType.REFUSED) {
                throw new MalformedFrameException(in.remaining() + " bytes are left over");
            }
            return frame;
        } catch (MalformedFrameException e) {
            if (type == FrameType.HEARTBEAT && isOpenWire(bytes)) {
                throw new MalformedFrameException(
                        "the peer speaks OpenWire, which this port does not; ActiveMQ Classic clients connect to openwire.address",
                        e);
            }
            throw new MalformedFrameException("frame " + type + ": " + e.getMessage(), e);
        }
    }

    /** OpenWire's first frame looks like a Heartbeat that is followed by the bytes "ActiveMQ". */
    private static boolean isOpenWire(ByteBuffer rest) {
        ByteBuffer magic = StandardCharsets.US_ASCII.encode("ActiveMQ");
        return rest.remaining() >= magic.remaining()
                && rest.slice(rest.position(), magic.remaining()).equals(magic);
    }

    static void write(Frame frame, FrameOutput output) {
        FrameType type = FrameType.of(frame);
        FieldWriter out = new FieldWriter(output).octet(type.number());
        switch (type) {
            case HEARTBEAT -> {} // no fields
            case SEND -> HotPathCodec.write((ClientFrame.Send) frame, out);
            case SEND_RUN -> HotPathCodec.write((ClientFrame.SendRun) frame, out);
            case SEND_CONFIRMED -> HotPathCodec.write((ServerFrame.SendConfirmed) frame, out);
            case LOG_REACHED -> HotPathCodec.write((ServerFrame.LogReached) frame, out);
            case DELIVER -> HotPathCodec.write((ServerFrame.Deliver) frame, out);
            case CREDIT -> HotPathCodec.write((ClientFrame.Credit) frame, out);
            case RECEIPT -> HotPathCodec.write((ClientFrame.Receipt) frame, out);
            case ACKNOWLEDGE -> HotPathCodec.write((ClientFrame.Acknowledge) frame, out);
            case DONE -> HotPathCodec.write((ServerFrame.Done) frame, out);
            case HELLO -> IrregularFrameCodec.write((ClientFrame.Hello) frame, out);
            case WELCOME -> IrregularFrameCodec.write((ServerFrame.Welcome) frame, out);
            case ATTACH -> IrregularFrameCodec.write((ClientFrame.Attach) frame, out);
            case APPEND -> IrregularFrameCodec.write((ClientFrame.Append) frame, out);
            case FETCHED -> IrregularFrameCodec.write((ServerFrame.Fetched) frame, out);
            default -> FrameLayouts.of(type).write(frame, out);
        }
    }

    private static Frame read(FrameType type, FieldReader in) throws MalformedFrameException {
        return switch (type) {
            case HEARTBEAT -> Heartbeat.INSTANCE;
            case SEND -> HotPathCodec.readSend(in);
            case SEND_RUN -> HotPathCodec.readSendRun(in);
            case SEND_CONFIRMED -> HotPathCodec.readSendConfirmed(in);
            case LOG_REACHED -> HotPathCodec.readLogReached(in);
            case DELIVER -> HotPathCodec.readDeliver(in);
            case CREDIT -> HotPathCodec.readCredit(in);
            case RECEIPT -> HotPathCodec.readReceipt(in);
            case ACKNOWLEDGE -> HotPathCodec.readAcknowledge(in);
            case DONE -> HotPathCodec.readDone(in);
            case HELLO -> IrregularFrameCodec.readHello(in);
            case WELCOME -> IrregularFrameCodec.readWelcome(in);
            case ATTACH -> IrregularFrameCodec.readAttach(in);
            case APPEND -> IrregularFrameCodec.readAppend(in);
            case FETCHED -> IrregularFrameCodec.readFetched(in);
            default -> FrameLayouts.of(type).read(in);
        };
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
