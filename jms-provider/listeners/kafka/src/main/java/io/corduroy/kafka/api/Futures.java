package io.corduroy.kafka.api;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Combines the results of a request's parts. */
public final class Futures {

    /** How many actions of a request are in progress at once, unless they are costly. */
    public static final int PARALLEL = 16;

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

    /** As {@link #each}, with a bounded number of actions in progress and in each turn. They must complete on the call's loop. */
    public static <I, T> CompletableFuture<List<T>> throttled(
            Call call, Collection<I> items, Function<I, CompletableFuture<T>> action) {
        return throttled(call, PARALLEL, items, action);
    }

    /** The same with a given number of actions in progress. */
    public static <I, T> CompletableFuture<List<T>> throttled(
            Call call, int parallel, Collection<I> items, Function<I, CompletableFuture<T>> action) {
        return new ItemPacing<>(call.session().loop(), parallel, items.iterator(), action).start();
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
