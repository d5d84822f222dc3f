package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.frame.KafkaBatchSink;
import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * The batches that one connection's client will probably fetch next. A client fetches a partition again only when it has
 * processed the last response, so the server converts the next records meanwhile.
 */
final class NextFetches {

    private static final int MAX_BATCHES = 16;
    private static final int KEEP_MS = 2_000;

    private record Prepared(
            long offset, boolean uncommitted, FetchedBatch batch, CompletableFuture<?> filled, Cancellable expiry) {}

    private final Loop loop;
    private final Semaphore permits;
    private final BufferPool pool;
    private final Map<PartitionAddress, Prepared> prepared = new HashMap<>();

    /** All connections share the permits, one for each batch, and the pool. */
    NextFetches(Loop loop, Semaphore permits, BufferPool pool) {
        this.loop = loop;
        this.permits = permits;
        this.pool = pool;
    }

    FetchedBatch emptyBatch(long offset) {
        return new FetchedBatch(pool, offset);
    }

    /** Starts a read, unless a limit is reached. */
    void prepare(
            PartitionAddress queuePartition,
            long offset,
            boolean uncommitted,
            int maxBytes,
            Function<KafkaBatchSink, CompletableFuture<Fetched>> read) {
        discard(queuePartition);
        if (prepared.size() < MAX_BATCHES && permits.tryAcquire()) {
            FetchedBatch batch = emptyBatch(offset);
            CompletableFuture<?> filled = Futures.attempt(() -> read.apply(batch.sink(maxBytes)))
                    .thenAccept(fetched -> {
                        // A part of a large batch would keep the fetch from taking all of it.
                        batch.add(fetched, FetchedBatch.sizeOf(fetched) > maxBytes ? 0 : maxBytes, false);
                        batch.build(); // computes the checksum before the client waits for it
                    });
            prepared.put(
                    queuePartition,
                    new Prepared(
                            offset, uncommitted, batch, filled, loop.schedule(KEEP_MS, () -> discard(queuePartition))));
        }
    }

    /** The batch that was prepared for this offset and isolation level, or an empty one. The caller releases it. */
    CompletableFuture<FetchedBatch> take(PartitionAddress queuePartition, long offset, boolean uncommitted) {
        Prepared found = prepared.get(queuePartition);
        if (found == null || found.offset() != offset || found.uncommitted() != uncommitted) {
            discard(queuePartition);
            return CompletableFuture.completedFuture(emptyBatch(offset));
        }
        remove(queuePartition, found);
        return found.filled().handle((filled, failure) -> {
            if (failure != null) {
                found.batch().release();
            }
            return found.batch();
        });
    }

    private void discard(PartitionAddress queuePartition) {
        Prepared found = prepared.get(queuePartition);
        if (found != null) {
            remove(queuePartition, found);
            found.batch().release();
        }
    }

    private void remove(PartitionAddress queuePartition, Prepared found) {
        prepared.remove(queuePartition);
        found.expiry().cancel();
        permits.release();
    }
}
