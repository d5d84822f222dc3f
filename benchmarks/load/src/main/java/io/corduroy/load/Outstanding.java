package io.corduroy.load;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds producers back while too many messages have not arrived, so that consumers that lack processor time do not build up a
 * backlog that would count as the broker's latency. Messages are counted in runs, which keeps the limit cheap. Thread-safe.
 */
final class Outstanding {
    private static final int RUN = 16;
    private static final int NO_PROGRESS_S = 20;

    private final boolean limited;
    private final Semaphore runs;
    private final int arrivalsPerRun;
    private final AtomicLong arrivals = new AtomicLong();

    Outstanding(Workload workload) {
        limited = workload.outstanding() > 0 && workload.consumers() > 0;
        // Each producer can hold a run that it has begun, and a transaction that it has not committed.
        int held = workload.producers() * (workload.window() / RUN + 2);
        runs = new Semaphore(Math.max(held, workload.outstanding() / RUN), true);
        arrivalsPerRun = RUN * workload.copies();
    }

    /** Waits until a producer may send the message with this number. */
    void beforeSend(long number) throws InterruptedException {
        if (limited && number % RUN == 0 && !runs.tryAcquire(NO_PROGRESS_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException("no message has arrived for " + NO_PROGRESS_S + " s");
        }
    }

    void onArrival() {
        if (limited && arrivals.incrementAndGet() % arrivalsPerRun == 0) {
            runs.release();
        }
    }
}
