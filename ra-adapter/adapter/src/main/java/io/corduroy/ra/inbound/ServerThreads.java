package io.corduroy.ra.inbound;

import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkException;
import jakarta.resource.spi.work.WorkManager;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on the server's work manager without leaking an undeployed application. An idle WildFly thread retains its
 * last task and the submitter's class loader.
 */
record ServerThreads(WorkManager threads) {

    private record Once(AtomicReference<@Nullable Runnable> what) implements Work {
        @Override
        public void run() {
            Runnable present = what.getAndSet(null);
            if (present != null) {
                present.run();
            }
        }

        @Override
        public void release() {} // the server has its own shutdown timeout
    }

    /**
     * Schedules a task.
     *
     * @throws WorkException if the server rejects it
     */
    void run(Runnable what) throws WorkException {
        Thread caller = Thread.currentThread();
        ClassLoader before = caller.getContextClassLoader();
        caller.setContextClassLoader(ServerThreads.class.getClassLoader());
        try {
            threads.scheduleWork(new Once(new AtomicReference<>(what)));
        } finally {
            caller.setContextClassLoader(before);
        }
    }
}
