package io.corduroy.server.disk;

import io.corduroy.transport.loop.SharedThread;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Limits how long an event loop waits for the disk. A loop reads pages of a long backlog's index in the middle of a step, so it
 * must wait; but it must also live to send its clients to the next leader. Any thread.
 */
final class LoopCalls {
    private static final long IDLE_S = 5;

    private final BooleanSupplier isOnALoop;
    private final long timeoutMs;

    /** Not the readers, which may be waiting for memory that the loop would release. */
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_S,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> SharedThread.of(task, "corduroy-index-read"));

    private volatile Future<?> abandoned = CompletableFuture.completedFuture(true);

    /** A call to the disk. */
    interface Work<T> {
        T run() throws IOException;
    }

    LoopCalls(BooleanSupplier isOnALoop, long timeoutMs) {
        this.isOnALoop = isOnALoop;
        this.timeoutMs = timeoutMs;
    }

    /** @throws DiskStalledException on a loop, after the timeout, or at once while such a call still runs */
    <T> T run(Work<T> work) throws IOException {
        if (!isOnALoop.getAsBoolean()) {
            return work.run();
        }
        if (!abandoned.isDone()) {
            throw new DiskStalledException();
        }
        Future<T> result = threads.submit(work::run);
        try {
            return result.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            abandoned = result; // not interrupted, which would close the file for all threads
            throw new DiskStalledException();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException("a disk call failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the disk");
        }
    }
}
