package io.corduroy.broker.delivery;

import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;

/** Merges consecutively added sequences into ranges. */
public final class RangeBuilder {
    private final List<LaneRange> ranges = new ArrayList<>(1);
    private int lane;
    private long first;
    private long next = -1;

    /** Creates an empty builder. */
    public RangeBuilder() {}

    /** Adds one message. */
    public void add(int ofLane, long sequence) {
        if (next >= 0 && ofLane == lane && sequence == next) {
            next++;
            return;
        }
        close();
        lane = ofLane;
        first = sequence;
        next = sequence + 1;
    }

    /** Adds the messages of a range. */
    public void add(LaneRange range) {
        add(range.lane(), range.firstSequence());
        next = range.lastSequence() + 1;
    }

    private void close() {
        if (next >= 0) {
            ranges.add(new LaneRange(lane, first, next - 1));
        }
        next = -1;
    }

    /** What was added. */
    public List<LaneRange> build() {
        close();
        return ranges;
    }
}
