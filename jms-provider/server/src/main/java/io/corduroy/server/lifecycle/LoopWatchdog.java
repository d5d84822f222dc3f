package io.corduroy.server.lifecycle;

import io.corduroy.transport.loop.SharedThread;
import io.corduroy.transport.loop.TaskGuard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices an event loop that has stopped running its tasks. It counts its own checks instead of reading a clock, so a pause
 * of the whole process (SIGSTOP, a garbage collection, a suspended VM) counts as one check however long it lasts.
 */
public final class LoopWatchdog implements AutoCloseable {
    static final int CHECKS_PER_TIMEOUT = 10;

    private static final Logger LOG = LoggerFactory.getLogger(LoopWatchdog.class);

    private final List<Probe> probes;
    private final long timeoutMs;
    private final BiConsumer<String, Throwable> report;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** @param report gets the text and the loop's stack, once for each stall */
    LoopWatchdog(List<? extends Executor> loops, long timeoutMs, BiConsumer<String, Throwable> report) {
        this.probes = loops.stream().map(Probe::new).toList();
        this.timeoutMs = timeoutMs;
        this.report = report;
    }

    public static LoopWatchdog start(List<? extends Executor> loops, long timeoutMs) {
        LoopWatchdog watchdog = new LoopWatchdog(loops, timeoutMs, LOG::error);
        watchdog.check(); // learns the threads before any client can block one
        SharedThread.of(watchdog::run, "corduroy-watchdog").start();
        return watchdog;
    }

    /** Describes a stalled loop; empty if all run. Any thread. */
    public Optional<String> stall() {
        return probes.stream().flatMap(probe -> Stream.ofNullable(probe.stall)).findFirst();
    }

    /** Never throws. */
    void check() {
        for (int i = 0; i < probes.size(); i++) { // an iterator would need memory outside the guard
            TaskGuard.run(LOG, "the check of an event loop", probes.get(i).check);
        }
    }

    private void run() {
        try {
            while (!closed.await(timeoutMs / CHECKS_PER_TIMEOUT, TimeUnit.MILLISECONDS)) {
                check();
            }
        } catch (InterruptedException e) {
            LOG.debug("the watchdog was interrupted and ends", e);
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }

    /** A task that is queued on one loop again and again. */
    private final class Probe implements Runnable {
        private final Executor loop;
        private final Runnable check = this::check;
        private volatile @Nullable Thread thread;
        private volatile @Nullable String stall;
        private volatile long runs;

        // Owned by the watchdog's thread.
        private long queued;
        private int missedChecks;

        Probe(Executor loop) {
            this.loop = loop;
        }

        @Override
        @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes it
        public void run() {
            thread = Thread.currentThread();
            runs++;
        }

        void check() {
            if (runs < queued) {
                if (++missedChecks == CHECKS_PER_TIMEOUT) {
                    onStalled();
                }
                return;
            }
            if (stall != null) {
                stall = null;
                LOG.info("event loop {} runs again", name());
            }
            missedChecks = 0;
            try {
                loop.execute(this);
            } catch (RejectedExecutionException e) {
                LOG.debug("an event loop has ended, which counts as a stall", e);
            }
            queued++;
        }

        private void onStalled() {
            String text = "event loop " + name() + " has been stalled for " + timeoutMs + " ms or more";
            stall = text;
            Thread stalled = thread;
            Throwable stack = new Throwable("the stack of " + name());
            stack.setStackTrace(stalled == null ? new StackTraceElement[0] : stalled.getStackTrace());
            report.accept(text + "; its connections and partitions are not served", stack);
        }

        private String name() {
            Thread known = thread;
            return known == null ? "(not started)" : known.getName();
        }
    }
}
