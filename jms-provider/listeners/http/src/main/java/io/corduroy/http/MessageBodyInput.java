package io.corduroy.http;

import io.corduroy.client.engine.Delivery;
import io.corduroy.server.admin.BlockingClient;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * The stored bytes of a browsed message's body, fetched one chunk at a time. Throws {@link ApiException} if the message
 * is gone.
 */
final class MessageBodyInput extends InputStream {
    private final BlockingClient client;
    private final Delivery delivery;
    private ByteBuffer chunk;
    private int fetched;

    /** With the part of the body that the delivery itself holds. */
    MessageBodyInput(BlockingClient client, Delivery delivery, ByteBuffer inline) {
        this.client = client;
        this.delivery = delivery;
        this.chunk = delivery.chunks() == 0 ? inline.duplicate() : ByteBuffer.allocate(0);
    }

    @Override
    public int read() {
        return hasMore() ? chunk.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(length, chunk.remaining());
        chunk.get(into, offset, count);
        return count;
    }

    private boolean hasMore() {
        while (!chunk.hasRemaining() && fetched < delivery.chunks()) {
            int index = fetched++;
            chunk = PendingResult.call(
                    client,
                    (engine, done) -> engine.fetchChunk(
                            delivery.consumerId(), delivery.lane(), delivery.sequence(), index, done));
        }
        return chunk.hasRemaining();
    }
}
