package io.corduroy.gateway;

import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Memory that a node lends to a few receivers at a time, beyond their {@link DeliveryAllowance}. If it were divided
 * among all receivers, none might get enough to complete a batch. Thread-safe.
 */
final class DeliveryReserve {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryReserve.class);

    private final Map<Object, Long> lentBySource = new HashMap<>();
    private final long capacity;
    private long lent;
    private boolean warned;

    DeliveryReserve(long capacity) {
        this.capacity = capacity;
    }

    /** Returns for how many messages room is lent, or 0. Half of the reserve is kept for sources that have no loan. */
    synchronized long borrow(Object source) {
        long count = Math.min(GatewayTuning.DEFAULTS.maxInTransit(), capacity / 4);
        if (lent + count > (lentBySource.containsKey(source) ? capacity / 2 : capacity)) {
            if (!warned && !lentBySource.containsKey(source)) {
                warned = true;
                LOG.warn(
                        "the reserve for unacknowledged messages is used up, so consumers that acknowledge in batches may wait; close hung consumers, lower their prefetch, or raise the heap");
            }
            return 0;
        }
        lent += count;
        lentBySource.merge(source, count, Long::sum);
        return count;
    }

    synchronized void repay(Object source, long count) {
        lent -= count;
        warned &= lent > capacity / 2;
        lentBySource.computeIfPresent(source, (key, owed) -> owed == count ? null : owed - count);
    }
}
