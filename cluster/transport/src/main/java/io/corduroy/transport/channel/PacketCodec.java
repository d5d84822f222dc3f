package io.corduroy.transport.channel;

import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameInput;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Encodes the packets of a multiplexed socket. Numbers are varints.
 *
 * <pre>
 *  frame of channel 0    the frame, whose first byte must not be one of those below
 *  frame of another      128, channel, the frame
 *  Open                  129, channel; for channel 0, asks the server to keep the socket while it has no channel
 *  Close                 130, channel
 *  Mark                  131, channel, position
 *  Twin                  132, channel, number, the frame
 *  Bypass                133, channel, key of 16 bytes; zeros in the request
 * </pre>
 */
record PacketCodec<F>(FrameCodec<F> frames) implements FrameCodec<Packet<F>> {
    private static final int FRAME = 128;
    private static final int OPEN = 129;
    private static final int CLOSE = 130;
    private static final int MARK = 131;
    private static final int TWIN = 132;
    private static final int BYPASS = 133;

    private static final int SIGNAL_BYTES = 16;

    @Override
    public int maxFrameBytes() {
        return frames.maxFrameBytes();
    }

    @Override
    public int maxSentFrameBytes() {
        return frames.maxSentFrameBytes() + MultiplexedTransport.ENVELOPE_BYTES;
    }

    @Override
    public void encode(Packet<F> packet, FrameOutput out) {
        if (packet instanceof Packet.Outgoing<F> outgoing) {
            if (outgoing.channel() != Packet.FIRST_CHANNEL) {
                writeHead(FRAME, packet, out);
            }
            frames.encode(outgoing.frame(), out);
        } else if (packet instanceof Packet.Mark<F> mark) {
            writeHead(MARK, packet, out);
            out.writeVarint(mark.position());
        } else if (packet instanceof Packet.Twin<F> twin) {
            writeHead(TWIN, packet, out);
            out.writeVarint(twin.number());
            encode(twin.frame(), out);
        } else if (packet instanceof Packet.Bypass<F> bypass) {
            writeHead(BYPASS, packet, out);
            out.writeLong(bypass.key().getMostSignificantBits());
            out.writeLong(bypass.key().getLeastSignificantBits());
        } else if (packet instanceof Packet.Open<F>) {
            writeHead(OPEN, packet, out);
        } else if (packet instanceof Packet.Close<F>) {
            writeHead(CLOSE, packet, out);
        } else {
            throw new IllegalArgumentException("a received frame cannot be sent");
        }
    }

    private static void writeHead(int type, Packet<?> packet, FrameOutput out) {
        out.writeByte(type);
        out.writeVarint(packet.channel());
    }

    @Override
    public Packet<F> decode(ByteBuffer bytes) throws MalformedFrameException {
        int type = bytes.get(bytes.position()) & 0xff;
        if (type < FRAME || type > BYPASS) {
            return new Packet.Incoming<>(Packet.FIRST_CHANNEL, bytes);
        }
        bytes.position(bytes.position() + 1);
        int channel = FrameInput.readVarint(bytes, Integer.MAX_VALUE);
        if (type == FRAME) {
            return new Packet.Incoming<>(channel, bytes);
        }
        if (type == TWIN) {
            long number = FrameInput.readVarint(bytes);
            return new Packet.Twin<>(channel, number, new Packet.Incoming<>(Packet.FIRST_CHANNEL, bytes));
        }
        Packet<F> signal = switch (type) {
            case OPEN -> new Packet.Open<>(channel);
            case CLOSE -> new Packet.Close<>(channel);
            case BYPASS -> new Packet.Bypass<>(channel, readKey(bytes));
            default -> new Packet.Mark<>(channel, FrameInput.readVarint(bytes));
        };
        if (bytes.hasRemaining()) {
            throw new MalformedFrameException("frame type " + type + ": " + bytes.remaining() + " bytes are left over");
        }
        return signal;
    }

    private static UUID readKey(ByteBuffer bytes) throws MalformedFrameException {
        ByteBuffer key = FrameInput.readSlice(bytes, 2 * Long.BYTES);
        return new UUID(key.getLong(), key.getLong());
    }

    @Override
    public int sizeOf(Packet<F> packet) {
        if (packet instanceof Packet.Twin<F> twin) {
            return SIGNAL_BYTES + sizeOf(twin.frame());
        }
        return packet instanceof Packet.Outgoing<F> outgoing ? frames.sizeOf(outgoing.frame()) : SIGNAL_BYTES;
    }
}
