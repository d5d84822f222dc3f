package io.corduroy.artemis.wire;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Writes what {@link CoreInput} reads. */
public final class WireOutput {
    private ByteBuffer out;

    /** It grows beyond the expected size if necessary. */
    public WireOutput(int expectedBytes) {
        out = ByteBuffer.allocate(expectedBytes);
    }

    /** The number of bytes written. */
    public int size() {
        return out.position();
    }

    /** The bytes written, without a copy. */
    public ByteBuffer toBuffer() {
        return out.slice(0, out.position());
    }

    private ByteBuffer room(int bytes) {
        if (bytes > out.remaining()) {
            out = ByteBuffer.allocate(Math.max(Math.addExact(size(), bytes), size() + size() / 2))
                    .put(out.flip());
        }
        return out;
    }

    /** The lowest eight bits. */
    public WireOutput writeByte(int value) {
        room(1).put((byte) value);
        return this;
    }

    /** Also the mark of a value that is not null. */
    public WireOutput writeBoolean(boolean value) {
        return writeByte(value ? 1 : 0);
    }

    /** Writes a packet's header. {@link CoreResponse.Packet#encode} fills in the length. */
    WireOutput beginPacket(int type, long channel) {
        return writeInt(0).writeByte(type).writeLong(channel);
    }

    WireOutput writeShort(int value) {
        room(Short.BYTES).putShort((short) value);
        return this;
    }

    WireOutput writeInt(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    WireOutput writeLong(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    WireOutput write(ByteBuffer bytes) {
        room(bytes.remaining()).put(bytes.duplicate());
        return this;
    }

    /** The length, then the bytes. */
    public WireOutput writeSized(ByteBuffer bytes) {
        return writeInt(bytes.remaining()).write(bytes);
    }

    WireOutput writeText(String text) {
        int bytes = Math.multiplyExact(2, text.length());
        byte[] target = writeInt(bytes).room(bytes).array();
        int start = out.position();
        for (int i = 0; i < text.length(); i++) {
            CoreInput.CHAR.set(target, start + 2 * i, text.charAt(i));
        }
        out.position(start + bytes);
        return this;
    }

    /** See {@link CoreInput#readText}. */
    public WireOutput writeNullableText(@Nullable String text) {
        return text == null ? writeBoolean(false) : writeBoolean(true).writeText(text);
    }

    WireOutput writeString(String text) {
        writeInt(text.length());
        if (text.length() >= CoreInput.MANY_CHARS) {
            return writeText(text);
        } else if (text.length() < CoreInput.FEW_CHARS) {
            text.chars().forEach(this::writeShort);
            return this;
        }
        int lengthAt = size();
        writeShort(0);
        text.chars().forEach(this::writeUtf);
        out.putShort(lengthAt, (short) (size() - lengthAt - Short.BYTES));
        return this;
    }

    private void writeUtf(int c) {
        if (c >= 0x800) {
            writeByte(0xe0 | (c >> 12)).writeByte(0x80 | ((c >> 6) & 0x3f)).writeByte(0x80 | (c & 0x3f));
        } else if (c >= 0x80 || c == 0) {
            writeByte(0xc0 | (c >> 6)).writeByte(0x80 | (c & 0x3f));
        } else {
            writeByte(c);
        }
    }

    WireOutput writeNullableString(@Nullable String text) {
        return text == null ? writeBoolean(false) : writeBoolean(true).writeString(text);
    }
}
