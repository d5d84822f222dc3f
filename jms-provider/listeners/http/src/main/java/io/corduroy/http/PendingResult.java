package io.corduroy.http;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.server.admin.BlockingClient;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** Lets a worker thread wait for a result from an event loop. */
final class PendingResult<T> implements Completion<T> {
    private static final Duration ENGINE_TIMEOUT = Duration.ofSeconds(30);

    private final CompletableFuture<T> result = new CompletableFuture<>();

    static <T> T call(BlockingClient client, BiConsumer<ClientEngine, Completion<T>> request) {
        PendingResult<T> pending = new PendingResult<>();
        client.submit(request, pending);
        return pending.await(ENGINE_TIMEOUT);
    }

    @Override
    public void onDone(T value) {
        result.complete(value);
    }

    @Override
    public void onFailed(Failure failure) {
        result.completeExceptionally(ApiException.of(failure));
    }

    T await(Duration timeout) {
        try {
            return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw (ApiException) Objects.requireNonNull(e.getCause());
        } catch (TimeoutException e) {
            throw ApiException.outcomeUnknown(
                    "no result after " + timeout.toSeconds() + " s; the operation may still complete");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.of(Failure.closed());
        }
    }
}
