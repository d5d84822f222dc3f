package io.corduroy.server.partition;

import io.corduroy.server.metrics.LatencyHistogram;
import java.util.concurrent.TimeUnit;

/** Times sends from arrival to confirmation, in fixed memory: a send whose slot is taken is not timed. On the partition's loop. */
final class SendTimer {
    private static final int SLOTS = 1_024;
    /** A send without a response for this long belongs to a client that has left. */
    private static final long ABANDONED_NS = TimeUnit.MINUTES.toNanos(1);

    final LatencyHistogram latency = new LatencyHistogram();
    private final long[] producers = new long[SLOTS];
    private final long[] sequences = new long[SLOTS];
    private final long[] startsNs = new long[SLOTS];
    private final boolean[] taken = new boolean[SLOTS];

    void onSend(long producer, long sequence, long nowNs) {
        int slot = slotOf(producer, sequence);
        if (!taken[slot] || nowNs - startsNs[slot] > ABANDONED_NS) {
            taken[slot] = true;
            producers[slot] = producer;
            sequences[slot] = sequence;
            startsNs[slot] = nowNs;
        }
    }

    void onConfirmed(long producer, long first, long last, long nowNs) {
        for (long i = 0; i <= last - first; i++) {
            if (release(producer, first + i)) {
                latency.record(nowNs - startsNs[slotOf(producer, first + i)]);
            }
        }
    }

    /** Stops timing a send; false if it was not timed. */
    boolean release(long producer, long sequence) {
        int slot = slotOf(producer, sequence);
        boolean timed = taken[slot] && producers[slot] == producer && sequences[slot] == sequence;
        taken[slot] &= !timed;
        return timed;
    }

    private static int slotOf(long producer, long sequence) {
        return Math.floorMod(producer * 633 + sequence, SLOTS);
    }
}
