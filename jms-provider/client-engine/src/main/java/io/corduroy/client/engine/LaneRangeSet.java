package io.corduroy.client.engine;

/**
 * A set of messages of one destination's lanes.
 *
 * @deprecated use {@link io.corduroy.protocol.LaneRangeSet}
 */
@Deprecated
@SuppressWarnings("SameNameButDifferent")
public final class LaneRangeSet extends io.corduroy.protocol.LaneRangeSet {
    /** An empty set. */
    public LaneRangeSet() {}
}
