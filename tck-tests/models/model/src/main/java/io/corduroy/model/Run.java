package io.corduroy.model;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One execution of a history, on destinations of its own. */
abstract class Run {
    /** How long a due message may take while nothing else arrives. */
    static final long TIMEOUT_MS = 1000 * Long.getLong("model.patience", 60);

    private static final AtomicInteger RUNS = new AtomicInteger();

    /** Why a run failed, and the events until then. */
    record Failure(Throwable cause, String events) {}

    final History history;
    final Provider provider;
    final Options options;
    final Names names;
    final Trace trace = new Trace();
    private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
    private volatile boolean disrupted;

    Run(History history, Provider provider, Options options) {
        this.history = history;
        this.provider = provider;
        this.options = options;
        String prefix = "h" + Long.toUnsignedString(history.seed()) + "r" + RUNS.incrementAndGet();
        names = new Names(prefix, history.layout(), provider.anyWords(), provider.hasBindings());
    }

    /** Runs the history, and calls {@code atFault} at its fault step. */
    abstract void run(Runnable atFault);

    /** A run of the same kind, for another history. */
    abstract Run with(History other);

    /** Announces that a broker is about to be stopped or killed. */
    void onFault(boolean crash) {
        disrupted = true;
        trace.add(crash ? "a broker may crash from now on" : "the broker restarts");
    }

    /** Announces that a call can fail at any time, because a leader can step down. */
    final void onUnsteady() {
        disrupted = true;
    }

    /** Announces that the broker has gone. */
    void onFaultEnded() {
        trace.add("the fault is over");
    }

    final boolean stallsAfterRecovery(History.Mode listener) {
        return listener == History.Mode.INDIVIDUAL
                && options.has(Options.Effect.SMALL_PREFETCH)
                && provider.deviations().contains(Deviation.RECOVER_HIDES_DELIVERIES);
    }

    final boolean isDisrupted() {
        return disrupted;
    }

    final void fail(Throwable cause) {
        failure.compareAndSet(null, new Failure(cause, trace.toString()));
    }

    final boolean hasFailed() {
        return failure.get() != null;
    }

    final Optional<Failure> failure() {
        return Optional.ofNullable(failure.get());
    }
}
