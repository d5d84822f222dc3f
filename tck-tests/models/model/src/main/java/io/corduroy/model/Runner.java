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
import java.util.function.Function;

/** Runs histories concurrently on one provider, each on a thread of its own. */
final class Runner {
    /** A restart or failover. */
    interface Fault {
        default boolean isCrash() {
            return false;
        }

        void inject() throws Exception;
    }

    private final Function<History, Run> runs;
    private final Map<Run, Thread> running = new HashMap<>();
    private final LinkedBlockingQueue<Run> ended = new LinkedBlockingQueue<>();
    private final Consumer<Run> results;

    Runner(Provider provider, Consumer<Run> results) {
        this(history -> new Driver(history, provider), results);
    }

    Runner(Function<History, Run> runs, Consumer<Run> results) {
        this.runs = runs;
        this.results = results;
    }

    void run(List<History> histories, int concurrency) throws InterruptedException {
        for (History history : histories) {
            awaitAtMost(concurrency - 1);
            start(runs.apply(history), () -> {}, () -> {});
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
        List<Run> all = histories.stream().map(history -> runs.apply(history)).toList();
        CountDownLatch waiting = new CountDownLatch((all.size() + 1) / 2);
        CompletableFuture<Boolean> injected = new CompletableFuture<>();
        for (Run run : all) {
            if (unsteady) {
                run.onUnsteady();
            }
            Runnable atFault = () -> {
                waiting.countDown();
                injected.join();
            };
            start(run, atFault, waiting::countDown);
        }
        try {
            if (!waiting.await(3 * Run.TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                all.forEach(run -> run.trace.add("the fault comes although few histories wait for it"));
            }
            all.forEach(run -> run.onFault(fault.isCrash()));
            fault.inject();
            all.forEach(Run::onFaultEnded);
        } finally {
            injected.complete(true);
        }
        awaitAtMost(0);
    }

    private void start(Run run, Runnable atFault, Runnable atEnd) {
        Runnable task = () -> {
            run.run(atFault);
            atEnd.run();
            ended.add(run);
        };
        Thread thread = new Thread(task, run.names.prefix());
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((dead, e) -> {
            run.fail(e);
            ended.add(run);
        });
        running.put(run, thread);
        thread.start();
    }

    private void awaitAtMost(int count) throws InterruptedException {
        while (running.size() > count) {
            Run done = ended.poll(1, TimeUnit.SECONDS);
            if (done != null && running.remove(done) != null) {
                results.accept(done);
            }
            running.forEach((run, thread) -> {
                if (run.trace.idleMs() > 2 * Run.TIMEOUT_MS) {
                    Violation blocked = new Violation("blocked", "a call does not return");
                    blocked.setStackTrace(thread.getStackTrace());
                    run.fail(blocked);
                    ended.add(run);
                }
            });
        }
    }

    /** Removes steps and halves counts for as long as the history still fails, and returns its last failed run. */
    static Run shrink(Run failed) throws InterruptedException {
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
        List<Run> runs = new ArrayList<>();
        new Runner(failed::with, runs::add).run(smaller, 16);
        Run best = failed;
        for (Run run : runs) {
            best = run.hasFailed() && size(run.history) < size(best.history) ? run : best;
        }
        return best == failed ? failed : shrink(best);
    }

    private static long size(History history) {
        return history.steps().stream().mapToLong(step -> 10_000 + step.count()).sum();
    }
}
