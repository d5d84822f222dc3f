package io.corduroy.broker.delivery;

import io.corduroy.protocol.LaneRange;
import java.util.List;

/**
 * How far one consumer has got in each lane, so that it sees a lane in send order (Jakarta Messaging 3.1, 6.2.9).
 *
 * <p>Messages that were dispatched to it and came back unseen are reserved for it: a competitor that has received later
 * messages does not get them. The reservation ends when the consumer closes, or takes nothing for {@link Recalls#STALL_MS}
 * and its client confirms the stall.
 */
final class ConsumerOrder {
    private final LaneEnds dispatched = new LaneEnds();
    private final LaneEnds seen = new LaneEnds();
    private final LaneEnds reserved = new LaneEnds();
    /** Below this, the application may see messages in another order than that of the lane. */
    private final LaneEnds irregular = new LaneEnds();

    private long reservedUntilMs;
    private boolean returnedPrefetch;

    void onDispatched(int lane, long sequence, long nowMs) {
        dispatched.raise(lane, sequence + 1);
        renew(nowMs);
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

    /** The client returns everything that its application has not seen. */
    void onGaveBack(List<LaneRange> unseen) {
        returnedPrefetch |= !unseen.isEmpty();
        unseen.forEach(range -> dispatched.lower(range.lane(), range.firstSequence()));
    }

    boolean hasReturnedPrefetch() {
        return returnedPrefetch;
    }

    boolean hasHadAfter(int lane, long sequence) {
        return Math.max(dispatched.of(lane), seen.of(lane)) > sequence + 1;
    }

    /** Continues from the same consumer on the previous link; deliveries that were lost with that link are reserved. */
    void follow(ConsumerOrder before, long nowMs) {
        returnedPrefetch = before.returnedPrefetch;
        seen.cover(before.seen);
        irregular.cover(before.irregular);
        reserved.cover(before.reserved);
        reserved.cover(before.dispatched);
        renew(nowMs);
    }

    void reserve(int lane, long endSequence, long nowMs) {
        reserved.raise(lane, endSequence);
        renew(nowMs);
    }

    void renew(long nowMs) {
        reservedUntilMs = nowMs + Recalls.STALL_MS;
    }

    void endReservation() {
        reserved.clear();
    }

    /** Until when an available message is reserved for this consumer; 0 if it is not. */
    long reservedUntilMs(int lane, long sequence) {
        return sequence < reserved.of(lane) && !hasHadAfter(lane, sequence) ? reservedUntilMs : 0;
    }
}
