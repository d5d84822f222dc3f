package io.corduroy.client.engine;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;

/**
 * The messages that a consumer has released and would still get in order. One stops being so when the application sees a
 * later message that arrived after the release. Arriving is not enough: the later one may return unseen.
 */
final class ReleasedMessages {
    private final LaneRangeSet released = new LaneRangeSet();
    /** Held messages that arrived after a release in their lane. */
    private final LaneRangeSet arrived = new LaneRangeSet();

    void onReleased(LaneRange range) {
        released.add(range);
    }

    void onDelivered(int lane, long sequence) {
        if (!released.isEmpty() && released.end(lane) > 0) {
            released.remove(lane, sequence, sequence);
            arrived.add(lane, sequence);
        }
    }

    /** The application has acknowledged or rolled back these messages. */
    void onSeen(LaneRange range) {
        if (!arrived.isEmpty()) {
            removeUpTo(arrived.within(range), released);
            arrived.remove(range);
        }
    }

    /** These messages leave the prefetch buffer unseen. Those that stay held count as seen. */
    void onUnseen(List<LaneRange> ranges) {
        arrived.removeAll(ranges);
        removeUpTo(arrived.toList(), released);
        arrived.clear();
    }

    /** A copy, without the messages that a held one may have overtaken. */
    LaneRangeSet inOrder() {
        LaneRangeSet inOrder = released.copy();
        removeUpTo(arrived.toList(), inOrder);
        return inOrder;
    }

    void clear() {
        released.clear();
        arrived.clear();
    }

    private static void removeUpTo(List<LaneRange> later, LaneRangeSet messages) {
        later.forEach(range -> messages.remove(range.lane(), 0, range.lastSequence()));
    }
}
