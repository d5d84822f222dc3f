package io.corduroy.endurance;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.DeliveryHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the rounds of each application on a thread, with pauses between them. */
final class Load {
    private static final int PAUSE_MS = Integer.getInteger("endurance.pause-ms", 1_000);

    private final List<Worker> workers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean running = true;

    private record Worker(Application application, AtomicInteger completed, AtomicInteger failed, Future<?> end) {}

    /** Starts an application that waits for this number of pauses after each round. */
    void start(Application application, int pauses) {
        AtomicInteger completed = new AtomicInteger();
        AtomicInteger failed = new AtomicInteger();
        workers.add(new Worker(application, completed, failed, threads.submit(() -> {
            for (int round = 0; running; round++) {
                try {
                    application.round(round);
                    completed.incrementAndGet();
                } catch (Exception e) {
                    failed.incrementAndGet();
                    System.out.println("round " + round + " of " + application.name() + " failed: " + e);
                }
                Delay.forMs((long) pauses * PAUSE_MS);
            }
        })));
    }

    /** Waits until each application has completed another round. */
    void awaitProgress() throws Exception {
        int[] before = workers.stream().mapToInt(each -> each.completed.get()).toArray();
        for (int i = 0; i < before.length; i++) {
            Worker worker = workers.get(i);
            int count = before[i];
            Await.until(
                    worker.application.name() + " completes a round",
                    () -> worker.completed.get() > count || worker.end.isDone());
            if (worker.end.isDone()) {
                worker.end.get(); // throws the assertion that has ended it
            }
        }
    }

    /** Ends the rounds, and consumes until no confirmed message is missing or the time is over. */
    void finish(DeliveryHistory history) throws Exception {
        running = false;
        for (Worker worker : workers) {
            worker.end.get(5, TimeUnit.MINUTES);
            System.out.println(worker.application.name() + ": " + worker.completed + " rounds, and " + worker.failed
                    + " that failed");
        }
        Await.atMost(180_000, () -> {
            for (Worker worker : workers) {
                try {
                    worker.application.catchUp();
                } catch (Exception e) {
                    System.out.println(worker.application.name() + " consumes again after " + e);
                }
            }
            return history.violations().isEmpty();
        });
        for (Worker worker : workers) {
            worker.application.close();
        }
    }

    /** The applications that have failed in more rounds than the faults explain. */
    List<String> failing(int faults) {
        return workers.stream()
                .filter(each -> each.failed.get() > 5 * faults + each.completed.get() / 10)
                .map(each -> each.application.name())
                .toList();
    }

    void abort() {
        running = false;
        threads.shutdownNow();
    }
}
