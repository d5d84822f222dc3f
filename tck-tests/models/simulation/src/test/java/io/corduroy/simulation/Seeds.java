package io.corduroy.simulation;

import io.corduroy.simulation.history.Totals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs seeds on all cores, one run per thread. A seed that fails or throws does not stop the others. */
final class Seeds {
    private static final int SAID_EVERY = 500;

    private final Totals totals = new Totals();
    private final TreeMap<Long, String> failures = new TreeMap<>();
    private int done;

    private Seeds() {}

    /** Runs one node from the first to the last seed, both inside. */
    static Seeds run(long first, long last, int partitions) {
        return run(first, last, new Shape(1, partitions));
    }

    /** Runs from the first to the last seed, both inside. */
    static Seeds run(long first, long last, Shape shape) {
        return run(LongStream.rangeClosed(first, last), seed -> shape);
    }

    static Seeds run(LongStream seeds, LongFunction<Shape> shapes) {
        return run(
                seeds,
                seed -> shapes.apply(seed).prepare(seed, false),
                seed -> shapes.apply(seed).replay(seed));
    }

    /** @param replay how to repeat a seed */
    static Seeds run(LongStream seeds, LongFunction<Run> prepare, LongFunction<String> replay) {
        Seeds results = new Seeds();
        ExecutorService cores =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            List<Future<?>> runs = new ArrayList<>();
            // Nothing of a run is kept, as there may be thousands.
            seeds.forEach(seed -> runs.add(cores.submit(() -> results.runOne(seed, prepare, replay))));
            for (Future<?> run : runs) {
                run.get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("a run did not end", e);
        } finally {
            cores.shutdownNow();
        }
        return results;
    }

    private void runOne(long seed, LongFunction<Run> prepare, LongFunction<String> replay) {
        try {
            Run run = prepare.apply(seed).run();
            note(seed, run.totals(), run.world().violations().stream().findFirst(), replay);
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            String where = Stream.of(e.getStackTrace())
                    .findFirst()
                    .map(top -> " at " + top)
                    .orElse("");
            note(seed, new Totals(), Optional.of("threw " + e + where), replay);
        }
    }

    private synchronized void note(long seed, Totals ofRun, Optional<String> failure, LongFunction<String> replay) {
        totals.addAll(ofRun);
        done++;
        failure.ifPresent(what -> {
            failures.put(seed, what + "; " + replay.apply(seed));
            System.out.println(failures.get(seed));
        });
        if (done % SAID_EVERY == 0) {
            System.out.println(done + " seeds done, " + failures.size() + " with a violation");
        }
    }

    Totals totals() {
        return totals;
    }

    /** Runs one seed with its trace, and prints it if something was violated. */
    static Run replay(Run run) {
        run.run();
        System.out.println("simulation: " + run.totals());
        System.out.println("thresholds: " + run.world().thresholds());
        if (!run.world().violations().isEmpty()) {
            run.world().trace().last(Integer.getInteger("trace", 100)).forEach(System.out::println);
            run.world().trace().exception().ifPresent(thrown -> thrown.printStackTrace(System.out));
        }
        return run;
    }

    /** One line per failed seed, in the order of the seeds. */
    synchronized List<String> failures() {
        return List.copyOf(failures.values());
    }

    synchronized List<Long> failedSeeds() {
        return List.copyOf(failures.keySet());
    }
}
