package io.corduroy.openwire.wire;

import io.corduroy.transport.codec.FrameOutput;
import java.nio.ByteBuffer;

/** Measures a dispatch as the client does, without its length prefix. */
public final class FrameSize implements FrameOutput {

    /** More than the few texts of a dispatch can have, at 64 KiB each. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private long bytes;

    private FrameSize() {}

    /** The size, or 0 if it is far below the limit. */
    public static long of(Command.MessageDispatch dispatch, long limit) {
        if (dispatch.message() != null && dispatch.message().payloadBytes() < limit - MAX_HEADER_BYTES) {
            return 0;
        }
        FrameSize size = new FrameSize();
        new CommandWriter(size).write(dispatch);
        return size.bytes;
    }

    @Override
    public void writeByte(int value) {
        bytes += Byte.BYTES;
    }

    @Override
    public void writeShort(int value) {
        bytes += Short.BYTES;
    }

    @Override
    public void writeInt(int value) {
        bytes += Integer.BYTES;
    }

    @Override
    public void writeLong(long value) {
        bytes += Long.BYTES;
    }

    @Override
    public void writeBytes(byte[] source, int offset, int length) {
        bytes += length;
    }

    @Override
    public void writePayload(ByteBuffer payload) {
        bytes += payload.remaining();
    }
}
