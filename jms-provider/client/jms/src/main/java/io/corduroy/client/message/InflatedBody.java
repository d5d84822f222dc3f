package io.corduroy.client.message;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.CompressedBody;
import java.io.IOException;
import java.io.InputStream;

/** A compressed body that is inflated chunk by chunk while it is read. */
record InflatedBody(LargeBody compressed, Algorithm algorithm, long lengthBytes) implements LargeBody {

    static InflatedBody of(LargeBody compressed, Algorithm algorithm) throws IOException {
        try (InputStream in = compressed.open()) {
            return new InflatedBody(compressed, algorithm, CompressedBody.plainBytes(algorithm, in));
        }
    }

    @Override
    public InputStream open() throws IOException {
        return CompressedBody.inflating(algorithm, compressed.open());
    }
}
