package io.corduroy.client.engine;

/** The released name of {@link io.corduroy.protocol.LaneRangeSet}. */
public final class LaneRangeSet extends io.corduroy.protocol.LaneRangeSet {
    /** An empty set. */
    public LaneRangeSet() {}
}
