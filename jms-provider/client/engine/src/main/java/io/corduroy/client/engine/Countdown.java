package io.corduroy.client.engine;

import java.util.Collection;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Combines several completions: succeeds when all have succeeded, or fails with the first failure. */
final class Countdown implements Completion<Nothing> {

    private final Completion<Nothing> whole;
    private final boolean waitsForAll;
    private int open;
    private Optional<Failure> first = Optional.empty();

    /** Fails as soon as one fails. */
    Countdown(int count, Completion<Nothing> whole) {
        this(count, whole, false);
    }

    private Countdown(int count, Completion<Nothing> whole, boolean waitsForAll) {
        this.open = count;
        this.whole = whole;
        this.waitsForAll = waitsForAll;
    }

    /** Reports a failure only after all have completed. */
    static Countdown awaitingAll(int count, Completion<Nothing> whole) {
        return new Countdown(count, whole, true);
    }

    /** Starts a step for each item, and completes after all of them; at once if there are none. */
    static <T> void forEach(Collection<T> items, Completion<Nothing> whole, BiConsumer<T, Completion<Nothing>> step) {
        if (items.isEmpty()) {
            whole.onDone(Nothing.NOTHING);
            return;
        }
        Completion<Nothing> all = items.size() == 1 ? whole : awaitingAll(items.size(), whole);
        items.forEach(item -> step.accept(item, all));
    }

    @Override
    public void onDone(Nothing value) {
        open--;
        if (open > 0) {
            return;
        }
        if (first.isEmpty()) {
            whole.onDone(Nothing.NOTHING);
        } else if (waitsForAll) {
            whole.onFailed(first.get());
        }
    }

    @Override
    public void onFailed(Failure failure) {
        open--;
        boolean isFirst = first.isEmpty();
        if (isFirst) {
            first = Optional.of(failure);
        }
        if (waitsForAll ? open == 0 : isFirst) {
            whole.onFailed(first.orElse(failure));
        }
    }
}
