package io.corduroy.client.compression;

import java.io.IOException;
import java.io.InputStream;

/** Compresses a body while it is read from another stream. */
public final class CompressingStream extends ChunkStream {
    private final Algorithm algorithm;
    private final InputStream plain;
    private final byte[] read = new byte[CompressedBlock.MAX_BYTES];
    private long plainBytes;

    CompressingStream(Algorithm algorithm, InputStream plain) {
        super(plain);
        this.algorithm = algorithm;
        this.plain = plain;
    }

    /** The number of uncompressed bytes read so far. */
    public long plainBytes() {
        return plainBytes;
    }

    @Override
    int fill() throws IOException {
        int length = plain.readNBytes(read, 0, read.length);
        plainBytes += length;
        return length == 0
                ? 0
                : CompressedBlock.write(
                        algorithm,
                        read,
                        0,
                        length,
                        room(CompressedBlock.MAX_BYTES + CompressedBlock.MAX_HEAD_BYTES),
                        0);
    }
}
