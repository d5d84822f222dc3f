package io.corduroy.server.partition;

import java.util.function.LongSupplier;

/** A node's two clocks. As a {@link LongSupplier} it is the wall clock. Any thread. */
public interface NodeClock extends LongSupplier {

    /** Milliseconds since 1970, for the times of messages and other stored times. It can jump in both directions. */
    long wallClockMs();

    /** The clock of every interval, sweep and timeout. It is never set, and its zero is at least a day ago. */
    long monotonicMs();

    @Override
    default long getAsLong() {
        return wallClockMs();
    }

    /** The clocks behind a supplier. A plain supplier serves as both, so it must never go back. */
    static NodeClock of(LongSupplier clockMs) {
        return clockMs instanceof NodeClock both ? both : of(clockMs, clockMs);
    }

    /** Combines two clocks. */
    static NodeClock of(LongSupplier wall, LongSupplier monotonic) {
        return new NodeClock() {
            @Override
            public long wallClockMs() {
                return wall.getAsLong();
            }

            @Override
            public long monotonicMs() {
                return monotonic.getAsLong();
            }
        };
    }
}
