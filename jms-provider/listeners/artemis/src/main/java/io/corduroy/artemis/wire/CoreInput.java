package io.corduroy.artemis.wire;

import io.corduroy.transport.codec.MalformedFrameException;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a packet or a body from a heap buffer. A length is checked before anything is allocated for it. */
public final class CoreInput {
    /** A string with fewer characters is written in UTF-16, big-endian. */
    static final int FEW_CHARS = 9;

    /** A longer string is written like a text. Those in between are in Java's modified UTF-8. */
    static final int MANY_CHARS = 0xfff;

    /** A character of a text in a byte array. A buffer's view costs more than a short text does. */
    static final VarHandle CHAR = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);

    private final ByteBuffer in;

    /** Leaves the argument's position unchanged. */
    public CoreInput(ByteBuffer bytes) {
        in = bytes.slice();
    }

    /** The number of unread bytes. */
    public int remaining() {
        return in.remaining();
    }

    /** The next bytes, without a copy. */
    public ByteBuffer slice(int length) throws MalformedFrameException {
        ByteBuffer part = require(length).slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    /** Bytes after their length, without a copy. */
    public ByteBuffer readSized() throws MalformedFrameException {
        return slice(readInt());
    }

    byte[] readArray() throws MalformedFrameException {
        ByteBuffer bytes = readSized();
        byte[] array = new byte[bytes.remaining()];
        bytes.get(array);
        return array;
    }

    private ByteBuffer require(int length) throws MalformedFrameException {
        if (length < 0 || length > in.remaining()) {
            throw new MalformedFrameException(
                    "a field of " + length + " bytes does not fit into the " + in.remaining() + " that are left");
        }
        return in;
    }

    byte readByte() throws MalformedFrameException {
        return require(1).get();
    }

    /** Also the mark of a value that is not null. */
    public boolean readBoolean() throws MalformedFrameException {
        return readByte() != 0;
    }

    short readShort() throws MalformedFrameException {
        return require(Short.BYTES).getShort();
    }

    int readInt() throws MalformedFrameException {
        return require(Integer.BYTES).getInt();
    }

    long readLong() throws MalformedFrameException {
        return require(Long.BYTES).getLong();
    }

    /** Artemis' {@code SimpleString}: the length in bytes, then UTF-16, little-endian. */
    public String readText() throws MalformedFrameException {
        int length = readInt();
        require(length);
        int start = in.arrayOffset() + in.position();
        if (length % 2 != 0) {
            throw new MalformedFrameException("a text has an odd number of bytes");
        }
        in.position(in.position() + length);
        byte[] bytes = in.array();
        char[] chars = new char[length / 2];
        for (int i = 0; i < chars.length; i++) {
            chars[i] = (char) CHAR.get(bytes, start + 2 * i);
        }
        return new String(chars);
    }

    /** The length in characters, then one of three encodings. */
    String readString() throws MalformedFrameException {
        int chars = readInt();
        if (chars >= MANY_CHARS) {
            return readText();
        } else if (chars < FEW_CHARS) {
            return slice(chars < 0 ? chars : 2 * chars).asCharBuffer().toString();
        }
        int length = Short.toUnsignedInt(readShort());
        ByteBuffer utf = slice(length);
        try {
            return DataInputStream.readUTF(new DataInputStream(
                    new ByteArrayInputStream(utf.array(), utf.arrayOffset() - Short.BYTES, length + Short.BYTES)));
        } catch (IOException e) {
            throw new MalformedFrameException("a string is not modified UTF-8", e);
        }
    }

    @Nullable
    String readNullableString() throws MalformedFrameException {
        return readBoolean() ? readString() : null;
    }
}
