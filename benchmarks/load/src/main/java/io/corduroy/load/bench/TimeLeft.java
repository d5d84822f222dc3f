package io.corduroy.load.bench;

import io.corduroy.load.Workload;

/** Estimates how long a benchmark will still take, from its planned turns and from how long the finished ones took. */
final class TimeLeft {
    /** The first steps include starts and say little about the others. */
    private static final long STEADY_AFTER_MS = 120_000;

    private final long startNs = System.nanoTime();
    private final long plannedMs;
    private long doneMs;

    /** @param plannedMs 0 if it is unknown */
    TimeLeft(long plannedMs) {
        this.plannedMs = plannedMs;
    }

    /** How long a turn takes, without starting and filling. */
    static long lengthMs(Workload workload) {
        return (long) workload.warmupMs() + workload.measureMs();
    }

    void onDone(long stepMs) {
        doneMs += stepMs;
    }

    /** The end of a line of progress. */
    String text() {
        return plannedMs == 0 ? "" : "; " + text((System.nanoTime() - startNs) / 1_000_000);
    }

    String text(long elapsedMs) {
        double pace = (double) (elapsedMs + STEADY_AFTER_MS) / (doneMs + STEADY_AFTER_MS);
        long minutes = Math.round(Math.max(0, plannedMs - doneMs) * pace / 60_000);
        return minutes == 0 ? "less than a minute left" : "about " + minutes + " min left";
    }
}
