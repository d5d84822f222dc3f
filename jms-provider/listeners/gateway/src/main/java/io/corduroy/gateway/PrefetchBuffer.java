package io.corduroy.gateway;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.CompressedBody;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import jakarta.jms.JMSException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A receiver's messages that are not written yet. Fetches and inflates the body of the first. */
final class PrefetchBuffer {
    private static final int RETRY_MS = 20;

    /** How long a client that does not read keeps others from assembling. */
    private static final int MAX_WRITE_MS = 3_000;

    private final ArrayDeque<Delivery> waiting = new ArrayDeque<>(2);
    private final GatewayEngine host;
    private final Runnable onProgress;
    private @Nullable Assembly assembly;
    private boolean retries;
    private long bytes;

    /** A large body, and the memory that is reserved for it. */
    private final class Assembly {
        final Delivery delivery;

        @Nullable
        ByteBuffer fetched;

        @Nullable
        Failure failure;

        long reservedBytes;
        int chunks;

        Assembly(Delivery delivery) {
            this.delivery = delivery;
        }

        void fetchInto(ByteBuffer body) {
            fetched = body;
            host.engine.fetchChunk(
                    delivery.consumerId(),
                    delivery.lane(),
                    delivery.sequence(),
                    chunks,
                    host.steps.outside(Completion.of(
                            chunk -> {
                                body.put(chunk);
                                if (++chunks < delivery.chunks() && assembly == this) {
                                    fetchInto(body);
                                } else {
                                    onProgress.run();
                                }
                            },
                            why -> {
                                failure = why;
                                onProgress.run();
                            })));
        }

        void release() {
            host.gateway.endAssembly(reservedBytes);
            reservedBytes = 0;
            fetched = null;
        }
    }

    PrefetchBuffer(GatewayEngine host, Runnable onProgress) {
        this.host = host;
        this.onProgress = onProgress;
    }

    int size() {
        return waiting.size();
    }

    Stream<Delivery> stream() {
        return waiting.stream();
    }

    long bytes() {
        return bytes;
    }

    private void count(int change) {
        bytes += change;
        host.socket.dispatchRoom().hold(change);
    }

    void add(Delivery delivery) {
        delivery.addTo(waiting);
        count(delivery.sizeBytes());
    }

    /** A message whose body is being fetched is not overtaken. */
    Delivery first() {
        return assembly == null ? waiting.getFirst() : assembly.delivery;
    }

    /** Call after the message was passed to the socket, or given up. */
    void removeFirst() {
        Delivery first = first();
        waiting.remove(first);
        count(-first.sizeBytes());
        Assembly done = assembly;
        assembly = null;
        if (done != null) {
            host.schedule(MAX_WRITE_MS, done::release);
            host.socket.whenWritten(done::release);
        }
    }

    List<LaneRange> remove(Predicate<Delivery> which) {
        if (assembly != null && which.test(assembly.delivery)) {
            assembly.release();
            assembly = null;
        }
        LaneRangeSet removed = new LaneRangeSet();
        waiting.stream().filter(which).forEach(each -> {
            removed.add(each.range());
            count(-each.sizeBytes());
        });
        waiting.removeIf(which);
        return removed.toList();
    }

    /** The first message's plain body; null if it is not ready yet. */
    @Nullable
    ByteBuffer bodyOfFirst(EncodedMessage head) throws JMSException, IOException {
        Delivery first = first();
        if (first.chunks() == 0) {
            ByteBuffer body = head.body();
            int plainBytes = plainBytes(head, body);
            boolean hasRoom = plainBytes <= host.welcome().wholeBytes()
                    ? head.compression() == 0 || host.socket.dispatchRoom().admitsBody(plainBytes)
                    : assemble(plainBytes) != null;
            return hasRoom ? plain(head, body, plainBytes) : null;
        }
        int storedBytes = limited(first.bodyBytes());
        Assembly large = assemble(head.compression() == 0 ? storedBytes : host.gateway.maxMessageBytes());
        if (large == null) {
            return null;
        } else if (large.failure != null) {
            throw JmsExceptions.of(large.failure);
        } else if (large.fetched == null) {
            large.fetchInto(ByteBuffer.allocate(storedBytes));
            return null;
        }
        ByteBuffer body = large.fetched.duplicate().flip();
        return large.chunks < first.chunks() ? null : plain(head, body, plainBytes(head, body));
    }

    private @Nullable Assembly assemble(int bytes) {
        if (assembly == null && !host.socket.dispatchRoom().admitsBody(bytes)) {
            return null;
        } else if (assembly == null && host.gateway.tryAssemble(bytes)) {
            assembly = new Assembly(first());
            assembly.reservedBytes = bytes;
        } else if (assembly == null && !retries) {
            retries = true;
            host.schedule(RETRY_MS, () -> {
                retries = false;
                onProgress.run();
            });
        }
        return assembly;
    }

    private int plainBytes(EncodedMessage head, ByteBuffer body) throws JMSException, IOException {
        return limited(
                head.compression() == 0
                        ? body.remaining()
                        : CompressedBody.plainBytes(Algorithm.of(head.compression()), streamOf(body)));
    }

    private int limited(long bytes) throws JMSException {
        if (bytes > host.gateway.maxMessageBytes()) {
            throw new OversizedException("its body has " + bytes
                    + " bytes, and gateway.max-message-size and the heap allow " + host.gateway.maxMessageBytes());
        }
        return (int) bytes;
    }

    private static ByteBuffer plain(EncodedMessage head, ByteBuffer body, int plainBytes)
            throws JMSException, IOException {
        if (head.compression() == 0) {
            return body;
        }
        byte[] plain = new byte[plainBytes];
        CompressedBody.inflate(Algorithm.of(head.compression()), streamOf(body), plain);
        return ByteBuffer.wrap(plain);
    }

    private static InputStream streamOf(ByteBuffer heap) {
        return new ByteArrayInputStream(heap.array(), heap.arrayOffset() + heap.position(), heap.remaining());
    }
}
