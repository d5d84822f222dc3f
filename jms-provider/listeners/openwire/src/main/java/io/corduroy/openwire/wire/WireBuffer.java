package io.corduroy.openwire.wire;

import io.corduroy.transport.codec.FrameOutput;
import java.nio.ByteBuffer;

/** A growing heap buffer, for the parts of a frame that are encoded ahead of it. */
public final class WireBuffer implements FrameOutput {
    private ByteBuffer bytes;

    public WireBuffer(int expectedBytes) {
        bytes = ByteBuffer.allocate(expectedBytes);
    }

    @Override
    public void writeByte(int value) {
        room(1).put((byte) value);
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

    /** A view of what has been written. */
    public ByteBuffer toBuffer() {
        return bytes.slice(0, bytes.position());
    }

    private ByteBuffer room(int more) {
        if (more > bytes.remaining()) {
            int capacity = Math.max(Math.addExact(bytes.position(), more), 2 * bytes.capacity());
            bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
        }
        return bytes;
    }
}
