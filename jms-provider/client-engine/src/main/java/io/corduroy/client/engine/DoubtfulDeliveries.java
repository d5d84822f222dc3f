package io.corduroy.client.engine;

import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import java.util.List;

/**
 * Deliveries out of the broker's memory that the application had when the broker gave its client up: others may have got them since. That broker says
 * so when they are acknowledged; after the end of its memory nobody can tell.
 */
final class DoubtfulDeliveries {

    private final LaneRangeSet givenUp = new LaneRangeSet();
    private final LaneRangeSet doubtful = new LaneRangeSet();

    /** The broker has given this client up, and with it what is held out of its memory. */
    void onGivenUp(List<LaneRange> held) {
        givenUp.addAll(held);
    }

    /** The epoch has ended, and with it what the broker remembered. */
    void onEpochChanged() {
        doubtful.addAll(givenUp.toList());
        givenUp.clear();
    }

    /**
     * The acknowledgment of some deliveries has been answered, or needs no answer.
     *
     * @return whether there are some among them of which nobody can tell who else has got them
     */
    boolean settle(List<LaneRange> acknowledged) {
        givenUp.removeAll(acknowledged);
        long before = doubtful.count();
        doubtful.removeAll(acknowledged);
        return doubtful.count() < before;
    }
}
