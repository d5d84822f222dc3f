package io.corduroy.client.session;

import java.util.concurrent.CountDownLatch;

/** Lets concurrent callers of close wait for the one that does the work. */
final class CloseLatch {

    private final CountDownLatch done = new CountDownLatch(1);

    void over() {
        done.countDown();
    }

    /** Waits uninterruptibly. */
    void awaitQuietly() {
        boolean interrupted = false;
        while (true) {
            try {
                done.await();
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
