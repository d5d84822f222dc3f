package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.server.listener.EngineHost;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Lets a connection's calls take effect in order. A step waits for lookups, but usually not for the disk. */
final class Steps {
    private final ArrayDeque<Consumer<Runnable>> waiting = new ArrayDeque<>(2);
    private final EngineHost host;
    private final Backlog backlog;
    private final Runnable advance = this::advance;
    private final Runnable next = this::next;
    private boolean busy;

    Steps(EngineHost host, Backlog backlog) {
        this.host = host;
        this.backlog = backlog;
    }

    /** The step runs its argument, once, when the next one may begin. */
    void add(Consumer<Runnable> step) {
        waiting.add(step);
        backlog.add(0);
        if (!busy) {
            busy = true;
            host.run(advance);
        }
    }

    /** A step that the next one need not wait for. */
    void run(Runnable step) {
        add(done -> {
            step.run();
            done.run();
        });
    }

    /** A step whose outcome the next one waits for. */
    <T> void await(Completion<T> completion, Consumer<Completion<T>> step) {
        backlog.countLookups(1);
        add(done -> step.accept(outside(completion.precededBy(() -> {
            backlog.countLookups(-1);
            done.run();
        }))));
    }

    /** A step whose outcome only the end of the connection waits for. */
    <T> void start(Completion<T> completion, Consumer<Completion<T>> step) {
        backlog.add(0);
        run(() -> step.accept(outside(completion.precededBy(() -> backlog.remove(0)))));
    }

    /** Passes an outcome on after the engine's call has returned. */
    <T> Completion<T> outside(Completion<T> completion) {
        return Completion.of(
                value -> host.run(() -> completion.onDone(value)),
                failure -> host.run(() -> completion.onFailed(failure)));
    }

    private void next() {
        host.run(advance);
        backlog.remove(0);
    }

    private void advance() {
        Consumer<Runnable> step = waiting.poll();
        busy = step != null;
        if (step != null) {
            step.accept(next);
        }
    }
}
