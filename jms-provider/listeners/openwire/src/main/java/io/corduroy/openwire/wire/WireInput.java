package io.corduroy.openwire.wire;

import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;

/** Reads big-endian fields, and checks each length against the remaining bytes before it allocates. */
public final class WireInput {
    private final ByteBuffer bytes;
    private int at;

    /** Reads from the buffer's position, without moving it. */
    public WireInput(ByteBuffer bytes) {
        this.bytes = bytes;
        at = bytes.position();
    }

    /** The index of the next byte in the buffer. */
    public int position() {
        return at;
    }

    public int remaining() {
        return bytes.limit() - at;
    }

    public boolean readBoolean() throws MalformedFrameException {
        return readByte() != 0;
    }

    public byte readByte() throws MalformedFrameException {
        return bytes.get(skip(1));
    }

    public int readUnsignedShort() throws MalformedFrameException {
        return bytes.getChar(skip(Short.BYTES));
    }

    public int readInt() throws MalformedFrameException {
        return bytes.getInt(skip(Integer.BYTES));
    }

    public long readLong() throws MalformedFrameException {
        return bytes.getLong(skip(Long.BYTES));
    }

    /** The next bytes, shared. */
    public ByteBuffer slice(int length) throws MalformedFrameException {
        return bytes.slice(skip(length), length);
    }

    /** The bytes read since an earlier {@link #position}, shared. */
    ByteBuffer since(int position) {
        return bytes.slice(position, at - position);
    }

    /** The next bytes, copied. */
    public byte[] copy(int length) throws MalformedFrameException {
        int from = skip(length);
        byte[] copy = new byte[length];
        bytes.get(from, copy);
        return copy;
    }

    /** A text with a 16-bit length. */
    public String readText() throws MalformedFrameException {
        return readText(readUnsignedShort());
    }

    String readText(int length) throws MalformedFrameException {
        return bytes.hasArray()
                ? ModifiedUtf8.decode(bytes.array(), bytes.arrayOffset() + skip(length), length)
                : ModifiedUtf8.decode(copy(length), 0, length);
    }

    /** Fails unless every byte has been read. */
    public void expectEnd() throws MalformedFrameException {
        if (remaining() > 0) {
            throw new MalformedFrameException(remaining() + " bytes follow the last field");
        }
    }

    /** Returns the index of the first byte skipped. */
    int skip(int length) throws MalformedFrameException {
        if (length < 0 || length > remaining()) {
            throw new MalformedFrameException(
                    "a field of " + length + " bytes does not fit into the " + remaining() + " left");
        }
        at += length;
        return at - length;
    }
}
