package io.corduroy.broker.delivery;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.List;

/**
 * What one consumer holds, has settled and has reserved, so that it sees each lane in send order (Jakarta Messaging 3.1, 6.2.9).
 *
 * <p>A message is <i>late</i> for a consumer that holds or has settled a later one. A consumer skips a late message that is
 * reserved for another one. A reservation ends when its consumer closes or gets a later message, or when another holder
 * releases the message. That of a message which was perhaps lost also ends when its consumer claims or settles a later one.
 *
 * <p>A reservation that ends in that last way has <i>lapsed</i>. The consumer may have been
 * sent the message late, after a competitor's rollback. A lapsed reservation therefore still keeps the message from the session that
 * rolled it back, which may have gone on since.
 */
final class ConsumerOrder {
    /** Dispatched to it and not settled; maintained by {@link InFlightTracker}. */
    final LaneRangeSet held = new LaneRangeSet();
    /** Rolled back, and for no other consumer, because its client has copies. */
    final LaneRangeSet kept = new LaneRangeSet();

    /** Reserved because it returned them unseen, or to the previous leader. Settling a later message, which it got before them, does not end that. */
    private final ReservationSet returned;

    /** Reserved because they were perhaps lost with a link or a leader. */
    private final ReservationSet reserved;
    /** Emptied up to each message that it is sent, because dispatch has then offered it the earlier ones. */
    private final ReservationSet lapsed;
    /** The end of what it has acknowledged or rolled back. */
    private final LaneEnds seen = new LaneEnds();
    /** The end of its rejected claims and declined messages, and of what it has passed in a topic's other log. */
    private final LaneEnds passed = new LaneEnds();

    ConsumerOrder(ReservationIndex index) {
        returned = new ReservationSet(index);
        reserved = new ReservationSet(index);
        lapsed = new ReservationSet(index);
    }

    boolean isLate(int lane, long sequence) {
        return endOf(lane) > sequence + 1;
    }

    private long endOf(int lane) {
        return Math.max(held.end(lane), Math.max(seen.of(lane), passed.of(lane)));
    }

    /** Whether it holds a message that must not pass the first of a range; only a higher priority may. */
    boolean holdsLaterThan(LaneRange range) {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            if (lane % SubscriptionDelivery.PRIORITIES <= range.lane() % SubscriptionDelivery.PRIORITIES
                    && held.end(lane) > (lane == range.lane() ? range.firstSequence() + 1 : 0)) {
                return true;
            }
        }
        return false;
    }

    boolean hasSettledAfter(int lane, long sequence) {
        return seen.of(lane) > sequence;
    }

    boolean reserves(int lane, long sequence) {
        return returned.contains(lane, sequence) || reserved.contains(lane, sequence);
    }

    /** If so, its selector accepts the message. */
    boolean hasReturned(int lane, long sequence) {
        return returned.contains(lane, sequence);
    }

    void forEachReserved(LaneRange within, boolean onlyReturned, java.util.function.Consumer<LaneRange> action) {
        returned.within(within).forEach(action);
        if (!onlyReturned) {
            reserved.within(within).forEach(action);
        }
    }

    /** The first sequence from a given one on that it reserves or keeps, or that is not late for it. */
    long endOfForeign(int lane, long from) {
        long end = endOf(lane) - 1;
        for (long next : new long[] {returned.next(lane, from), reserved.next(lane, from), kept.next(lane, from)}) {
            end = next < 0 ? end : Math.min(end, next);
        }
        return end;
    }

    /** Whether it has a reservation of a message, lapsed or not. */
    boolean mayHaveHad(int lane, long sequence) {
        return reserves(lane, sequence) || lapsed.contains(lane, sequence);
    }

    /** Its lapsed reservations, in order. */
    List<LaneRange> lapsed() {
        return lapsed.toList();
    }

    /** Its reservations, in order. */
    List<LaneRange> reserved() {
        LaneRangeSet all = new LaneRangeSet();
        all.addAll(reserved.toList());
        all.addAll(returned.toList());
        return all.toList();
    }

    /** Nothing from this sequence on is reserved. */
    long reservedEnd(int lane) {
        return Math.max(returned.end(lane), Math.max(reserved.end(lane), lapsed.end(lane)));
    }

    /** Reserves what the previous leader may have dispatched. */
    void inherit(LaneRange range) {
        reserved.inherit(range);
    }

    void onReturnedUnseen(List<LaneRange> ranges) {
        returned.addAll(ranges);
    }

    void onDeclined(List<LaneRange> ranges) {
        passed.cover(ranges);
    }

    /** Returns an action that restores its present reservations of these messages. */
    Runnable saveReservations(List<LaneRange> ranges) {
        List<Runnable> restorers = new ArrayList<>();
        for (ReservationSet set : List.of(returned, reserved, lapsed)) {
            List<LaneRange> saved = new ArrayList<>();
            ranges.forEach(range -> saved.addAll(set.within(range)));
            restorers.add(() -> set.addAll(saved));
        }
        return () -> restorers.forEach(Runnable::run);
    }

    void clearReservations() {
        List.of(returned, reserved, lapsed).forEach(ReservationSet::clear);
    }

    /** A message leaves its redelivery delay, during which no consumer can have had it. */
    void onDelayEnded(int lane, long sequence) {
        if (lapsed.contains(lane, sequence)) {
            lapsed.remove(new LaneRange(lane, sequence, sequence));
        }
    }

    /** Records a delivery. Returns whether that ends an earlier reservation, lapsed or not. */
    boolean onDispatched(int lane, long sequence) {
        if (!kept.isEmpty()) {
            kept.remove(lane, sequence, sequence);
        }
        boolean ended = returned.removeUpTo(lane, sequence);
        ended |= reserved.removeUpTo(lane, sequence);
        return lapsed.removeUpTo(lane, sequence) || ended;
    }

    /** Records a claimed or settled message. Returns whether an earlier reservation lapses. */
    boolean onReached(int lane, long sequence) {
        return reserved.moveUpTo(lane, sequence, lapsed);
    }

    /** Returns whether a reservation has ended. */
    boolean onSettled(List<LaneRange> ranges) {
        seen.cover(ranges);
        return onReached(ranges);
    }

    /** After a reconnect, the client has these messages or has settled them. Returns whether a reservation has ended. */
    boolean onClaimed(List<LaneRange> claims) {
        LaneRangeSet settled = new LaneRangeSet();
        for (LaneRange claim : claims) {
            settled.add(claim);
            settled.removeAll(held.within(claim));
        }
        passed.cover(settled.toList());
        return onReached(claims);
    }

    private boolean onReached(List<LaneRange> ranges) {
        boolean ended = false;
        for (LaneRange range : ranges) {
            ended |= onReached(range.lane(), range.lastSequence());
        }
        return ended;
    }

    /**
     * Records a delivery from another lane that may follow this lane's messages: a topic's persistent messages use two
     * lanes.
     */
    void onPassed(int lane, long endSequence) {
        passed.raise(lane, endSequence + 1);
    }

    /** Continues from the same consumer on the previous link, whose deliveries may have been lost with that link. */
    void follow(ConsumerOrder before) {
        lapsed.addAll(before.lapsed);
        kept.addAll(before.kept.toList());
        seen.cover(before.seen);
        passed.cover(before.passed);
        reserved.addAll(before.held.toList());
        reserved.addAll(before.reserved);
        returned.addAll(before.returned);
    }
}
