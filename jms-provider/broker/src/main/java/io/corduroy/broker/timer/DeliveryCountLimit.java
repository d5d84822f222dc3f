package io.corduroy.broker.timer;

import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.broker.state.PartitionState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides on the leader whether a returned message may get a delivery count. Counts take part of the message index. */
final class DeliveryCountLimit {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryCountLimit.class);

    /** A subscription with fewer counts may use the reserve. */
    private static final int SMALL = 100;

    private static final int RESERVE_PART = 12;
    private static final int MIN_COUNTS = 1_024;
    private static final long MEASUREMENT_INTERVAL_MS = 100;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final PartitionState state;
    private long limit;
    private boolean lifted;

    /** As last measured, and those admitted since. */
    private long used = Long.MAX_VALUE;

    private long unapplied;
    private long admittedSinceMeasurement;
    private long nextMeasurementMs = Long.MIN_VALUE;
    private long nextWarningMs = Long.MIN_VALUE;

    DeliveryCountLimit(PartitionState state, long memoryBytes) {
        this.state = state;
        resize(memoryBytes);
    }

    /** With the reserve, counts stay below the part of the message index at which sends are rejected. */
    void resize(long memoryBytes) {
        limit = Math.max(MIN_COUNTS, memoryBytes / 32 * 3 / HeapFootprint.DELIVERY_COUNT_BYTES);
    }

    void lift() {
        lifted = true;
    }

    /**
     * Charges a new count if there is room.
     *
     * @param own how many counts its subscription has
     */
    boolean admit(int own, long nowMs) {
        if (used >= limit && (nowMs >= nextMeasurementMs || admittedSinceMeasurement > limit / RESERVE_PART)) {
            measure(nowMs);
        }
        if (lifted || used < limit || (own < SMALL && used < limit + limit / RESERVE_PART)) {
            used++;
            unapplied++;
            admittedSinceMeasurement++;
            return true;
        }
        if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            LOG.warn(
                    "{} messages have a delivery count, which is the limit; further ones are redelivered without a count"
                            + " or delay. Consume or purge them, or give the broker more heap",
                    used);
        }
        return false;
    }

    /** Records that this many admitted counts are applied. */
    void onApplied(int count) {
        unapplied -= count;
    }

    private void measure(long nowMs) {
        used = unapplied;
        state.subscriptions().forEach(subscription -> used += subscription.countedMessages());
        admittedSinceMeasurement = 0;
        nextMeasurementMs = nowMs + MEASUREMENT_INTERVAL_MS;
    }
}
