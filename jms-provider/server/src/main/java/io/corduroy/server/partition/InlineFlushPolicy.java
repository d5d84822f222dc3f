package io.corduroy.server.partition;

import java.util.concurrent.TimeUnit;

/**
 * Chooses between the flush thread and the event loop for a flush. The loop saves two hand-offs, but does nothing else
 * meanwhile. Owned by the loop.
 *
 * <p>It does small writes without fsync, unless one was slow in the last second. It does an fsync only for a lone sender:
 * the latest flushes had few records and were fast, and the loop is mostly idle.
 */
final class InlineFlushPolicy {
    static final int LONE_FLUSHES = 16;
    static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(1);
    static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int SMALL_BYTES = 128 << 10;
    /** A message, its commit and the acknowledgment of the one before. */
    private static final int FEW_RECORDS = 3;

    private static final int MAX_BUSY_PERCENT = 60;
    private static final long MISTRUST_NS = TimeUnit.SECONDS.toNanos(1);

    private boolean mistrusted;
    private long mistrustedUntilNs;
    private int loneFlushes;
    private boolean mostlyIdle;

    // The period over which the loop's load is measured.
    private boolean measuring;
    private long periodStartNs;
    private long busyAtStartNs;
    private long flushedHereNs;

    /** Whether to write without fsync on the loop. */
    boolean writesHere(int bytes, long nowNs) {
        if (mistrusted && nowNs - mistrustedUntilNs >= 0) {
            mistrusted = false;
        }
        return !mistrusted && bytes <= SMALL_BYTES;
    }

    /**
     * Whether to write and fsync on the loop.
     *
     * @param busyNs the loop's total of work, which includes the flushes there
     */
    boolean forcesHere(int records, int bytes, long nowNs, long busyNs) {
        if (!measuring || nowNs - periodStartNs >= PERIOD_NS) {
            long otherWorkNs = busyNs - busyAtStartNs - flushedHereNs;
            mostlyIdle = measuring && otherWorkNs <= (nowNs - periodStartNs - flushedHereNs) / 100 * MAX_BUSY_PERCENT;
            measuring = true;
            periodStartNs = nowNs;
            busyAtStartNs = busyNs;
            flushedHereNs = 0;
        }
        // An fsync without records is for earlier writes, which may be many.
        boolean lone = records > 0 && records <= FEW_RECORDS && bytes <= SMALL_BYTES;
        loneFlushes = lone ? Math.min(loneFlushes + 1, LONE_FLUSHES) : 0;
        return loneFlushes == LONE_FLUSHES && mostlyIdle;
    }

    /** Records the duration of a flush. */
    void onDone(boolean here, boolean forced, long tookNs, long nowNs) {
        flushedHereNs += here ? tookNs : 0;
        if (tookNs > SLOW_NS && forced) {
            loneFlushes = 0;
        } else if (tookNs > SLOW_NS && here) {
            mistrusted = true;
            mistrustedUntilNs = nowNs + MISTRUST_NS;
        }
    }
}
