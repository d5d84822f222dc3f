package io.corduroy.transport.loop;

import java.util.concurrent.Executor;

/**
 * An event loop: one thread that runs its tasks, timers and link handlers one at a time.
 *
 * <p>A <em>turn</em> is one iteration: the loop handles readable sockets, due tasks and timers, and {@linkplain
 * #atEndOfTurn end-of-turn tasks}, and then flushes its links. Batched work (sealing a batch, writing a socket) waits
 * only for the end of the turn, so the load determines the batch size.
 *
 * <p>A task's exception is logged and affects no other task. A task must not block.
 */
public interface Loop extends Executor {

    /** Whether the calling thread is this loop's thread. */
    boolean inLoop();

    /**
     * Queues a task. From inside the loop it queues as well: it never runs before this call has returned. Tasks of one calling
     * thread run in the order of the calls.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the loop has been stopped
     */
    @Override
    void execute(Runnable task);

    /**
     * Runs a task after a delay, on this loop. May be called from any thread.
     *
     * @param delayMs 0 or more; the task never runs early
     * @throws java.util.concurrent.RejectedExecutionException if the loop has been stopped
     */
    Cancellable schedule(long delayMs, Runnable task);

    /**
     * Runs a task once at the end of the current turn, before links are flushed. Tasks added by such a task run in the
     * same turn. Call on the loop's thread only.
     *
     * @throws IllegalStateException if called from another thread
     */
    void atEndOfTurn(Runnable task);

    /** Tells the loop's owner that work on the loop was cut short by a lack of memory. Allocates nothing. */
    default void onOutOfMemory(OutOfMemoryError error) {}

    /** The monotonic clock that {@link #schedule} goes by, in nanoseconds. Any thread. */
    default long nowNs() {
        return System.nanoTime();
    }
}
