package io.corduroy.simulation.network;

import io.corduroy.transport.codec.FrameOutput;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Gathers the bytes of a frame. */
public final class FrameBytes implements FrameOutput {
    private byte[] bytes = new byte[1024];
    private int count;

    /** What was written since the last time. */
    public byte[] take() {
        int length = count;
        count = 0;
        return Arrays.copyOf(bytes, length);
    }

    private ByteBuffer room(int length) {
        if (count + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, count + length));
        }
        ByteBuffer room = ByteBuffer.wrap(bytes, count, length);
        count += length;
        return room;
    }

    @Override
    public void writeByte(int value) {
        room(Byte.BYTES).put((byte) value);
    }

    @Override
    public void writeShort(int value) {
        room(Short.BYTES).putShort((short) value);
    }

    @Override
    public void writeInt(int value) {
        room(Integer.BYTES).putInt(value);
    }

    @Override
    public void writeLong(long value) {
        room(Long.BYTES).putLong(value);
    }

    @Override
    public void writeBytes(byte[] source, int offset, int length) {
        room(length).put(source, offset, length);
    }

    @Override
    public void writePayload(ByteBuffer payload) {
        room(payload.remaining()).put(payload.duplicate());
    }
}
