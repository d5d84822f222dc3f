package io.corduroy.server.admin;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.FrameCodec;
import io.corduroy.transport.FrameOutput;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Collects an encoded frame in memory. */
final class FrameBuffer implements FrameOutput {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    static ByteBuffer encode(FrameCodec<Frame> codec, Frame frame) {
        FrameBuffer out = new FrameBuffer();
        codec.encode(frame, out);
        return out.take();
    }

    /** Returns what was written and starts again. */
    ByteBuffer take() {
        ByteBuffer all = ByteBuffer.wrap(bytes.toByteArray());
        bytes.reset();
        return all;
    }

    @Override
    public void writeByte(int value) {
        bytes.write(value);
    }

    @Override
    public void writeShort(int value) {
        writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) value).array());
    }

    @Override
    public void writeInt(int value) {
        writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }

    @Override
    public void writeLong(long value) {
        writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    @Override
    public void writeBytes(byte[] source, int offset, int length) {
        bytes.write(source, offset, length);
    }

    @Override
    public void writePayload(ByteBuffer payload) {
        byte[] copy = new byte[payload.remaining()];
        payload.duplicate().get(copy);
        writeBytes(copy);
    }
}
