package io.corduroy.client.message;

import io.corduroy.client.error.JmsExceptions;
import jakarta.jms.JMSException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the primitive values of a bytes body. A read past the end or of a malformed string leaves the position where it was. */
final class BytesReader implements Closeable {
    /** Holds the longest value of {@link #readUtf}. */
    private static final int WINDOW_BYTES = 2 + 0xffff;

    /** The next bytes, from {@link #at} to the limit. */
    private final ByteBuffer window;

    private final @Nullable InputStream rest;
    private final long lengthBytes;
    private int at;
    private long position;

    /** Reads from an index to the buffer's limit, without changing the buffer. */
    BytesReader(ByteBuffer body, int start) {
        window = body;
        rest = null;
        at = start;
        lengthBytes = (long) body.limit() - start;
    }

    BytesReader(InputStream body, long lengthBytes) {
        window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
        rest = body;
        this.lengthBytes = lengthBytes;
    }

    /** Reads an unsigned big-endian number. */
    long read(int sizeBytes) throws JMSException {
        require(sizeBytes);
        long value = 0;
        for (int i = 0; i < sizeBytes; i++) {
            value = (value << Byte.SIZE) | (window.get(at + i) & 0xff);
        }
        skip(sizeBytes);
        return value;
    }

    String readUtf() throws JMSException {
        int sizeBytes = 2 + (int) read(2);
        skip(-2);
        require(sizeBytes);
        try {
            String text = new DataInputStream(new ByteBufferInputStream(window.slice(at, sizeBytes))).readUTF();
            skip(sizeBytes);
            return text;
        } catch (IOException e) {
            throw JmsExceptions.withCause(
                    new MessageFormatException(
                            "at byte " + position + " is no string in the form of writeUTF: " + e.getMessage()),
                    e);
        }
    }

    /** Reads up to {@code length} bytes; returns -1 at the end. */
    int readBytes(byte[] target, int length) throws JMSException {
        int count = (int) Math.min(length, lengthBytes - position);
        Objects.checkFromIndexSize(0, count, target.length); // not the length, as in Classic and Artemis
        if (position == lengthBytes) {
            return -1;
        }
        for (int done = 0; done < count; ) {
            int part = Math.min(count - done, WINDOW_BYTES);
            require(part);
            window.get(at, target, done, part);
            skip(part);
            done += part;
        }
        return count;
    }

    private void skip(int bytes) {
        at += bytes;
        position += bytes;
    }

    private void require(int sizeBytes) throws JMSException {
        if (sizeBytes > lengthBytes - position) {
            throw new MessageEOFException("the body ends at byte " + lengthBytes + "; reading " + sizeBytes
                    + " bytes from byte " + position + " would go beyond");
        }
        try {
            while (rest != null && window.limit() - at < sizeBytes) {
                int kept = window.position(at).compact().flip().limit();
                at = 0;
                int count = rest.read(window.array(), kept, WINDOW_BYTES - kept);
                if (count < 0) {
                    throw new EOFException();
                }
                window.limit(kept + count);
            }
        } catch (IOException e) {
            throw JmsExceptions.withCause(
                    new JMSException("the body cannot be read at byte " + position + ": " + e), e);
        }
    }

    @Override
    public void close() throws IOException {
        if (rest != null) {
            rest.close();
        }
    }
}
