package io.corduroy.client.engine;

import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A loop whose steps finish at once or in a later completion. The stack does not grow with their number. */
public final class AsyncLoop {
    private final Consumer<Runnable> step;
    private int dueCount;

    private AsyncLoop(Consumer<Runnable> step) {
        this.step = step;
    }

    /** Runs a step, and again each time that the step runs its argument. */
    public static void repeat(Consumer<Runnable> step) {
        new AsyncLoop(step).advance();
    }

    /** Runs a step for each item in turn, then {@code atEnd}. A step that never runs its second argument leaves the loop. */
    public static <T> void forEach(List<T> items, BiConsumer<T, Runnable> step, Runnable atEnd) {
        Iterator<T> rest = items.iterator();
        repeat(next -> {
            if (rest.hasNext()) {
                step.accept(rest.next(), next);
            } else {
                atEnd.run();
            }
        });
    }

    private void advance() {
        if (dueCount++ == 0) {
            do {
                step.accept(this::advance);
            } while (--dueCount > 0);
        }
    }
}
