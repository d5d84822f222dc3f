package io.corduroy.client.compression;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** A stream that is produced one chunk at a time. */
abstract class ChunkStream extends InputStream {
    private final InputStream source;
    private byte[] chunk = {};
    private int at;
    private int end;

    ChunkStream(InputStream source) {
        this.source = source;
    }

    /** Returns a buffer of at least that length for the next chunk. It replaces the previous chunk. */
    final byte[] room(int lengthBytes) {
        if (chunk.length < lengthBytes) {
            chunk = new byte[lengthBytes];
        }
        return chunk;
    }

    /**
     * Puts the next chunk into {@link #room}.
     *
     * @return its length; 0 after the last
     */
    abstract int fill() throws IOException;

    private boolean isAtEnd() throws IOException {
        if (at == end) {
            at = 0;
            end = 0; // so that a failed fill leaves nothing to read
            end = fill();
        }
        return at == end;
    }

    @Override
    public int read() throws IOException {
        return isAtEnd() ? -1 : chunk[at++] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (isAtEnd()) {
            return -1;
        }
        int count = Math.min(length, end - at);
        System.arraycopy(chunk, at, target, offset, count);
        at += count;
        return count;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
