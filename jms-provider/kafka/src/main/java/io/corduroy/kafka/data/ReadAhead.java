package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.record.BatchWriter;
import io.corduroy.transport.Cancellable;
import io.corduroy.transport.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The batches that one connection's client will probably fetch next. A client fetches a partition again only when it has
 * processed the last response, so the server converts the next records meanwhile.
 */
final class ReadAhead {

    private static final int MAX_BATCHES = 16;
    private static final int KEEP_MS = 2_000;

    /** The batch is empty if the read has failed. */
    private record Prepared(long offset, CompletableFuture<BatchWriter> batch, Cancellable expiry) {}

    private final Loop loop;
    private final Semaphore permits;
    private final Map<Share, Prepared> prepared = new HashMap<>();

    /** All connections share the permits, one for each batch. */
    ReadAhead(Loop loop, Semaphore permits) {
        this.loop = loop;
        this.permits = permits;
    }

    /** Starts a read, unless a limit is reached. */
    void prepare(Share share, long offset, Supplier<CompletableFuture<BatchWriter>> read) {
        remove(share);
        if (prepared.size() < MAX_BATCHES && permits.tryAcquire()) {
            prepared.put(
                    share,
                    new Prepared(
                            offset,
                            Futures.attempt(read).exceptionally(failure -> new BatchWriter(offset)),
                            loop.schedule(KEEP_MS, () -> remove(share))));
        }
    }

    /** The batch that was prepared for this offset, or an empty one. */
    CompletableFuture<BatchWriter> take(Share share, long offset) {
        Prepared found = remove(share);
        return found != null && found.offset() == offset
                ? found.batch()
                : CompletableFuture.completedFuture(new BatchWriter(offset));
    }

    private @Nullable Prepared remove(Share share) {
        Prepared found = prepared.remove(share);
        if (found != null) {
            found.expiry().cancel();
            permits.release();
        }
        return found;
    }
}
