package io.corduroy.server.partition;

import io.corduroy.transport.loop.TaskGuard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread pool for blocking disk I/O that starts tasks in arrival order. Its threads are never interrupted, because
 * that would close a shared file channel; they end once the queue is closed and drained. Thread-safe.
 *
 * <p>A task goes to the most recently busy thread, whose buffers are still in the CPU cache. A new thread starts only
 * when all are busy.
 */
public final class DiskQueue implements DiskTasks {

    private static final Logger LOG = LoggerFactory.getLogger(DiskQueue.class);

    private final String name;
    private final String taskName;
    private final int maxThreads;

    // Guarded by this
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Deque<Semaphore> idle = new ArrayDeque<>();
    private int threads;
    private boolean closed;
    private final CountDownLatch ended = new CountDownLatch(1);

    private DiskQueue(String name, int maxThreads) {
        this.name = name;
        this.taskName = "a task of " + name;
        this.maxThreads = maxThreads;
    }

    /** Creates a single-threaded queue, which runs tasks in order. */
    public static DiskQueue start(String name) {
        return start(name, 1);
    }

    /** Creates a pool of daemon threads, so that an unclosed node does not keep the process alive. */
    public static DiskQueue start(String name, int maxThreads) {
        return new DiskQueue(name, maxThreads);
    }

    @Override
    public void submit(Runnable task) {
        Semaphore latest = enqueue(task);
        if (latest != null) {
            latest.release(); // outside the lock, or the woken thread would block on it
        }
    }

    /** Returns the semaphore of the thread to wake, or null if none has to be woken. */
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

    /** The number of queued tasks. */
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
                TaskGuard.run(LOG, taskName, task); // at worst, a failure stalls the task's partition
            }
        }
    }

    private void endIfDone() {
        if (threads == 0) {
            ended.countDown();
        }
    }

    /** Runs the queued tasks and stops; waits at most ten seconds. */
    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /** Closes several executors, whose queues share the ten seconds. */
    static void closeAll(List<DiskTasks> executors) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        for (DiskTasks each : executors) {
            if (each instanceof DiskQueue queue) {
                queue.closeBy(deadlineNs);
            } else {
                each.close();
            }
        }
    }

    private void closeBy(long deadlineNs) {
        synchronized (this) {
            closed = true;
            idle.forEach(Semaphore::release);
            idle.clear();
            endIfDone();
        }
        boolean interrupted = false;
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
