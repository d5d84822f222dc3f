package io.corduroy.faults;

import io.corduroy.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** The threads of applications. The first failure of one fails whatever the test waits for. */
public final class Workers implements AutoCloseable {
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<AssertionError> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean running = true;

    public interface Work {
        void run() throws Exception;
    }

    public void start(String name, Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (Exception | AssertionError e) {
                        fail(name, e);
                    }
                },
                name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Any thread. */
    public void fail(String name, Throwable cause) {
        failures.add(new AssertionError(name + " failed: " + cause, cause));
    }

    /** False once the applications are to finish their work. */
    public boolean isRunning() {
        return running;
    }

    public void await(String description, BooleanSupplier condition) {
        Await.until(description, () -> !failures.isEmpty() || condition.getAsBoolean());
        AssertionError first = failures.peek();
        if (first != null) {
            throw first;
        }
    }

    /** Lets the applications finish, and requires that none has failed. */
    public void finish() {
        running = false;
        await("the applications have finished", this::haveEnded);
    }

    public boolean haveEnded() {
        return threads.stream().noneMatch(Thread::isAlive);
    }

    @Override
    public void close() {
        running = false;
        threads.forEach(Thread::interrupt);
    }
}
