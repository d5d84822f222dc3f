package io.corduroy.broker.delivery;

import io.corduroy.broker.state.Subscription;
import io.corduroy.protocol.LaneRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How far one consumer has got in each lane, so that it sees a lane in send order (Jakarta Messaging 3.1, 6.2.9).
 *
 * <p>Messages that were dispatched to it and came back unseen are reserved for it: a competitor that has received later
 * messages does not get them. The reservation ends only when the consumer closes or its client is dropped.
 */
final class ConsumerOrder {
    /** Bounds the search for messages that it holds between two that it returned. */
    private static final long MAX_RETURN_SPAN = 1 << 16;

    private final LaneEnds dispatched = new LaneEnds();
    private final LaneEnds seen = new LaneEnds();
    private final LaneEnds reserved = new LaneEnds();
    /** Behind the first message that came back while a later one was still with the consumer; 0 if none did. */
    private final LaneEnds returnedEarly = new LaneEnds();
    /** Below this, the application may see messages in another order than that of the lane. */
    private final LaneEnds irregular = new LaneEnds();

    /** Below this, messages may have come from an earlier leader, in an order that is not known here. */
    private final LaneEnds claimed = new LaneEnds();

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
        claimed.cover(held);
    }

    /** @param all whether the client returns everything that its application has not seen */
    void onGaveBack(List<LaneRange> unseen, boolean all, Consumer consumer) {
        for (LaneRange range : unseen) {
            int lane = range.lane();
            reserve(lane, range.lastSequence() + 1);
            if (all || dispatched.of(lane) == range.lastSequence() + 1) {
                dispatched.lower(lane, endWithoutReturned(lane, range.firstSequence(), consumer));
                returnedEarly.lower(lane, 0);
            } else if (returnedEarly.of(lane) == 0) {
                returnedEarly.raise(lane, range.firstSequence() + 1);
            } else {
                returnedEarly.lower(lane, range.firstSequence() + 1);
            }
        }
        if (all && unseen.stream().anyMatch(this::mayBeOutOfOrder)) {
            coverKept(unseen, consumer);
        }
    }

    private boolean mayBeOutOfOrder(LaneRange range) {
        return range.firstSequence() < Math.max(irregular.of(range.lane()), claimed.of(range.lane()));
    }

    /** A message that was dispatched out of order, such as a redelivery, can come back while later ones stay. */
    private void coverKept(List<LaneRange> unseen, Consumer consumer) {
        Set<Long> returned = new HashSet<>();
        for (LaneRange range : unseen) {
            for (long sequence = range.firstSequence(); sequence <= range.lastSequence(); sequence++) {
                returned.add(Subscription.key(range.lane(), sequence));
            }
        }
        for (LaneRange range : consumer.heldRanges()) {
            for (long sequence = range.firstSequence(); sequence <= range.lastSequence(); sequence++) {
                if (!returned.contains(Subscription.key(range.lane(), sequence))) {
                    onDispatched(range.lane(), sequence);
                }
            }
        }
    }

    /** Returns whether the consumer has now settled a message behind one that it returned, which ends that reservation. */
    boolean onSettled(int lane) {
        boolean passed = returnedEarly.of(lane) > 0 && seen.of(lane) > returnedEarly.of(lane);
        if (passed) {
            returnedEarly.lower(lane, 0);
        }
        return passed;
    }

    /** Messages can come back one by one, the earliest first. With the last one, none of them counts as dispatched. */
    private long endWithoutReturned(int lane, long firstSequence, Consumer consumer) {
        long floor = returnedEarly.of(lane) == 0
                ? firstSequence
                : Math.max(returnedEarly.of(lane) - 1, firstSequence - MAX_RETURN_SPAN);
        long end = firstSequence;
        while (end > floor && !consumer.holds(lane, end - 1)) {
            end--;
        }
        return end;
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
        boolean returning = returnedEarly.of(lane) > 0 && sequence >= returnedEarly.of(lane) - 1;
        // Until it has settled a later message, that one may come back unseen as well.
        return sequence < reserved.of(lane)
                && (returning ? seen.of(lane) <= sequence + 1 : !hasHadAfter(lane, sequence));
    }
}
