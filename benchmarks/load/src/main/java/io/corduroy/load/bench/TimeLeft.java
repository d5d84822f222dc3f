package io.corduroy.load.bench;

/** Estimates how long a comparison will still take, from its planned steps and from how long the finished ones took. */
final class TimeLeft {
    /** The first steps include starts and say little about the others. */
    private static final long STEADY_AFTER_MS = 120_000;

    private final long plannedMs;
    private long doneMs;

    TimeLeft(long plannedMs) {
        this.plannedMs = plannedMs;
    }

    void onDone(long stepMs) {
        doneMs += stepMs;
    }

    String text(long elapsedMs) {
        double pace = (double) (elapsedMs + STEADY_AFTER_MS) / (doneMs + STEADY_AFTER_MS);
        long minutes = Math.round(Math.max(0, plannedMs - doneMs) * pace / 60_000);
        return minutes == 0 ? "less than a minute left" : "about " + minutes + " min left";
    }
}
