package io.corduroy.client.link;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets callers of close wait for the thread that does the work. An interrupt does not end the wait, and is kept. */
public final class CloseLatch {

    private final CountDownLatch done = new CountDownLatch(1);

    public void complete() {
        done.countDown();
    }

    public void awaitQuietly() {
        awaitQuietly(Long.MAX_VALUE);
    }

    void awaitQuietly(long timeoutMs) {
        long startNs = System.nanoTime();
        boolean interrupted = false;
        while (true) {
            try {
                long elapsedNs = System.nanoTime() - startNs;
                done.await(TimeUnit.MILLISECONDS.toNanos(timeoutMs) - elapsedNs, TimeUnit.NANOSECONDS);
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
