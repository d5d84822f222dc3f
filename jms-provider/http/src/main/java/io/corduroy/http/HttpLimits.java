package io.corduroy.http;

/**
 * What the HTTP API may use of a heap.
 *
 * @param bufferBytes for the request bodies and for the responses in transit, each
 * @param cursorBytes for the messages that browse cursors have read ahead
 * @param threads how many lists, pages of messages and large requests are handled at once, each
 */
record HttpLimits(long bufferBytes, long cursorBytes, int threads) {
    static final HttpLimits OF_THIS_HEAP = of(Runtime.getRuntime().maxMemory());

    /** The minimums leave room for the largest message. */
    static HttpLimits of(long heapBytes) {
        return new HttpLimits(
                Math.min(1 << 30, Math.max(8 << 20, heapBytes / 16)), Math.max(8 << 20, heapBytes / 16), (int)
                        Math.max(2, Math.min(16, heapBytes / (64 << 20))));
    }
}
