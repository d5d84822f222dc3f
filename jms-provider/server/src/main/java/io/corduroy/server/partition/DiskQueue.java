package io.corduroy.server.partition;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work that blocks on a disk, begun in order of arrival by one thread or several. They are never interrupted (an interrupt would
 * close the file channel for everybody) and end when the queue is closed and what was asked of it is done.
 *
 * <p>A task goes to the thread that was busy last, and a thread is started when all others are busy: what few can do is done by few, whose
 * buffers are still in the processor's caches.
 */
public final class DiskQueue implements DiskTasks {

    private static final Logger LOG = LoggerFactory.getLogger(DiskQueue.class);

    private final String name;
    private final int maxThreads;

    // Guarded by this
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Deque<Semaphore> idle = new ArrayDeque<>();
    private int threads;
    private boolean closed;
    private final CountDownLatch ended = new CountDownLatch(1);

    private DiskQueue(String name, int maxThreads) {
        this.name = name;
        this.maxThreads = maxThreads;
    }

    /** One with one thread, so that tasks are done in order. */
    public static DiskQueue start(String name) {
        return start(name, 1);
    }

    /** One with at most so many threads; daemons, so that a process that ends without closing its node ends nevertheless. */
    public static DiskQueue start(String name, int maxThreads) {
        return new DiskQueue(name, maxThreads);
    }

    @Override
    public void submit(Runnable task) {
        Semaphore latest = enqueue(task);
        if (latest != null) {
            latest.release(); // with the lock in hand the woken thread would run into it, and sleep again
        }
    }

    /** Returns what the thread waits for that is to do it; null if none has to be woken. */
    private synchronized @Nullable Semaphore enqueue(Runnable task) {
        if (closed) {
            return null;
        }
        tasks.add(task);
        Semaphore latest = idle.pollLast();
        if (latest == null && threads < maxThreads) {
            threads++;
            Thread thread = new Thread(this::run, maxThreads == 1 ? name : name + "-" + threads);
            thread.setDaemon(true);
            thread.start();
        }
        return latest;
    }

    /** How many tasks wait. */
    public synchronized int waiting() {
        return tasks.size();
    }

    private void run() {
        Semaphore wanted = new Semaphore(0);
        while (true) {
            Runnable task;
            synchronized (this) {
                task = tasks.poll();
                if (task == null && closed) {
                    threads--;
                    endIfDone();
                    return;
                }
                if (task == null) {
                    idle.addLast(wanted);
                }
            }
            if (task == null) {
                wanted.acquireUninterruptibly();
            } else {
                runGuarded(task);
            }
        }
    }

    private void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            // Its owner now waits in vain, which stops one partition at worst; the others go on.
            LOG.error("a task of {} failed", name, e);
        }
    }

    private void endIfDone() {
        if (threads == 0) {
            ended.countDown();
        }
    }

    /** Does what is queued, then ends; waits for that, at most ten seconds. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            idle.forEach(Semaphore::release);
            idle.clear();
            endIfDone();
        }
        boolean interrupted = false;
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (true) {
            try {
                if (!ended.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    LOG.warn("{} is still blocked on disk I/O; continuing the shutdown", name);
                }
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
