package io.corduroy.client.link;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs an engine's commands and events one at a time, and each thread's commands in order. The event loop runs queued commands
 * in bursts. An application thread may run its own command while the engine is idle, but never waits for the engine's lock.
 *
 * <p>After an {@link Error} the engine's state is unknown. It then gets no events, and commands wait until the {@link ErrorWatch}
 * has ended it. That thread runs them from then on, and they fail.
 */
final class EngineExecutor {
    private static final Log LOG = Log.of(EngineExecutor.class);

    private record Deferred(Consumer<ClientEngine> command) implements Consumer<ClientEngine> {
        @Override
        public void accept(ClientEngine engine) {
            command.accept(engine);
        }
    }

    private final ClientLoop shared;
    private final Loop loop;
    private final ClientEngine engine;
    private final Runnable onTurnStart;
    private final Consumer<ClientEngine> onTurnEnd;
    private final ConcurrentLinkedQueue<Consumer<ClientEngine>> commands = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainAsked = new AtomicBoolean();
    private final AtomicBoolean deferring = new AtomicBoolean();
    private final Runnable endDeferral = this::endDeferral;
    private final Runnable drain = this::drain;
    private final Runnable endTurn = this::endTurn;

    /** The loop holds it from its first event of a turn to the end of that turn. */
    private volatile ReentrantLock lock = new ReentrantLock();

    private volatile @Nullable Error error;

    // Guarded by the lock
    private boolean heldByLoop;
    /** The command that the error has cut short. Its caller may still wait. */
    private @Nullable Consumer<ClientEngine> interrupted;

    private List<Runnable> afterTurn = new ArrayList<>(); // guarded by the lock

    /** The actions run before and after each burst of commands and events, with the lock held. */
    EngineExecutor(ClientLoop shared, ClientEngine engine, Runnable onTurnStart, Runnable onTurnEnd) {
        this.onTurnStart = onTurnStart;
        this.shared = shared;
        this.loop = shared.loop();
        this.engine = engine;
        this.onTurnEnd = unused -> onTurnEnd.run();
    }

    /** Any thread. Allocates nothing. */
    void onError(Error cause) {
        if (error == null) {
            error = cause;
        }
        shared.watch.wake();
    }

    /** The first error of this connection or of its loops; null if there was none. */
    @Nullable
    Error error() {
        Error ofLoops = shared.group.failure();
        if (error == null && ofLoops != null) {
            error = ofLoops;
        }
        return error;
    }

    /** Runs an action that ends the engine, and then the waiting commands. Returns false if the engine is busy. */
    boolean finish(Runnable end) {
        if (shared.group.failure() != null) {
            shared.group.close();
            if (heldByLoop && shared.group.hasEnded()) {
                heldByLoop = false;
                lock = new ReentrantLock();
            }
        }
        if (!lock.tryLock()) {
            return false;
        }
        try {
            end.run();
            Consumer<ClientEngine> command = interrupted == null ? commands.poll() : interrupted;
            interrupted = null;
            for (; command != null; command = commands.poll()) {
                run(command);
            }
            return true;
        } finally {
            unlock();
        }
    }

    void post(Consumer<ClientEngine> command) {
        commands.add(command);
        askDrain();
    }

    /** Queues a command without waking the loop. It runs with the next command, on that one's thread, or after a millisecond. */
    void defer(Consumer<ClientEngine> command) {
        commands.add(new Deferred(command));
        if (error != null) {
            shared.watch.wake();
        } else if (!deferring.get() && deferring.compareAndSet(false, true)) {
            try {
                shared.defer(endDeferral);
            } catch (Error e) {
                onError(e);
            }
        }
    }

    boolean hasDeferred() {
        return commands.peek() instanceof Deferred;
    }

    /** Lets the loop run the deferred commands now. */
    void flush() {
        if (deferring.get() && !commands.isEmpty()) {
            askDrain();
        }
    }

    private void endDeferral() {
        deferring.set(false);
        if (!commands.isEmpty()) {
            drain();
        }
    }

    private void askDrain() {
        if (error != null) {
            shared.watch.wake();
        } else if (!drainAsked.get() && drainAsked.compareAndSet(false, true)) {
            try {
                loop.execute(drain);
            } catch (RejectedExecutionException e) {
                LOG.debug("the loop has been stopped; the connection is closed", e);
            } catch (Error e) {
                onError(e);
            }
        }
    }

    /** Runs a command on the calling thread, as a turn of its own, unless the engine has other work. */
    boolean tryRun(Consumer<ClientEngine> command) {
        if (loop.inLoop() || lock.isLocked() || lock.hasQueuedThreads() || !lock.tryLock()) {
            return false;
        }
        try {
            Log.deferOnThisThread(true); // the loop may wait for this lock
            if (drainAsked.get()) {
                return false;
            }
            startTurn();
            while (error == null && hasDeferred()) {
                run(commands.remove());
            }
            boolean isNext = error == null && commands.isEmpty();
            if (isNext) {
                run(command);
            }
            runTurnEnd();
            return isNext;
        } finally {
            unlock();
            Log.deferOnThisThread(false);
        }
    }

    /** Runs a task when the caller's turn has ended and the engine is free; at once if the caller has no turn. */
    void afterTurn(Runnable task) {
        if (lock.isHeldByCurrentThread()) {
            afterTurn.add(task);
        } else {
            task.run();
        }
    }

    private void unlock() {
        if (afterTurn.isEmpty()) {
            lock.unlock();
            return;
        }
        List<Runnable> due = afterTurn;
        try {
            afterTurn = new ArrayList<>(2);
        } catch (Error e) {
            onError(e); // the tasks run after the engine has ended
            return;
        } finally {
            lock.unlock();
        }
        for (int i = 0; i < due.size(); i++) {
            try {
                due.get(i).run();
            } catch (Error e) {
                onError(e);
            } catch (RuntimeException e) {
                LOG.error("a client task failed", e); // later tasks belong to other sessions
            }
        }
    }

    /** Gives the event loop the engine until the end of its turn. Returns false after an error: the event must be dropped. */
    @SuppressWarnings("LockNotBeforeTry") // endTurn unlocks
    boolean enter() {
        if (error == null && !lock.isHeldByCurrentThread()) {
            try {
                loop.atEndOfTurn(endTurn);
                lock.lock();
                heldByLoop = true;
                startTurn();
            } catch (Error e) {
                onError(e);
            }
        }
        return error == null;
    }

    private void startTurn() {
        try {
            onTurnStart.run();
        } catch (Error e) {
            onError(e);
        }
    }

    private void endTurn() {
        if (lock.isHeldByCurrentThread()) {
            try {
                runTurnEnd();
            } finally {
                heldByLoop = false;
                unlock();
            }
        }
    }

    private void runTurnEnd() {
        if (error == null) {
            run(onTurnEnd);
        }
    }

    private void drain() {
        if (lock.isHeldByCurrentThread()) {
            startTurn(); // the process may have been frozen within this turn
        }
        enter();
        drainAsked.set(false);
        Consumer<ClientEngine> command;
        while (error == null && (command = commands.poll()) != null) {
            run(command);
        }
    }

    private void run(Consumer<ClientEngine> command) {
        try {
            command.accept(engine);
        } catch (Error e) {
            interrupted = error == null && command != onTurnEnd ? command : interrupted;
            onError(e);
        } catch (RuntimeException e) {
            LOG.error("a client command failed", e); // later commands belong to other callers
        }
    }
}
