package io.corduroy.server.partition;

import java.util.function.LongSupplier;

/**
 * The machine's wall clock, and a monotonic clock beside it.
 *
 * @param offsetMs how far a test has advanced both
 */
public record SystemClock(LongSupplier offsetMs) implements LongSupplier {

    /** Without an offset. */
    public static final SystemClock REAL = new SystemClock(() -> 0);

    @Override
    public long getAsLong() {
        return System.currentTimeMillis() + offsetMs.getAsLong();
    }

    long monotonicMs() {
        return System.nanoTime() / 1_000_000 + offsetMs.getAsLong();
    }
}
