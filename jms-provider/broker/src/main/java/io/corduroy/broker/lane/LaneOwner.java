package io.corduroy.broker.lane;

import java.util.List;

/** Knows the subscriptions of a lane, so that a page can be checked when it is read. */
public interface LaneOwner {
    /** The progress of all subscriptions in one of its lanes. */
    List<LaneProgress> progressIn(Lane lane);

    /** Exclusive upper bound of the subscriptions' slots. */
    int slotCount();
}
