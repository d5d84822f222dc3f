package io.corduroy.http;

import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;

/**
 * What the HTTP API may use of a heap.
 *
 * @param bufferBytes for the request bodies and for the responses in transit, each
 * @param cursorBytes for the messages that browse cursors have read ahead
 * @param threads how many lists, pages of messages and large requests are handled at once, each
 */
record HttpLimits(long bufferBytes, long cursorBytes, int threads) {

    /** Leaves room for the largest message. */
    static final long MIN_BYTES = 8 << 20;

    static HttpLimits of(NodeConfig config) {
        Heap heap = Heap.of(config);
        return new HttpLimits(
                Math.min(1 << 30, Math.max(MIN_BYTES, heap.bytes(HeapLimit.HTTP_BUFFERS))),
                Math.max(MIN_BYTES, heap.bytes(HeapLimit.HTTP_CURSORS)),
                Math.min(16, heap.count(HeapLimit.HTTP_THREADS, 2)));
    }
}
