package io.corduroy.client.engine;

import java.util.function.Consumer;

/**
 * Callback for the outcome of a request. Exactly one of the methods is called, once, within a call into the engine.
 *
 * @param <T> what the request yields
 */
public interface Completion<T> {

    /** The request has succeeded, and is durable if it has to be. */
    void onDone(T value);

    /** The request was rejected or its outcome is unknown: see {@link Failure#kind()}. */
    void onFailed(Failure failure);

    /** Whether a caller waits for the outcome. */
    default boolean isAwaited() {
        return true;
    }

    /** Returns a completion that ignores the outcome. */
    static <T> Completion<T> ignored() {
        return new Completion<>() {
            @Override
            public void onDone(T value) {
                // ignored
            }

            @Override
            public void onFailed(Failure failure) {
                // ignored
            }

            @Override
            public boolean isAwaited() {
                return false;
            }
        };
    }

    /** Returns a completion that calls one of two functions. */
    static <T> Completion<T> of(Consumer<? super T> done, Consumer<Failure> failed) {
        return new Completion<>() {
            @Override
            public void onDone(T value) {
                done.accept(value);
            }

            @Override
            public void onFailed(Failure failure) {
                failed.accept(failure);
            }
        };
    }

    /** A completion that runs an action, whatever the outcome, and then passes the outcome to this one. */
    default Completion<T> precededBy(Runnable action) {
        return of(
                value -> {
                    action.run();
                    onDone(value);
                },
                failure -> {
                    action.run();
                    onFailed(failure);
                });
    }

    /** The completion of an earlier step: its result goes to {@code next}, its failure to this one. */
    default <S> Completion<S> after(Consumer<? super S> next) {
        return of(next, this::onFailed);
    }
}
