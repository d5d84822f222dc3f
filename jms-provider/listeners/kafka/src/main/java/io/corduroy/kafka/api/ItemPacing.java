package io.corduroy.kafka.api;

import io.corduroy.transport.loop.Loop;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Starts an action for each item of a request, a few at a time and a few in each turn of the loop. */
@SuppressWarnings("FutureReturnValueIgnored") // failures complete the result
final class ItemPacing<I, T> {
    private final Loop loop;
    private final int parallel;
    private final Iterator<I> items;
    private final Function<I, CompletableFuture<T>> action;
    private final List<CompletableFuture<T>> parts = new ArrayList<>();
    private final CompletableFuture<List<T>> result = new CompletableFuture<>();
    private int running;
    private boolean sliceDue;

    ItemPacing(Loop loop, int parallel, Iterator<I> items, Function<I, CompletableFuture<T>> action) {
        this.loop = loop;
        this.parallel = parallel;
        this.items = items;
        this.action = action;
    }

    /** The first failure ends it. */
    CompletableFuture<List<T>> start() {
        runSlice();
        return result;
    }

    private void runSlice() {
        sliceDue = true;
        for (int room = parallel - running; room > 0 && items.hasNext() && !result.isDone(); room--) {
            CompletableFuture<T> part = Futures.attempt(() -> action.apply(items.next()));
            parts.add(part);
            running++;
            part.whenComplete((value, failure) -> onDone(failure));
        }
        sliceDue = false;
        proceed();
    }

    private void onDone(@Nullable Throwable failure) {
        running--;
        if (failure != null) {
            result.completeExceptionally(failure);
        }
        proceed();
    }

    private void proceed() {
        if (sliceDue || result.isDone()) {
            return;
        }
        if (items.hasNext() && running < parallel) {
            sliceDue = true;
            loop.schedule(0, this::runSlice);
        } else if (running == 0) {
            result.complete(parts.stream().map(CompletableFuture::join).toList());
        }
    }
}
