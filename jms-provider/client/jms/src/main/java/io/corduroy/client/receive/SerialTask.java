package io.corduroy.client.receive;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The work of a session or connection consumer. It has one of the {@link ListenerThreads} from {@link #wake} until
 * {@link #onIdle}, and none otherwise. Guarded by its owner's lock.
 */
public final class SerialTask {
    private final Object lock;
    private final BooleanSupplier hasWork;
    private final Runnable work;
    private final Consumer<Error> onError;

    private @Nullable ListenerThreads pool;
    private boolean closed;
    private boolean failed;
    private volatile boolean scheduled;

    /**
     * @param hasWork called with the lock held
     * @param work calls {@link #onIdle} and returns when it has nothing to do; must not throw
     * @param onError told if no thread can be started
     */
    public SerialTask(Object lock, BooleanSupplier hasWork, Runnable work, Consumer<Error> onError) {
        this.lock = lock;
        this.hasWork = hasWork;
        this.work = work;
        this.onError = onError;
    }

    /** With the lock held: chooses the context class loader of later runs. The default is this library's loader. */
    ListenerThreads useLoader(@Nullable ClassLoader loader) {
        ListenerThreads acquired = ListenerThreads.acquire(loader);
        ListenerThreads surplus = closed ? acquired : pool;
        pool = acquired;
        if (surplus != null) {
            surplus.release();
        }
        return acquired;
    }

    /**
     * Call after every change that may create work. Frequent callers release the lock first, or the woken thread
     * would block on it.
     */
    public void wake() {
        if (scheduled) {
            return; // the work looks again, with the lock held, before it becomes idle
        }
        boolean claimed = false;
        try {
            ListenerThreads threads;
            synchronized (lock) {
                if (scheduled || !hasWork.getAsBoolean()) {
                    return;
                }
                claimed = true;
                scheduled = true;
                failed = false;
                threads = pool != null ? pool : useLoader(SerialTask.class.getClassLoader());
            }
            threads.execute(work);
        } catch (Error e) {
            if (claimed) {
                onNotStarted();
            }
            onError.accept(e);
        }
    }

    private void onNotStarted() {
        synchronized (lock) {
            scheduled = false;
            failed = true;
            lock.notifyAll();
        }
    }

    boolean isScheduled() {
        return scheduled;
    }

    /** With the lock held: whether the last wake-up found no thread, so that nobody should wait for the work. */
    boolean hasFailed() {
        return failed;
    }

    /** The work has found nothing to do, and has held the lock since it looked. */
    public void onIdle() {
        scheduled = false;
    }

    /** Lets idle threads end. Remaining and later work still runs. */
    public void close() {
        synchronized (lock) {
            ListenerThreads held = closed ? null : pool;
            closed = true;
            if (held != null) {
                held.release();
            }
        }
    }
}
