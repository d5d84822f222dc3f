package io.corduroy.transport.loop;

import org.jspecify.annotations.Nullable;

/** The first error that may have left the links of a group of loops in an unknown state. Thread-safe. */
final class LoopFailure {
    private final Runnable onFailure;
    private volatile @Nullable Error first;
    private volatile boolean closing;

    LoopFailure(Runnable onFailure) {
        this.onFailure = onFailure;
    }

    /** Allocates nothing. */
    void set(Error error) {
        if (first == null) {
            first = error;
            onFailure.run();
        }
    }

    void onClosing() {
        closing = true;
    }

    /** Netty 4.1 only logs the error that ends a loop. */
    void onLoopEnded() {
        if (!closing) {
            set(new InternalError("an event loop has ended; see Netty's log"));
        }
    }

    @Nullable
    Error get() {
        return first;
    }
}
