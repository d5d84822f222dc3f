package io.corduroy.server.partition;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The machine's wall clock, and a monotonic clock beside it.
 *
 * @param offsetMs how far a test has advanced both
 */
public record SystemClock(LongSupplier offsetMs) implements NodeClock {

    /** The monotonic clock starts at the time of the wall clock, so the two agree until that is set. */
    private static final long START_MS = Math.max(System.currentTimeMillis(), TimeUnit.DAYS.toMillis(1));

    private static final long START_NS = System.nanoTime();

    /** Without an offset. */
    public static final SystemClock REAL = new SystemClock(() -> 0);

    @Override
    public long getAsLong() {
        return wallClockMs();
    }

    @Override
    public long wallClockMs() {
        return System.currentTimeMillis() + offsetMs.getAsLong();
    }

    @Override
    public long monotonicMs() {
        return START_MS + (System.nanoTime() - START_NS) / 1_000_000 + offsetMs.getAsLong();
    }
}
