package io.corduroy.model;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Chooses the seeds of a test, and reports the runs that failed. */
final class Findings implements Consumer<Run> {
    static final int CONCURRENCY = Integer.getInteger("model.concurrency", 16);

    private static final @Nullable Long SEED = Long.getLong("model.seed");
    private static final long SLOW_MS = 60_000;
    private static final int DETAILED = 5;

    static {
        // Clients log each exception that a listener throws on purpose. Servers log to files of their own.
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getProperty("model.log"), Level.OFF));
    }

    private final String test;
    private final String options;
    private final List<Run> failed = new ArrayList<>();
    private final long startedNs = System.nanoTime();
    private int histories;
    private long deliveries;

    /** Takes the test as {@code Class#method}, and the Maven options that it needs. */
    Findings(String test, String options) {
        this.test = test;
        this.options = options;
    }

    /** The histories from an offset to the first seed on; or, for a replay, one history several times. */
    static List<History> histories(long offset, int count, Predicate<History> supported) {
        return histories(offset, count, Generator::history, supported);
    }

    static List<History> forLedger(long offset, int count) {
        return histories(offset, count, Generator::forLedger, any -> true);
    }

    private static List<History> histories(
            long offset, int count, LongFunction<History> draw, Predicate<History> supported) {
        LongStream seeds = SEED == null
                ? LongStream.iterate(Long.getLong("model.first", 1) + offset, seed -> seed + 1)
                : LongStream.generate(() -> SEED).limit(Integer.getInteger("model.repeats", 10));
        return seeds.mapToObj(draw)
                .filter(supported)
                .limit(SEED == null ? count : Long.MAX_VALUE)
                .toList();
    }

    static boolean isReplay() {
        return SEED != null;
    }

    @Override
    public void accept(Run run) {
        histories++;
        if (run.trace.durationMs() > SLOW_MS) {
            System.out.println(
                    "slow, " + run.trace.durationMs() + " ms: seed " + run.history.seed() + "\n" + run.history);
        }
        deliveries += run.trace.deliveries();
        if (run.hasFailed()) {
            failed.add(run);
            System.out.println(
                    failed.size() <= DETAILED
                            ? report(run)
                            : summary(run) + " " + run.history.clients() + " " + run.options);
        }
    }

    void shrinkIfAsked() throws InterruptedException {
        if (Boolean.getBoolean("model.shrink") && !failed.isEmpty()) {
            System.out.println("shrunk: " + report(Runner.shrink(failed.get(0))));
        }
    }

    void assertNone() {
        String result = "%s: %d of %d histories wrong, %d deliveries, %d s"
                .formatted(test, failed.size(), histories, deliveries, (System.nanoTime() - startedNs) / 1_000_000_000);
        System.out.println(result);
        if (!failed.isEmpty()) {
            throw new AssertionError(result + "; the first:\n" + report(failed.get(0)));
        }
        assertThat(histories).as("histories that the provider supports").isPositive();
    }

    static String summary(Run run) {
        Throwable cause = run.failure().orElseThrow().cause();
        return "seed " + run.history.seed() + " " + run.history.layout() + ": "
                + (cause instanceof Violation ? cause.getMessage() : cause.toString())
                + (cause instanceof XAException xa ? " (XA error " + xa.errorCode + ")" : "");
    }

    private String report(Run run) {
        Run.Failure failure = run.failure().orElseThrow();
        StringWriter stack = new StringWriter();
        if (!(failure.cause() instanceof Violation) || summary(run).contains("blocked:")) {
            failure.cause().printStackTrace(new PrintWriter(stack));
        }
        return summary(run) + "\n" + run.history + "\n  options: " + run.options
                + "\nevents (7x2 is message 7 with JMSXDeliveryCount 2):\n"
                + failure.events() + "\n" + stack
                + "replay: mvn -pl tck-tests/models/model -am test -Dsurefire.failIfNoSpecifiedTests=false -Dtest='"
                + test
                + "' -Dmodel.seed=" + run.history.seed() + options + "\n";
    }
}
