package io.corduroy.client.compression;

import java.io.IOException;
import java.io.InputStream;

/** A compressed body, inflated while it is read. */
final class InflatingStream extends ChunkStream {
    private final ChunkReader chunks;

    InflatingStream(Algorithm algorithm, InputStream compressed) {
        super(compressed);
        this.chunks = new ChunkReader(algorithm, compressed);
    }

    @Override
    int fill() throws IOException {
        int length = chunks.next();
        if (length > 0) {
            chunks.inflate(room(length), 0);
        }
        return length;
    }
}
