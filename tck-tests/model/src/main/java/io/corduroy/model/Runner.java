package io.corduroy.model;

import io.corduroy.model.History.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs histories concurrently on one provider, each on a thread of its own. */
final class Runner {
    /** A restart or failover. */
    interface Fault {
        boolean isCrash();

        void inject() throws Exception;
    }

    private final Provider provider;
    private final Map<Driver, Thread> running = new HashMap<>();
    private final LinkedBlockingQueue<Driver> ended = new LinkedBlockingQueue<>();
    private final Consumer<Driver> results;

    Runner(Provider provider, Consumer<Driver> results) {
        this.provider = provider;
        this.results = results;
    }

    void run(List<History> histories, int concurrency) throws InterruptedException {
        for (History history : histories) {
            awaitAtMost(concurrency - 1);
            start(new Driver(history, provider), () -> {}, () -> {});
        }
        awaitAtMost(0);
    }

    /**
     * Runs all histories at once under one fault. It strikes when half of them wait at their fault step, and so hits
     * the others in the middle of their calls.
     *
     * @param unsteady whether brokers can fail at other times too, as the leaders of a busy cluster can
     */
    void run(List<History> histories, Fault fault, boolean unsteady) throws Exception {
        List<Driver> drivers =
                histories.stream().map(history -> new Driver(history, provider)).toList();
        CountDownLatch waiting = new CountDownLatch((drivers.size() + 1) / 2);
        CompletableFuture<Boolean> injected = new CompletableFuture<>();
        for (Driver driver : drivers) {
            if (unsteady) {
                driver.onUnsteady();
            }
            Runnable atFault = () -> {
                waiting.countDown();
                injected.join();
            };
            start(driver, atFault, waiting::countDown);
        }
        try {
            if (!waiting.await(3 * Driver.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                drivers.forEach(driver -> driver.trace.add("the fault comes although few histories wait for it"));
            }
            drivers.forEach(driver -> driver.onFault(fault.isCrash()));
            fault.inject();
            drivers.forEach(Driver::onFaultEnded);
        } finally {
            injected.complete(true);
        }
        awaitAtMost(0);
    }

    private void start(Driver driver, Runnable atFault, Runnable atEnd) {
        Runnable run = () -> {
            driver.run(atFault);
            atEnd.run();
            ended.add(driver);
        };
        Thread thread = new Thread(run, driver.names.prefix());
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((dead, e) -> {
            driver.fail(e);
            ended.add(driver);
        });
        running.put(driver, thread);
        thread.start();
    }

    private void awaitAtMost(int count) throws InterruptedException {
        while (running.size() > count) {
            Driver done = ended.poll(1, TimeUnit.SECONDS);
            if (done != null && running.remove(done) != null) {
                results.accept(done);
            }
            running.forEach((driver, thread) -> {
                if (driver.trace.idleMs() > 2 * Driver.TIMEOUT_MS) {
                    Violation blocked = new Violation("blocked", "a call does not return");
                    blocked.setStackTrace(thread.getStackTrace());
                    driver.fail(blocked);
                    ended.add(driver);
                }
            });
        }
    }

    /** Removes steps and halves counts for as long as the history still fails, and returns its last failed run. */
    static Driver shrink(Driver failed, Provider provider) throws InterruptedException {
        List<Step> steps = failed.history.steps();
        List<History> smaller = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            for (int length = 1; i + length <= steps.size(); length *= 4) {
                List<Step> without = new ArrayList<>(steps);
                without.subList(i, i + length).clear();
                smaller.add(failed.history.with(without));
            }
            Step step = steps.get(i);
            if (step.count() > 1) {
                List<Step> halved = new ArrayList<>(steps);
                halved.set(i, new Step(step.action(), step.actor(), step.count() / 2, step.seed()));
                smaller.add(failed.history.with(halved));
            }
        }
        List<Driver> runs = new ArrayList<>();
        new Runner(provider, runs::add).run(smaller, 16);
        Driver best = failed;
        for (Driver run : runs) {
            best = run.hasFailed() && size(run.history) < size(best.history) ? run : best;
        }
        return best == failed ? failed : shrink(best, provider);
    }

    private static long size(History history) {
        return history.steps().stream().mapToLong(step -> 10_000 + step.count()).sum();
    }
}
