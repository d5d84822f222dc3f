package io.corduroy.broker.state.destination;

import org.jspecify.annotations.Nullable;

/** Message counters of a destination since the leader took over; for metrics only, and not replicated. */
public final class DestinationCounters {
    private long sent;
    private long acknowledged;
    private long redelivered;
    private long expired;
    private long deadLettered;
    private long dropped;
    private long compacted;

    private @Nullable DestinationCounters total;

    public DestinationCounters() {}

    /** Counts everything in a total as well, which outlives the destination. */
    public void contributeTo(DestinationCounters newTotal) {
        total = newTotal;
    }

    public void reset() {
        sent = 0;
        acknowledged = 0;
        redelivered = 0;
        expired = 0;
        deadLettered = 0;
        dropped = 0;
        compacted = 0;
    }

    public void onSent(int count) {
        sent += count;
        if (total != null) {
            total.sent += count;
        }
    }

    public void onAcknowledged() {
        acknowledged++;
        if (total != null) {
            total.acknowledged++;
        }
    }

    /** Counts a redelivery. */
    public void onRedelivered() {
        redelivered++;
        if (total != null) {
            total.redelivered++;
        }
    }

    public void onExpired() {
        expired++;
        if (total != null) {
            total.expired++;
        }
    }

    public void onDeadLettered() {
        deadLettered++;
        if (total != null) {
            total.deadLettered++;
        }
    }

    public void onDropped() {
        dropped++;
        if (total != null) {
            total.dropped++;
        }
    }

    /** Counts messages that compaction has removed. */
    public void onCompacted(long count) {
        compacted += count;
        if (total != null) {
            total.compacted += count;
        }
    }

    /** Messages that compaction has removed while this replica was the leader. */
    public long compacted() {
        return compacted;
    }

    /** Messages that the overflow policy discarded, once for each subscription. */
    public long dropped() {
        return dropped;
    }

    /** Messages enqueued, including those moved here. */
    public long sent() {
        return sent;
    }

    /** Messages that were acknowledged, or purged. */
    public long acknowledged() {
        return acknowledged;
    }

    public long redelivered() {
        return redelivered;
    }

    public long expired() {
        return expired;
    }

    public long deadLettered() {
        return deadLettered;
    }
}
