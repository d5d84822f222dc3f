package io.corduroy.kafka.data;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Direct buffers for large record batches, which a socket writes without a copy. They are allocated on demand and then
 * kept. No fetch waits for one: it uses the heap instead. Any thread.
 */
final class BufferPool {
    static final int BUFFER_BYTES = PartitionFetch.MAX_BYTES;

    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private int unallocated;

    BufferPool(int maxBuffers) {
        unallocated = maxBuffers;
    }

    /** An empty buffer, unless all are in use. The last one released comes first, since the processor may have cached it. */
    synchronized Optional<ByteBuffer> take() {
        if (free.isEmpty() && unallocated > 0) {
            try {
                free.push(ByteBuffer.allocateDirect(BUFFER_BYTES));
                unallocated--;
            } catch (OutOfMemoryError e) {
                unallocated = 0; // the JVM's limit for direct memory is reached
            }
        }
        return Optional.ofNullable(free.poll());
    }

    /** Takes back a buffer that is no longer read or written. */
    synchronized void release(ByteBuffer buffer) {
        free.push(buffer.clear());
    }
}
