package io.corduroy.http;

import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.server.admin.BlockingClient;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** One pass over a destination's messages. One thread at a time. */
final class BrowseCursor implements AutoCloseable {
    static final int SESSION = 1;
    private static final int CONSUMER = 1;

    /** A browser's first credit is spent before the size of the messages is known. Reads of a stream are limited in bytes. */
    private static final int PREFETCH = 1;

    private static final int STREAM_PREFETCH = 32;
    private static final int PREFETCH_BYTES = 256 << 10;

    /** A page ends early at any of these limits, for example while a selector scans a long backlog. */
    private static final long PAGE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int PAGE_BYTES = 4 << 20;
    private static final int PAGE_JSON_BYTES = 2 << 20;

    /** Holds the first chunk of a compressed body. */
    private static final int START_BYTES = (1 << 20) + 64;

    private final BlockingClient client;
    private final Query query;
    private final Optional<QueuePartitionBrowsers> newestFirst;
    private volatile Optional<Delivery> next = Optional.empty();
    private boolean open;
    private boolean atEnd;

    record Query(DestinationName destination, String selector, boolean retained, ConsumerOptions options) {
        ConsumerSpec browser(int consumerId, int prefetch, int prefetchBytes, ConsumerOptions shown) {
            boolean queue = destination.kind().isQueue();
            SubscriptionSpec subscription =
                    queue ? SubscriptionSpec.OF_QUEUE : new SubscriptionSpec(Kind.UNSHARED, "", "", false);
            Mode mode = (queue || shown.browsedSubscription().isPresent()) && !retained
                    ? Mode.BROWSE
                    : Mode.BROWSE_RETAINED;
            return new ConsumerSpec(
                    consumerId,
                    SESSION,
                    destination,
                    subscription,
                    selector,
                    mode,
                    prefetch,
                    prefetchBytes,
                    shown.map());
        }
    }

    BrowseCursor(BlockingClient client, Query query, long maxBytes) {
        this.client = client;
        this.query = query;
        this.newestFirst = query.options().browsesNewestFirst()
                ? Optional.of(new QueuePartitionBrowsers(client, query, maxBytes))
                : Optional.empty();
    }

    List<Map<String, Object>> read(long count) {
        if (!open) {
            newestFirst.ifPresentOrElse(QueuePartitionBrowsers::open, this::openBrowser);
            open = true;
        }
        long deadlineNs = System.nanoTime() + PAGE_NS;
        List<Map<String, Object>> rows = new ArrayList<>();
        long bytes = 0;
        long jsonBytes = 0;
        while (lookAhead(deadlineNs) && rows.size() < count && bytes < PAGE_BYTES && jsonBytes < PAGE_JSON_BYTES) {
            Delivery delivery = next.orElseThrow();
            next = Optional.empty();
            bytes += delivery.sizeBytes();
            Optional<Map<String, Object>> row = bodyStart(delivery).map(chunk -> MessageView.of(delivery, chunk));
            if (query.options().browsesDelayed()) {
                row.ifPresent(fields -> MessageView.markDelayed(fields, delivery));
            }
            row.ifPresent(rows::add);
            jsonBytes += row.map(Json::sizeOf).orElse(0L);
            client.<Nothing>submit((engine, done) -> engine.taken(delivery.consumerId(), 1), Completion.ignored());
        }
        return rows;
    }

    /** What it has read ahead, and its selector. Any thread. */
    long heldBytes() {
        return client.bufferedBytes()
                + newestFirst.map(QueuePartitionBrowsers::heldBytes).orElse(0L)
                + next.map(Delivery::sizeBytes).orElse(0)
                + HeapFootprint.selectorBytes(query.selector());
    }

    boolean isAtEnd() {
        return atEnd;
    }

    private void openBrowser() {
        // Fails if the destination is missing; opening the browser would create it.
        PendingResult.<Integer>call(client, (engine, done) -> engine.openDestination(query.destination(), false, done));
        int prefetch = query.options().start().isEmpty() ? PREFETCH : STREAM_PREFETCH;
        ConsumerSpec spec = query.browser(CONSUMER, prefetch, PREFETCH_BYTES, query.options());
        PendingResult.<Nothing>call(client, (engine, done) -> {
            engine.openSession(SESSION);
            engine.start();
            engine.openConsumer(spec, done);
        });
    }

    private boolean lookAhead(long deadlineNs) {
        try {
            if (next.isEmpty()) {
                poll(TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()))
                        .ifPresent(event -> {
                            if (event.failure().isPresent()) {
                                throw ApiException.of(event.failure().get());
                            }
                            next = event.delivery();
                            atEnd = next.isEmpty();
                        });
            }
            return next.isPresent();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.of(Failure.closed());
        }
    }

    /** A stream has no end event: the pass ends when a drain delivers nothing. */
    private Optional<BlockingClient.Event> poll(long timeoutMs) throws InterruptedException {
        if (newestFirst.isPresent()) {
            return newestFirst.get().poll(timeoutMs);
        }
        if (query.options().start().isEmpty()) {
            return client.poll(timeoutMs);
        }
        Optional<BlockingClient.Event> prefetched = client.poll(0);
        if (prefetched.isPresent()) {
            return prefetched;
        }
        BlockingQueue<Optional<Failure>> outcome = new ArrayBlockingQueue<>(1);
        client.<Nothing>submit(
                (engine, done) -> engine.drain(CONSUMER, done),
                Completion.of(done -> outcome.add(Optional.empty()), failure -> outcome.add(Optional.of(failure))));
        Optional<BlockingClient.Event> end = Optional.ofNullable(outcome.poll(timeoutMs, TimeUnit.MILLISECONDS))
                .map(failure -> new BlockingClient.Event(Optional.empty(), failure));
        return client.poll(0).or(() -> end);
    }

    /** The start of a large body; empty if the message has been consumed in the meantime. */
    private Optional<ByteBuffer> bodyStart(Delivery delivery) {
        try {
            ByteBuffer start = ByteBuffer.allocate((int) Math.min(delivery.bodyBytes(), START_BYTES));
            for (int i = 0; i < delivery.chunks() && start.hasRemaining(); i++) {
                int index = i;
                ByteBuffer chunk = PendingResult.call(
                        client,
                        (engine, done) -> engine.fetchChunk(
                                delivery.consumerId(), delivery.lane(), delivery.sequence(), index, done));
                start.put(chunk.slice(chunk.position(), Math.min(chunk.remaining(), start.remaining())));
            }
            return Optional.of(start.flip());
        } catch (ApiException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
