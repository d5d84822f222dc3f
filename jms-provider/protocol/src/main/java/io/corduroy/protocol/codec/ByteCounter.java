package io.corduroy.protocol.codec;

import io.corduroy.transport.codec.FrameOutput;
import java.nio.ByteBuffer;

/** Measures a frame: it counts the bytes that are written to it, and discards them. */
public final class ByteCounter implements FrameOutput {
    private long bytes;

    /** How many bytes have been written. */
    public long bytes() {
        return bytes;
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
