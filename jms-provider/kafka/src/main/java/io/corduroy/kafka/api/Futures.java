package io.corduroy.kafka.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Combines the results of a request's parts. */
public final class Futures {

    private static final int PARALLEL = 16;

    private Futures() {}

    /** A completed future. */
    public static CompletableFuture<Void> done() {
        return CompletableFuture.allOf();
    }

    /** The results in the order of the parts, once all are complete. */
    public static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
    }

    /** Starts an action for each item, in order, and collects the results. */
    public static <I, T> CompletableFuture<List<T>> each(
            Collection<I> items, Function<I, CompletableFuture<T>> action) {
        return all(items.stream().map(action).toList());
    }

    /** As {@link #each}, with a bounded number of actions in progress. */
    public static <I, T> CompletableFuture<List<T>> throttled(
            Collection<I> items, Function<I, CompletableFuture<T>> action) {
        List<CompletableFuture<T>> parts = new ArrayList<>();
        for (I item : items) {
            CompletableFuture<?> earlier = parts.size() < PARALLEL ? done() : parts.get(parts.size() - PARALLEL);
            parts.add(earlier.thenCompose(result -> action.apply(item)));
        }
        return all(parts);
    }

    /** Turns an exception of the action into a failed future. */
    public static <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> action) {
        try {
            return action.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
