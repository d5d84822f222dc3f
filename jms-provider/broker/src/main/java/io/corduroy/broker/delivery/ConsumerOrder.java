package io.corduroy.broker.delivery;

import io.corduroy.protocol.LaneRange;
import java.util.List;

/**
 * How far one consumer has got in each lane, so that it sees a lane in send order (Jakarta Messaging 3.1, 6.2.9).
 *
 * <p>Messages that were dispatched to it and came back unseen are reserved for it: a competitor that has received later
 * messages does not get them. The reservation ends only when the consumer closes or its client is dropped.
 */
final class ConsumerOrder {
    private final LaneEnds dispatched = new LaneEnds();
    private final LaneEnds seen = new LaneEnds();
    private final LaneEnds reserved = new LaneEnds();
    /** Below this, the application may see messages in another order than that of the lane. */
    private final LaneEnds irregular = new LaneEnds();

    void onDispatched(int lane, long sequence) {
        dispatched.raise(lane, sequence + 1);
    }

    /** It got a message of another lane that may follow all of this lane so far: a topic keeps persistent messages in two. */
    void onPassed(int lane, long endSequence) {
        dispatched.raise(lane, endSequence + 1);
    }

    /** @param grouped a connection consumer lets other messages pass one whose group is busy */
    void onSent(int lane, long sequence, boolean grouped) {
        if (grouped || hasHadAfter(lane, sequence - 1)) {
            irregular.raise(lane, sequence + 1);
        }
    }

    /** Whether the application has seen a held message, judging by a later one that it has settled. */
    boolean wasSeen(int lane, long sequence) {
        return sequence >= irregular.of(lane) && sequence < seen.of(lane);
    }

    void onSeen(List<LaneRange> ranges) {
        seen.cover(ranges);
    }

    void onClaimed(List<LaneRange> held) {
        dispatched.cover(held);
    }

    /** @param all whether the client returns everything that its application has not seen */
    void onGaveBack(List<LaneRange> unseen, boolean all) {
        for (LaneRange range : unseen) {
            reserve(range.lane(), range.lastSequence() + 1);
            if (all || dispatched.of(range.lane()) == range.lastSequence() + 1) {
                dispatched.lower(range.lane(), range.firstSequence());
            }
        }
    }

    boolean hasHadAfter(int lane, long sequence) {
        return Math.max(dispatched.of(lane), seen.of(lane)) > sequence + 1;
    }

    /** Continues from the same consumer on the previous link; deliveries that were lost with that link are reserved. */
    void follow(ConsumerOrder before) {
        seen.cover(before.seen);
        irregular.cover(before.irregular);
        reserved.cover(before.reserved);
        reserved.cover(before.dispatched);
    }

    void reserve(int lane, long endSequence) {
        reserved.raise(lane, endSequence);
    }

    /** Nothing from this sequence on is reserved. */
    long reservedEnd(int lane) {
        return reserved.of(lane);
    }

    /** Whether an available message is reserved for this consumer. */
    boolean reserves(int lane, long sequence) {
        return sequence < reserved.of(lane) && !hasHadAfter(lane, sequence);
    }
}
