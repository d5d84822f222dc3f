package io.corduroy.client.link;

import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.SharedThread;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Fails the connections whose state is unknown after an {@link Error}. Its thread starts with the loops, since none can start
 * while the heap is full. It allocates nothing until it has emptied their prefetch buffers, and retries while memory is short.
 */
final class ErrorWatch {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STOP_TIMEOUT_MS = 1_000;

    private final List<ConnectionCore> cores = new ArrayList<>(); // guarded by this
    private final Thread thread = SharedThread.of(this::run, "corduroy-error-watch");
    private final Runnable afterPass;
    private volatile boolean stopped;

    /** @param afterPass runs on its thread whenever that was woken */
    ErrorWatch(Runnable afterPass) {
        this.afterPass = afterPass;
    }

    void start() {
        thread.start();
    }

    void stop() {
        stopped = true;
        wake();
        try {
            if (Thread.currentThread() != thread) {
                thread.join(STOP_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Allocates nothing. */
    void wake() {
        LockSupport.unpark(thread);
    }

    synchronized void add(ConnectionCore core) {
        cores.add(core);
    }

    synchronized void remove(ConnectionCore core) {
        cores.remove(core);
    }

    private synchronized int count() {
        return cores.size();
    }

    private synchronized @Nullable ConnectionCore at(int index) {
        return index < cores.size() ? cores.get(index) : null;
    }

    private void run() {
        Log.deferOnThisThread(true);
        LockSupport.park();
        while (!stopped) {
            Thread.interrupted();
            if (pass()) {
                LockSupport.park();
            } else {
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    /** Goes backwards, so that a removal hides no other connection. Returns false if it has to be repeated. */
    private boolean pass() {
        try {
            for (int i = count() - 1; i >= 0; i--) {
                ConnectionCore core = at(i);
                if (core != null && core.hasError()) {
                    core.discardPrefetch();
                }
            }
            boolean done = true;
            for (int i = count() - 1; i >= 0; i--) {
                ConnectionCore core = at(i);
                done &= core == null || !core.hasError() || core.failAfterError();
            }
            afterPass.run();
            return done;
        } catch (RuntimeException | Error e) {
            return false; // logging would need memory too
        }
    }
}
