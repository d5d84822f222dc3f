package io.corduroy.transport.codec;

import java.nio.ByteBuffer;

/** The codec of a protocol that marks the ends of its frames itself: bytes pass unchanged. */
public record ByteStream(int maxFrameBytes) implements FrameCodec<ByteBuffer> {
    /** What a queued buffer takes beside its bytes. */
    private static final int OVERHEAD_BYTES = 96;

    @Override
    public boolean isLengthPrefixed() {
        return false;
    }

    @Override
    public int minSentFrameBytes() {
        return 0;
    }

    @Override
    public int maxSentFrameBytes() {
        return Integer.MAX_VALUE;
    }

    @Override
    public void encode(ByteBuffer bytes, FrameOutput out) {
        out.writePayload(bytes);
    }

    @Override
    public ByteBuffer decode(ByteBuffer bytes) {
        return bytes;
    }

    @Override
    public int sizeOf(ByteBuffer bytes) {
        return bytes.remaining() + OVERHEAD_BYTES;
    }
}
