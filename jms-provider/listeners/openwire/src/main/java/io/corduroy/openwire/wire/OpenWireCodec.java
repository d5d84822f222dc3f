package io.corduroy.openwire.wire;

import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The broker's side of OpenWire: decodes what clients send and encodes what brokers send. Decoded commands own their bytes.
 *
 * @param maxFrameBytes the size of the largest frame that it accepts
 */
public record OpenWireCodec(int maxFrameBytes) implements FrameCodec<Command> {
    private static final int USUAL_COMMAND_BYTES = 64;
    private static final int USUAL_HEADER_BYTES = 384;

    /** Room for a send's producer, destination and transaction. */
    private static final int HEAD_BYTES = 64 << 10;

    /** A dispatch is larger than its send, and other protocols' messages may be larger still. */
    @Override
    public int maxSentFrameBytes() {
        return Integer.MAX_VALUE - Integer.BYTES;
    }

    @Override
    public void encode(Command frame, FrameOutput out) {
        new CommandWriter(out).write(frame);
    }

    @Override
    public Command decode(ByteBuffer frame) throws MalformedFrameException {
        WireInput in = new WireInput(frame);
        int type = in.readByte() & 0xff;
        try {
            Command command =
                    type == TypeNumbers.WIRE_FORMAT_INFO ? WireFormats.read(in) : new CommandReader(in).read(type);
            in.expectEnd();
            return command;
        } catch (MalformedFrameException e) {
            throw new MalformedFrameException("malformed OpenWire frame of type " + type + ": " + e.getMessage(), e);
        }
    }

    @Override
    public int oversizedHeadBytes() {
        return Math.min(maxFrameBytes, HEAD_BYTES);
    }

    @Override
    public Command decodeOversized(ByteBuffer head, int frameBytes) throws MalformedFrameException {
        WireInput in = new WireInput(head);
        int type = in.readByte() & 0xff;
        try {
            return new CommandReader(in).readOversized(type, frameBytes);
        } catch (MalformedFrameException e) {
            throw new MalformedFrameException("malformed OpenWire frame of type " + type + ": " + e.getMessage(), e);
        }
    }

    @Override
    public int sizeOf(Command frame) {
        if (frame instanceof Command.MessageDispatch dispatch) {
            WireMessage message = dispatch.message();
            return USUAL_HEADER_BYTES
                    + (message == null
                            ? 0
                            : message.payloadBytes()
                                    + length(message.correlationId())
                                    + length(message.type())
                                    + length(message.groupId()));
        }
        if (frame instanceof Command.DataArrayResponse response) {
            return USUAL_COMMAND_BYTES * (1 + 2 * response.ids().size());
        }
        if (frame instanceof Command.ConnectionError error) {
            return USUAL_COMMAND_BYTES + length(error.failure().message());
        }
        return USUAL_COMMAND_BYTES
                + (frame instanceof Command.ExceptionResponse response
                        ? length(response.failure().message())
                        : 0);
    }

    private static int length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }
}
