package io.corduroy.client.send;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.transport.loop.Log;
import jakarta.jms.CompletionListener;
import jakarta.jms.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Reports a session's completed sends to their listeners, in send order over all partitions, and frees their room in the
 * window. Sends that complete together are reported together, so that each thread is woken once. Thread-safe.
 */
public final class SendCompletions {
    private static final Log LOG = Log.of(SendCompletions.class);

    /** A send with a completion listener. */
    public static final class Call {
        private final CompletionListener listener;
        private final Message message;
        private boolean done;
        private @Nullable Failure failure;

        private Call(CompletionListener listener, Message message) {
            this.listener = listener;
            this.message = message;
        }

        private void run() {
            try {
                if (failure == null) {
                    listener.onCompletion(message);
                } else {
                    listener.onException(message, JmsExceptions.of(failure));
                }
            } catch (RuntimeException | Error e) {
                LOG.error("a completion listener failed", e);
            }
        }
    }

    private final SendWindow window;
    private final Executor afterBurst;
    private final Executor sessionThread;
    private final Runnable report = this::report;

    // Guarded by this
    private final ArrayDeque<Call> calls = new ArrayDeque<>();
    private final List<Completion<Nothing>> whenQueued = new ArrayList<>(0);
    private int completed;
    private long completedBytes;

    /**
     * @param afterBurst runs a task when no further sends are about to complete
     * @param sessionThread runs the listeners, in order
     */
    public SendCompletions(SendWindow window, Executor afterBurst, Executor sessionThread) {
        this.window = window;
        this.afterBurst = afterBurst;
        this.sessionThread = sessionThread;
    }

    /** Reserves the next place in the order of the listeners' calls. */
    public synchronized Call expect(CompletionListener listener, Message message) {
        Call call = new Call(listener, message);
        calls.add(call);
        return call;
    }

    /** Reports a send that has succeeded and holds no room in the window. */
    public synchronized void completeNow(CompletionListener listener, Message message) {
        expect(listener, message).done = true;
        queueCalls();
    }

    /**
     * A send that holds room in the window has ended.
     *
     * @param call null if it has no listener
     * @param failure null if it was confirmed
     */
    public void complete(int bytes, @Nullable Call call, @Nullable Failure failure) {
        boolean first;
        synchronized (this) {
            if (call != null) {
                call.done = true;
                call.failure = failure;
            }
            completedBytes += bytes;
            first = ++completed == 1;
        }
        if (first) {
            afterBurst.execute(report);
        }
    }

    /** The calls are queued first: a closing session waits for an empty window, then for the queued calls (7.3.4). */
    private void report() {
        int count = 0;
        long bytes = 0;
        try {
            synchronized (this) {
                count = completed;
                bytes = completedBytes;
                completed = 0;
                completedBytes = 0;
                queueCalls();
            }
        } finally {
            window.release(count, bytes);
        }
    }

    private void queueCalls() {
        if (calls.isEmpty() || !calls.element().done) {
            return;
        }
        List<Call> due = new ArrayList<>();
        while (!calls.isEmpty() && calls.element().done) {
            due.add(calls.remove());
        }
        try {
            sessionThread.execute(() -> runAll(due));
        } finally {
            if (calls.isEmpty()) {
                whenQueued.forEach(each -> each.onDone(Nothing.NOTHING));
                whenQueued.clear();
            }
        }
    }

    /** An interrupt that one listener leaves behind must not fail the next, but is kept for the thread's owner. */
    private static void runAll(List<Call> due) {
        boolean interrupted = false;
        for (Call call : due) {
            call.run();
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Completes when the call of every listener is queued. */
    public synchronized void whenQueued(Completion<Nothing> completion) {
        if (calls.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
        } else {
            whenQueued.add(completion);
        }
    }

    public synchronized boolean isEmpty() {
        return calls.isEmpty();
    }
}
