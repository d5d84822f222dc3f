package io.corduroy.broker.state.destination;

/**
 * Says for how long destinations and subscriptions have certainly not been used. Uses are not replicated, so a leader knows
 * only those of its own epoch: a restart or failover shortens an idle time and never extends it. Its times are monotonic, with
 * an arbitrary origin, so setting the wall clock changes nothing.
 */
public final class UseClock {

    private long nowMs;
    private long knownSinceMs = Long.MAX_VALUE;

    public void setNow(long monotonicMs) {
        nowMs = monotonicMs;
    }

    public long nowMs() {
        return nowMs;
    }

    /** From now on this replica sees every use. */
    public void onEpochStarted() {
        knownSinceMs = nowMs;
    }

    /** Whether a time is that of a use in this epoch. Recovery and replication leave earlier times, which mean nothing. */
    public boolean isKnown(long usedMs) {
        return usedMs > knownSinceMs;
    }

    public long idleMs(long usedMs) {
        return nowMs - Math.min(nowMs, Math.max(usedMs, knownSinceMs));
    }
}
