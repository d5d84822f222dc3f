package io.corduroy.cli.transfer;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Runs {@code migrate --follow}: connects again after a failure, prints the progress, and stops at a signal. */
final class FollowMode implements Migration.Observer {
    private static final long FIRST_PAUSE_MS = 500;
    private static final long MAX_PAUSE_MS = 8_000;
    private static final long STOP_TIMEOUT_S = 10;
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(5);

    private final PrintWriter err;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private boolean started;
    private long pauseMs = FIRST_PAUSE_MS;
    private long moved;
    private long reportedNs = System.nanoTime() - REPORT_NS;
    private String reported = "";

    FollowMode(PrintWriter err) {
        this.err = err;
    }

    /** Repeats the attempt until it returns an exit status. Before the first start, a failure is likely a wrong argument, and final. */
    int run(IntSupplier attempt) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::onExit, "corduroy-shutdown"));
        try {
            do {
                try {
                    status.complete(attempt.getAsInt());
                    return status.join();
                } catch (CommandFailure e) {
                    if (!started || e.getCause() == null || isCausedByMessage(e.getCause())) {
                        throw e;
                    }
                    print("interrupted, trying again: " + e.getCause().getMessage());
                    pauseMs = Math.min(MAX_PAUSE_MS, 2 * pauseMs);
                }
            } while (!stopped.await(pauseMs, TimeUnit.MILLISECONDS));
            return ExitCode.FAILED;
        } finally {
            status.complete(ExitCode.FAILED);
        }
    }

    /** Such a message stays first in the source, so another attempt would fail too. */
    private static boolean isCausedByMessage(Throwable cause) {
        return cause instanceof IOException
                || TransferOptions.isDuplicate(cause)
                || (cause instanceof JMSException refusal
                        && ErrorCode.MESSAGE_TOO_LARGE.name().equals(refusal.getErrorCode()));
    }

    /** Lets the current batch end. Halts explicitly, because after a signal the JVM would not exit with status 0. */
    private void onExit() {
        if (status.isDone()) {
            return;
        }
        stopped.countDown();
        int result = status.completeOnTimeout(ExitCode.FAILED, STOP_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
        if (result == ExitCode.FAILED) {
            err.println("stopped while a broker was unavailable; run the command again to resume");
        }
        err.flush();
        Runtime.getRuntime().halt(result);
    }

    /** Waits a second, unless it is stopped earlier. */
    void pause() throws InterruptedException {
        boolean unused = stopped.await(1, TimeUnit.SECONDS);
    }

    long moved() {
        return moved;
    }

    @Override
    public void onStarted() {
        print(started ? "connected again" : "following the source; stop with Ctrl-C");
        started = true;
    }

    @Override
    public synchronized void onMoved(long count, long timestampMs) {
        moved += count;
        long ageS = TimeUnit.MILLISECONDS.toSeconds(Math.max(0, System.currentTimeMillis() - timestampMs));
        report(timestampMs == 0 ? "more are arriving" : "the last was sent " + ageS + " s ago");
    }

    @Override
    public void onIdle(boolean sourceIsEmpty) {
        report(
                sourceIsEmpty
                        ? "the source is empty"
                        : "the source has more, which may be scheduled, paused or held by another consumer");
    }

    @Override
    public boolean isStopped() {
        return stopped.getCount() == 0;
    }

    private void report(String state) {
        pauseMs = FIRST_PAUSE_MS;
        if (System.nanoTime() - reportedNs >= REPORT_NS) {
            reportedNs = System.nanoTime();
            print("migrated " + moved + " messages; " + state);
        }
    }

    void print(String line) {
        if (!line.equals(reported)) {
            reported = line;
            err.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + Printable.line(line));
            err.flush();
        }
    }
}
