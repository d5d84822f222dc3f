package io.corduroy.server.partition;

import io.corduroy.server.metrics.StallStage;
import io.corduroy.server.metrics.Stalls;

/** Times a leader's wait from its own fsync to the commit, for one position at a time. On the partition's loop. */
final class QuorumWait {

    private final Stalls stalls;
    private boolean waiting;

    private long position;
    private long startNs;
    private long mark;

    QuorumWait(Stalls stalls) {
        this.stalls = stalls;
    }

    void begin(long fsyncedPosition, long nowNs) {
        if (!waiting) {
            waiting = true;
            position = fsyncedPosition;
            startNs = nowNs;
            mark = stalls.mark(nowNs);
        }
    }

    void onApplied(boolean leading, long appliedPosition, long nowNs) {
        waiting &= leading;
        if (waiting && appliedPosition >= position) {
            waiting = false;
            stalls.record(StallStage.REPLICATION, startNs, nowNs, mark);
        }
    }
}
