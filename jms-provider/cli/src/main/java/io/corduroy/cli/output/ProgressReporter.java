package io.corduroy.cli.output;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/** Prints a command's progress on standard error: after two seconds, then every second. */
public final class ProgressReporter {

    private static final long FIRST_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long NEXT_NS = TimeUnit.SECONDS.toNanos(1);

    private final PrintWriter err;
    private final String verb;
    private final String unit;
    private final long startNs = System.nanoTime();
    private long saidNs = startNs + FIRST_NS - NEXT_NS;
    private long done;
    private boolean spoke;

    public ProgressReporter(PrintWriter err, String verb, String unit) {
        this.err = err;
        this.verb = verb;
        this.unit = unit;
    }

    /** Adds to the count and returns the total. */
    public long add(long count) {
        done += count;
        long nowNs = System.nanoTime();
        if (nowNs - saidNs >= NEXT_NS) {
            saidNs = nowNs;
            spoke = true;
            say(nowNs);
        }
        return done;
    }

    public long done() {
        return done;
    }

    /** Prints the final count if any progress was printed. */
    public void end() {
        if (spoke) {
            say(System.nanoTime());
        }
    }

    private void say(long nowNs) {
        double seconds = (nowNs - startNs) / 1e9;
        err.printf("%s %,d %s in %.0f s (%,.0f/s)%n", verb, done, unit, seconds, done / seconds);
        err.flush();
    }
}
