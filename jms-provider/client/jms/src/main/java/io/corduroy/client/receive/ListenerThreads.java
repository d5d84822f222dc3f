package io.corduroy.client.receive;

import io.corduroy.transport.loop.Log;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The daemon threads that call the listeners of one application, identified by its context class loader. They end with
 * the pool's last user, so that neither they nor their thread-locals keep that loader in memory. Thread-safe.
 *
 * <p>A task goes to a thread that became idle recently. If none is idle, it waits, and threads are added one after the
 * other until no task waits. Their number has no limit, because listeners may block until another one has run.
 */
@SuppressWarnings("JdkObsolete") // an ArrayDeque loses its elements if it cannot grow on a full heap
final class ListenerThreads {
    private static final Log LOG = Log.of(ListenerThreads.class);

    /** Further threads pause before their first task, so that a burst of short calls does not start thousands. */
    private static final int PROMPT_THREADS = 32;

    /** Only the threads that became idle last are searched for a task's own, so that the others can end. */
    private static final int PREFERRED_THREADS = 8;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MAX_PAUSES = 10;
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final IdentityHashMap<@Nullable ClassLoader, ListenerThreads> BY_LOADER = new IdentityHashMap<>();
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final @Nullable ClassLoader loader;
    private final long keepAliveNs;
    private int userCount; // guarded by BY_LOADER
    private volatile boolean unused;

    // Guarded by this
    private final Deque<Runnable> waiting = new LinkedList<>();
    private final LinkedList<Worker> idle = new LinkedList<>();
    private int threadCount;
    private long takenCount;
    /** Whether a new thread has yet to look for its first task. */
    private boolean growing;

    private boolean warned;

    ListenerThreads(@Nullable ClassLoader loader, long keepAliveNs) {
        this.keepAliveNs = keepAliveNs;
        this.loader = loader;
    }

    /** Pair each call with {@link #release}. */
    static ListenerThreads acquire(@Nullable ClassLoader loader) {
        synchronized (BY_LOADER) {
            ListenerThreads pool = BY_LOADER.computeIfAbsent(loader, key -> new ListenerThreads(key, KEEP_ALIVE_NS));
            pool.userCount++;
            return pool;
        }
    }

    /** A pool without users still runs tasks, but keeps no idle thread. */
    void release() {
        synchronized (BY_LOADER) {
            if (--userCount > 0) {
                return;
            }
            BY_LOADER.remove(loader);
        }
        unused = true;
        synchronized (this) {
            idle.forEach(worker -> LockSupport.unpark(worker.thread));
        }
    }

    /** @throws OutOfMemoryError if there is no thread and none can start; the task then does not run */
    void execute(Runnable task) {
        Worker worker;
        synchronized (this) {
            worker = takeIdle(task);
            if (worker == null) {
                grow();
                waiting.add(task);
                return;
            }
            worker.assigned = task;
        }
        LockSupport.unpark(worker.thread);
    }

    /**
     * Prefers the thread that ran the task last. The operating system wakes a thread sooner if it has used little CPU,
     * so short completion callbacks would otherwise be delayed for what another session's listener has used.
     */
    private @Nullable Worker takeIdle(Runnable task) {
        for (int i = idle.size() - 1; i >= Math.max(0, idle.size() - PREFERRED_THREADS); i--) {
            if (idle.get(i).lastTaskHash == System.identityHashCode(task)) {
                return idle.remove(i);
            }
        }
        return idle.pollLast();
    }

    private void grow() {
        if (growing) {
            return;
        }
        try {
            new Worker(threadCount >= PROMPT_THREADS).thread.start();
            threadCount++;
            growing = true;
        } catch (OutOfMemoryError e) {
            if (threadCount == 0) {
                throw e;
            }
            warnOnce(e);
        }
    }

    private void warnOnce(OutOfMemoryError cause) {
        try {
            if (!warned) {
                LOG.deferred()
                        .warn("cannot start a thread; listeners wait for a free one: threads={}", threadCount, cause);
                warned = true;
            }
        } catch (OutOfMemoryError e) {
            // The heap is full. The next failure tries again.
        }
    }

    private synchronized long takenCount() {
        return takenCount;
    }

    /** The thread inherits nothing from the one that happens to start it, which may belong to another application. */
    @SuppressWarnings({"removal", "ThreadPriorityCheck"}) // until Java 24 it would keep the classes on that one's stack
    private Thread newThread(Runnable task) {
        return AccessController.doPrivileged((PrivilegedAction<Thread>) () -> {
            Thread thread = new Thread(null, task, "corduroy-session-" + NUMBERS.incrementAndGet(), 0, false);
            thread.setDaemon(true);
            thread.setPriority(Thread.NORM_PRIORITY);
            thread.setContextClassLoader(loader);
            return thread;
        });
    }

    private final class Worker {
        private final Thread thread;
        private volatile @Nullable Runnable assigned;
        /** A reference would keep a closed session in memory. */
        private int lastTaskHash;

        Worker(boolean pauses) {
            thread = newThread(() -> work(pauses));
        }

        private void work(boolean pauses) {
            if (pauses) {
                pauseWhileOthersProgress();
            }
            boolean first = true;
            while (runNext(first)) {
                first = false;
            }
        }

        private void pauseWhileOthersProgress() {
            long before = -1;
            for (int i = 0; i < MAX_PAUSES && before != takenCount(); i++) {
                before = takenCount();
                LockSupport.parkNanos(PAUSE_NS);
            }
        }

        /** A method of its own, so that an idle thread does not refer to its last task. */
        private boolean runNext(boolean first) {
            Runnable task = next(first);
            if (task == null) {
                return false;
            }
            Thread.interrupted();
            lastTaskHash = System.identityHashCode(task);
            task.run();
            if (thread.getContextClassLoader() != loader) {
                thread.setContextClassLoader(loader);
            }
            return true;
        }

        private @Nullable Runnable next(boolean first) {
            synchronized (ListenerThreads.this) {
                growing &= !first;
                Runnable task = waiting.poll();
                if (task != null) {
                    takenCount++;
                    if (!waiting.isEmpty()) {
                        grow();
                    }
                    return task;
                }
                try {
                    idle.add(this);
                } catch (OutOfMemoryError e) {
                    threadCount--; // no task waits, so this thread can end
                    return null;
                }
            }
            return awaitAssigned();
        }

        private @Nullable Runnable awaitAssigned() {
            long endNs = System.nanoTime() + keepAliveNs;
            for (long leftNs = keepAliveNs;
                    assigned == null && !unused && leftNs > 0;
                    leftNs = endNs - System.nanoTime()) {
                Thread.interrupted();
                LockSupport.parkNanos(leftNs);
            }
            if (assigned == null) {
                synchronized (ListenerThreads.this) {
                    if (idle.remove(this)) {
                        threadCount--;
                    }
                }
            }
            Runnable task = assigned;
            assigned = null;
            return task;
        }
    }
}
