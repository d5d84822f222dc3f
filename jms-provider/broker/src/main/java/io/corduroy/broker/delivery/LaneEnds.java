package io.corduroy.broker.delivery;

import io.corduroy.protocol.value.LaneRange;
import java.util.Arrays;
import java.util.List;

/** One exclusive end sequence per lane, initially 0. */
final class LaneEnds {
    private static final long[] NONE = {};

    private long[] ends = NONE;

    long of(int lane) {
        return lane < ends.length ? ends[lane] : 0;
    }

    void raise(int lane, long endSequence) {
        if (endSequence > of(lane)) {
            if (lane >= ends.length) {
                ends = Arrays.copyOf(ends, lane + 1);
            }
            ends[lane] = endSequence;
        }
    }

    void cover(List<LaneRange> ranges) {
        for (LaneRange range : ranges) {
            raise(range.lane(), range.lastSequence() + 1);
        }
    }

    void cover(LaneEnds other) {
        for (int lane = 0; lane < other.ends.length; lane++) {
            raise(lane, other.ends[lane]);
        }
    }
}
