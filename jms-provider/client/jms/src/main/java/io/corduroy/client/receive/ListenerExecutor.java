package io.corduroy.client.receive;

import io.corduroy.client.link.BrokerWait;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.transport.loop.Log;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a session's listener calls (Jakarta Messaging 3.1, 6.2.7). They run on the session's thread, which it
 * borrows while it has work, or on an application server's thread within {@link jakarta.jms.Session#run}.
 */
public final class ListenerExecutor {

    private static final Log LOG = Log.of(ListenerExecutor.class);

    /** How often a closing thread checks a listener; a shorter wait for the broker counts as work. */
    private static final long CHECK_MS = 50;

    private final DeliveryGate gate;
    private final Source source;
    private final String threadName;
    private final SerialTask task;

    // Guarded by the gate's lock
    private final ArrayDeque<Runnable> callbacks = new ArrayDeque<>();
    private @Nullable Thread thread;
    private @Nullable Thread listening;
    /** Whether a message listener was ever set. */
    private boolean listens;
    /** Whether the current thread was borrowed before that, and may have the wrong class loader. */
    private boolean changesThread;

    private long turnCount;
    private boolean inCallback;
    /** A stop or close no longer waits for the current turn. */
    private boolean abandoned;

    /** Whether the current turn is within onMessage, and not before or after it. */
    private volatile boolean inOnMessage;

    /** Where the session's thread finds its work; called with the lock held. */
    public interface Source {
        /** The next call of a message listener; null if there is none. */
        @Nullable
        Runnable next();

        /** False if neither {@link #next} nor {@link #onIdle} would do anything. */
        default boolean hasWork() {
            return true;
        }

        /** Called when the thread has run out of work. */
        void onIdle();

        /** An error has cut the session's own work short. Must not block or allocate. */
        void onError(Error error);
    }

    public ListenerExecutor(DeliveryGate gate, Source source, String threadName) {
        this.gate = gate;
        this.source = source;
        this.threadName = threadName;
        this.task = new SerialTask(gate.lock, this::hasWork, this::serve, source::onError);
        gate.onSignal(task::wake);
    }

    /** Whether the caller is within a message listener of this session. */
    public boolean isInListener() {
        synchronized (gate.lock) {
            return listening == Thread.currentThread();
        }
    }

    /** Whether the caller is within a completion listener of this session. */
    public boolean isInCallback() {
        synchronized (gate.lock) {
            return inCallback && thread == Thread.currentThread();
        }
    }

    /** Whether no listener or callback is running. With the lock held. */
    public boolean isIdle() {
        return listening == null && !inCallback;
    }

    // Waiting for listeners

    private boolean isListenedElsewhere() {
        return listening != null && listening != Thread.currentThread();
    }

    /** False inside a message listener of this session, because the callbacks run after it. */
    private boolean hasCallbacksElsewhere() {
        return !task.hasFailed()
                && thread != Thread.currentThread()
                && listening != Thread.currentThread()
                && (inCallback || !callbacks.isEmpty());
    }

    /** Waits for the listener call that another thread is making, but not for calls that begin later. */
    public void awaitQuiet(CloseDeadline deadline) {
        synchronized (gate.lock) {
            long running = turnCount;
            awaitWhile(() -> isListenedElsewhere() && turnCount == running, deadline);
        }
    }

    /** Waits until all queued callbacks have run; returns at once on the session's thread. */
    public void awaitCallbacks() {
        synchronized (gate.lock) {
            gate.awaitWhile(this::hasCallbacksElsewhere);
        }
    }

    /** Waits until no listener is running and no callback is queued. */
    public void awaitEnd(CloseDeadline deadline) {
        awaitWhile(() -> isListenedElsewhere() || hasCallbacksElsewhere(), deadline);
    }

    /**
     * The application's code is always waited for (6.1.5, 6.1.8). A turn that only waits for the broker, for a large body
     * or an acknowledgment, is abandoned at the deadline.
     */
    private void awaitWhile(BooleanSupplier busy, CloseDeadline deadline) {
        synchronized (gate.lock) {
            while (busy.getAsBoolean()) {
                Thread working = listening != null ? listening : thread;
                long blockedMs = working == null ? 0 : BrokerWait.elapsedMs(working);
                if (deadline.remainingMs() == 0) {
                    if (blockedMs >= CHECK_MS && !inOnMessage && !inCallback) {
                        abandoned = true;
                        return;
                    }
                    deadline.onListenerOverdue(blockedMs);
                }
                long startNs = System.nanoTime();
                gate.awaitWhile(busy, CHECK_MS);
                if (blockedMs < CHECK_MS) {
                    deadline.onListenerWorked(System.nanoTime() - startNs);
                }
            }
        }
    }

    /** With the lock held, before onMessage. False if the turn was abandoned: then the listener must not be called. */
    public boolean enterOnMessage() {
        inOnMessage = !abandoned;
        return !abandoned;
    }

    public void leaveOnMessage() {
        inOnMessage = false;
    }

    /** Waits until all queued callbacks have run. Inside a message listener, runs them on the calling thread. */
    public void finishCallbacks() {
        for (Runnable next = nextForListener(); next != null; next = nextForListener()) {
            try {
                next.run();
            } catch (RuntimeException | Error e) {
                LOG.error("a completion listener failed: session={}", threadName, e);
            } finally {
                synchronized (gate.lock) {
                    inCallback = false;
                }
            }
        }
        awaitCallbacks();
    }

    private @Nullable Runnable nextForListener() {
        synchronized (gate.lock) {
            Runnable next = isInListener() ? callbacks.poll() : null;
            inCallback |= next != null;
            return next;
        }
    }

    // An application server's thread

    /**
     * Waits until the session may deliver and no listener is running, then takes the next item. The caller counts as
     * the running listener until {@link #endTurn}.
     *
     * @return empty if there is no item, or the session is closed or fenced
     */
    public <T> Optional<T> beginTurn(Queue<T> from) {
        boolean interrupted = false;
        try {
            synchronized (gate.lock) {
                while (!gate.isClosed() && !from.isEmpty() && listening != Thread.currentThread()) {
                    if (gate.fence.pausesListeners()) {
                        break;
                    }
                    if (gate.isOpen() && listening == null && !inCallback) {
                        listening = Thread.currentThread();
                        turnCount++;
                        return Optional.ofNullable(from.poll());
                    }
                    interrupted |= gate.waitOnce(0);
                }
                return Optional.empty();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public void endTurn() {
        synchronized (gate.lock) {
            listening = null;
            abandoned = false;
            gate.signal();
        }
    }

    // The session's thread

    /** A message listener was set. The first caller's context class loader becomes that of the session's listeners. */
    public void ensureThread() {
        synchronized (gate.lock) {
            if (!listens) {
                task.useLoader(Thread.currentThread().getContextClassLoader());
                listens = true;
                changesThread = task.isScheduled();
            }
            gate.signal();
        }
    }

    /** Queues a callback for the session's thread. Callbacks run in order. */
    public void callBack(Runnable callback) {
        synchronized (gate.lock) {
            callbacks.add(callback);
            gate.notifyWaiters();
        }
        task.wake();
    }

    /** Borrows a thread if the session has work and no thread. */
    public void wake() {
        task.wake();
    }

    /** The session is closed. Callbacks still run. */
    public void close() {
        task.close();
    }

    private boolean hasWork() {
        return !callbacks.isEmpty() || (listens && listening == null && !gate.isClosed() && source.hasWork());
    }

    private void serve() {
        while (true) {
            try {
                serveUntilIdle();
                return;
            } catch (RuntimeException | Error e) {
                source.onError(e instanceof Error error ? error : new AssertionError(e));
                synchronized (gate.lock) {
                    if (listening == Thread.currentThread() || inCallback) {
                        endCall();
                    }
                    gate.waitOnce(CHECK_MS);
                }
            }
        }
    }

    private void serveUntilIdle() {
        Runnable next = awaitNext(false);
        while (next != null) {
            boolean returned = false;
            try {
                next.run();
                returned = true;
            } catch (RuntimeException e) {
                endCall(); // first, since logging can fail too when memory is short
                LOG.error("a listener's call failed: session={}", threadName, e);
            }
            Thread.interrupted(); // an interrupt that one listener leaves behind must not fail the next
            next = awaitNext(returned);
        }
    }

    private void leaveThread() {
        thread = null;
        task.onIdle();
    }

    private void endCall() {
        synchronized (gate.lock) {
            inCallback = false;
            listening = null;
            abandoned = false;
            gate.signal();
        }
    }

    /**
     * Returns the next call, or null after giving the thread up.
     *
     * @param returned whether to end this thread's call first, which saves taking the lock twice
     */
    private @Nullable Runnable awaitNext(boolean returned) {
        synchronized (gate.lock) {
            if (returned) {
                endCall();
            }
            thread = Thread.currentThread();
            while (true) {
                if (changesThread) {
                    changesThread = false;
                    leaveThread();
                    task.wake();
                    return null;
                }
                if (listening == null) {
                    Runnable callback = callbacks.poll();
                    if (callback != null) {
                        inCallback = true;
                        return callback;
                    }
                }
                if (gate.isClosed() && callbacks.isEmpty()) {
                    leaveThread();
                    return null;
                }
                if (listens && listening == null) {
                    Runnable call = source.next();
                    if (call != null) {
                        listening = Thread.currentThread();
                        turnCount++;
                        return call;
                    }
                }
                source.onIdle();
                // A global transaction that spans listener calls is bound to its thread.
                if (callbacks.isEmpty() && !gate.fence.involvesCurrentThread()) {
                    leaveThread();
                    return null;
                }
                if (gate.waitOnce(0)) {
                    LOG.deferred().debug("the thread of session {} was interrupted and continues", threadName);
                }
            }
        }
    }
}
