package io.corduroy.load;

import java.util.concurrent.TimeUnit;

/**
 * The sending period, by {@link System#nanoTime()}.
 *
 * @param startNs start of the warm-up
 * @param fromNs start of the measurement
 * @param endNs end of the measurement
 */
record SendPeriod(long startNs, long fromNs, long endNs) {

    /** Before the first message of a producer. */
    static final long NONE = Long.MIN_VALUE;

    /** A warm-up and a measurement as long as the workload says. */
    static SendPeriod of(Workload workload, long startNs) {
        // A producer's first send to a destination costs more, so the warm-up visits each and then lets the load
        // settle.
        long visitsMs =
                workload.ratePerSecond() == 0 ? 0 : 1_500L * (workload.destinations() - 1) / workload.ratePerSecond();
        long fromNs = startNs + TimeUnit.MILLISECONDS.toNanos(Math.max(workload.warmupMs(), visitsMs));
        return new SendPeriod(startNs, fromNs, fromNs + TimeUnit.MILLISECONDS.toNanos(workload.measureMs()));
    }

    /** From now on, until all is sent. */
    static SendPeriod endless() {
        long nowNs = System.nanoTime();
        return new SendPeriod(nowNs, nowNs, Long.MAX_VALUE);
    }

    /**
     * Whether a producer is done. Each sends at least one measured message, however slow the provider is.
     *
     * @param dueNs when its next message is due
     * @param lastNs when its last one was, or {@link #NONE}
     */
    boolean isOver(long dueNs, long lastNs) {
        return dueNs >= endNs && lastNs >= fromNs;
    }
}
