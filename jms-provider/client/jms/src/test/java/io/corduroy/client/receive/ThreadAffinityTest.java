package io.corduroy.client.receive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThreadAffinityTest {

    @Test
    void aTaskReturnsToItsThreadAlthoughAnotherBecameIdleLater() throws Exception {
        ListenerThreads pool = new ListenerThreads(new ClassLoader() {}, TimeUnit.HOURS.toNanos(1));
        Task callbacks = new Task();
        Task listener = new Task();
        try {
            Thread ofCallbacks = callbacks.startOn(pool);
            Thread ofListener = listener.startOn(pool);
            callbacks.endOn(ofCallbacks);
            listener.endOn(ofListener);

            assertThat(callbacks.startOn(pool)).isSameAs(ofCallbacks);
            assertThat(listener.startOn(pool)).isSameAs(ofListener);
        } finally {
            callbacks.end.release();
            listener.end.release();
            pool.release();
        }
    }

    private static final class Task implements Runnable {
        private final BlockingQueue<Thread> threads = new LinkedBlockingQueue<>();
        private final Semaphore end = new Semaphore(0);

        @Override
        public void run() {
            threads.add(Thread.currentThread());
            end.acquireUninterruptibly();
        }

        Thread startOn(ListenerThreads pool) throws InterruptedException {
            pool.execute(this);
            return threads.take();
        }

        /** Returns when the thread is idle. */
        void endOn(Thread thread) throws InterruptedException {
            end.release();
            while (thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.sleep(1);
            }
        }
    }
}
