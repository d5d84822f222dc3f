package io.corduroy.client.message;

import java.io.InputStream;
import java.nio.ByteBuffer;

/** A body that came with its message. */
record BodyInMemory(ByteBuffer bytes) implements LargeBody {
    @Override
    public long lengthBytes() {
        return bytes.remaining();
    }

    @Override
    public InputStream open() {
        return new ByteBufferInputStream(bytes);
    }
}
