package io.corduroy.transport.loop;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the buffer of one large frame for the next one on the same event loop. Netty pools no buffers of over 1 MiB, and
 * clearing a new one costs as much as filling it. On the loop only.
 */
public final class SpareBuffer {
    /** Smaller buffers come from Netty's pool. */
    public static final int MIN_BYTES = 512 << 10;

    static final int MAX_BYTES = 2 << 20;

    private @Nullable ByteBuf kept;
    private boolean closed;

    /** An empty buffer with room for a frame, which the caller then owns; null if none is kept. */
    public @Nullable ByteBuf take(int frameBytes) {
        ByteBuf spare = kept;
        if (frameBytes < MIN_BYTES || spare == null || spare.capacity() < frameBytes) {
            return null;
        }
        kept = null;
        return spare.clear();
    }

    /** Takes over a used buffer, and releases it unless it is the largest suitable one. */
    public void recycle(ByteBuf used) {
        int bytes = used.capacity();
        if (closed || bytes < MIN_BYTES || bytes > MAX_BYTES || (kept != null && kept.capacity() >= bytes)) {
            used.release();
        } else {
            drop();
            kept = used;
        }
    }

    public void close() {
        closed = true;
        drop();
    }

    private void drop() {
        if (kept != null) {
            kept.release();
            kept = null;
        }
    }
}
