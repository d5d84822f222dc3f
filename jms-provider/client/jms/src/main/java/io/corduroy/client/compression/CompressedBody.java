package io.corduroy.client.compression;

import java.io.IOException;
import java.io.InputStream;

/** Reads compressed bodies. Malformed input causes an {@link IOException}. */
public final class CompressedBody {
    private CompressedBody() {}

    /** Up to this length it is better to inflate a body at once than to read it from a stream. */
    public static final int CHUNK_BYTES = CompressedBlock.MAX_BYTES;

    /**
     * Returns a body's uncompressed length without inflating it.
     *
     * @param compressed read to its end
     * @return 0 or more, as declared by the sender
     */
    public static long plainBytes(Algorithm algorithm, InputStream compressed) throws IOException {
        ChunkReader chunks = new ChunkReader(algorithm, compressed);
        long sum = 0;
        for (int length = chunks.next(); length > 0; length = chunks.next()) {
            sum += length;
            chunks.skip();
        }
        return sum;
    }

    /**
     * Inflates a whole body.
     *
     * @param target of the length that {@link #plainBytes} returned
     */
    public static void inflate(Algorithm algorithm, InputStream compressed, byte[] target) throws IOException {
        ChunkReader chunks = new ChunkReader(algorithm, compressed);
        int at = 0;
        for (int length = chunks.next(); length > 0; length = chunks.next()) {
            chunks.inflate(target, at);
            at += length;
        }
    }

    /** Returns a stream of the uncompressed body. */
    public static InputStream inflating(Algorithm algorithm, InputStream compressed) {
        return new InflatingStream(algorithm, compressed);
    }
}
