package io.corduroy.client.engine;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;

/**
 * Transient deliveries that the application held when the broker expired this client, and that other consumers may have
 * received since. Within the epoch the broker reports that on acknowledgment; afterwards it is unknown.
 */
final class DoubtfulDeliveries {

    private final LaneRangeSet expired = new LaneRangeSet();
    private final LaneRangeSet doubtful = new LaneRangeSet();

    /** Records the transient deliveries held when the broker expired this client. */
    void onClientExpired(List<LaneRange> held) {
        expired.addAll(held);
    }

    void onEpochChanged() {
        doubtful.addAll(expired.toList());
        expired.clear();
    }

    /**
     * Removes deliveries whose acknowledgment has a response or needs none.
     *
     * @return whether other consumers may have received any of them
     */
    boolean settle(List<LaneRange> acknowledged) {
        expired.removeAll(acknowledged);
        long before = doubtful.count();
        doubtful.removeAll(acknowledged);
        return doubtful.count() < before;
    }
}
