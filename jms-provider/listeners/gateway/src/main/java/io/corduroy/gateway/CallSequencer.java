package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.server.listener.EngineHost;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a connection's calls take effect in order. A step waits for lookups, but usually not for the disk.
 *
 * <p>A call that may have to wait for other clients <i>steps aside</i>. Until it ends, the steps that depend on it are parked, and
 * all others go on.
 */
final class CallSequencer {
    private static final Caller ANY = () -> false;

    /** Says whether a step has to be parked. */
    interface Caller {
        /** Whether it needs the outcome of a call that has stepped aside. */
        boolean mustWait();

        /** Steps with the same owner keep their order. */
        default @Nullable Object owner() {
            return null;
        }

        /** A caller that waits only for its owner's earlier steps. */
        static Caller of(Object owner) {
            return new Owned(owner);
        }
    }

    private record Owned(Object owner) implements Caller {
        @Override
        public boolean mustWait() {
            return false;
        }
    }

    /** Running it lets the next step begin. */
    private final class Step implements Runnable {
        final Caller caller;
        final Consumer<? super Step> body;
        final UnfinishedCalls.Ticket ticket;

        Step(Caller caller, UnfinishedCalls.Kind kind, Consumer<? super Step> body) {
            this.caller = caller;
            this.body = body;
            this.ticket = backlog.add(kind);
        }

        @Override
        public void run() {
            host.run(advance);
            ticket.release();
        }
    }

    /** An awaited step that has begun. Only its first outcome counts. */
    private final class Call<T> {
        private final Completion<T> completion;
        private final Step step;
        private boolean ended;

        Call(Completion<T> completion, Step step) {
            this.completion = completion;
            this.step = step;
        }

        void stepAside() {
            if (!ended && aside.add(this)) {
                host.run(advance);
            }
        }

        void onDone(T value) {
            end(() -> completion.onDone(value));
        }

        void onFailed(Failure failure) {
            end(() -> completion.onFailed(failure));
        }

        private void end(Runnable report) {
            if (ended) {
                return;
            }
            ended = true;
            if (aside.remove(this)) {
                unpark();
                step.ticket.release();
            } else {
                step.run();
            }
            report.run();
        }
    }

    private final ArrayDeque<Step> waiting = new ArrayDeque<>(2);
    private final ArrayDeque<Step> parked = new ArrayDeque<>(0);
    private final Set<Object> parkedOwners = new HashSet<>(0);
    private final Set<Call<?>> aside = new LinkedHashSet<>(0);
    private final EngineHost host;
    private final UnfinishedCalls backlog;
    private final Runnable advance = this::advance;
    private boolean busy;

    CallSequencer(EngineHost host, UnfinishedCalls backlog) {
        this.host = host;
        this.backlog = backlog;
    }

    /** The step runs its argument, once, when the next one may begin. */
    void add(Consumer<Runnable> step) {
        add(ANY, step);
    }

    void add(Caller caller, Consumer<Runnable> step) {
        queue(new Step(caller, UnfinishedCalls.Kind.CALL, step));
    }

    /** The same for a call that has its own ticket of the backlog. */
    void addPart(Caller caller, Consumer<Runnable> step) {
        queue(new Step(caller, UnfinishedCalls.Kind.PART, step));
    }

    private void queue(Step step) {
        waiting.add(step);
        wake();
    }

    /** A step that the next one need not wait for. */
    void run(Runnable step) {
        run(ANY, step);
    }

    void run(Caller caller, Runnable step) {
        add(caller, done -> {
            step.run();
            done.run();
        });
    }

    /** A step whose outcome the next one waits for. */
    <T> void await(Completion<T> completion, Consumer<Completion<T>> step) {
        await(ANY, completion, (done, stepAside) -> step.accept(done));
    }

    /** The same, until the step runs its second argument to step aside. */
    <T> void await(Caller caller, Completion<T> completion, BiConsumer<Completion<T>, Runnable> step) {
        queue(new Step(caller, UnfinishedCalls.Kind.LOOKUP, begun -> {
            Call<T> call = new Call<>(completion, begun);
            step.accept(outside(Completion.of(call::onDone, call::onFailed)), call::stepAside);
        }));
    }

    /** Fails the calls that have stepped aside. Their own outcomes are dropped. */
    void abandonAside(Failure why) {
        List.copyOf(aside).forEach(call -> call.onFailed(why));
    }

    /** A step whose outcome only the end of the connection waits for. */
    <T> void start(Completion<T> completion, Consumer<Completion<T>> step) {
        start(ANY, completion, step);
    }

    <T> void start(Caller caller, Completion<T> completion, Consumer<Completion<T>> step) {
        UnfinishedCalls.Ticket ticket = backlog.add(UnfinishedCalls.Kind.CALL);
        addPart(caller, done -> {
            step.accept(outside(completion.precededBy(ticket::release)));
            done.run();
        });
    }

    /** Passes an outcome on after the engine's call has returned. */
    <T> Completion<T> outside(Completion<T> completion) {
        return Completion.of(
                value -> host.run(() -> completion.onDone(value)),
                failure -> host.run(() -> completion.onFailed(failure)));
    }

    private void unpark() {
        while (!parked.isEmpty()) {
            waiting.addFirst(parked.removeLast());
        }
        parkedOwners.clear();
        wake();
    }

    private void wake() {
        if (!busy) {
            busy = true;
            host.run(advance);
        }
    }

    private void advance() {
        Step step = waiting.poll();
        while (step != null && !aside.isEmpty() && park(step)) {
            step = waiting.poll();
        }
        busy = step != null;
        if (step != null) {
            step.body.accept(step);
        }
    }

    private boolean park(Step step) {
        Object owner = step.caller.owner();
        if (!parkedOwners.contains(owner) && !step.caller.mustWait()) {
            return false;
        }
        parked.add(step);
        if (owner != null) {
            parkedOwners.add(owner);
        }
        return true;
    }
}
