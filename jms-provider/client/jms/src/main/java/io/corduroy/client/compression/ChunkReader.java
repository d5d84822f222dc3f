package io.corduroy.client.compression;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads a compressed body chunk by chunk. The input is untrusted: each length is checked against the chunk limit. */
final class ChunkReader {
    private final Algorithm algorithm;
    private final InputStream in;
    private int length;
    private int storedLength;
    private byte[] stored = {};

    ChunkReader(Algorithm algorithm, InputStream in) {
        this.algorithm = algorithm;
        this.in = in;
    }

    /**
     * Advances to the next chunk; the previous one must have been inflated or skipped.
     *
     * @return its length, 1 to {@link CompressedBlock#MAX_BYTES}; 0 after the last
     */
    int next() throws IOException {
        int first = in.read();
        if (first < 0) {
            return 0;
        }
        length = readNumber(first);
        storedLength = readNumber(in.read());
        if (length < 1 || length > CompressedBlock.MAX_BYTES || storedLength < 1 || storedLength > length) {
            throw new IOException("a chunk claims " + length + " bytes in " + storedLength);
        }
        return length;
    }

    private int readNumber(int first) throws IOException {
        int value = 0;
        int next = first;
        for (int shift = 0; shift < 21; shift += 7) {
            if (next < 0) {
                throw new EOFException("it ends within a number");
            }
            value |= (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
            next = in.read();
        }
        throw new IOException("a number has more than three bytes");
    }

    void skip() throws IOException {
        in.skipNBytes(storedLength);
    }

    /** Inflates the current chunk; the target must have room for it. */
    void inflate(byte[] target, int start) throws IOException {
        if (storedLength == length) {
            readFully(target, start);
            return;
        }
        if (stored.length < storedLength) {
            stored = new byte[storedLength];
        }
        readFully(stored, 0);
        algorithm.inflate(stored, storedLength, target, start, length);
    }

    private void readFully(byte[] target, int start) throws IOException {
        int read = in.readNBytes(target, start, storedLength);
        if (read < storedLength) {
            throw new EOFException("it ends after " + read + " of " + storedLength + " bytes of a chunk");
        }
    }
}
