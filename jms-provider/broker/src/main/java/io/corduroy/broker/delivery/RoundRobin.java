package io.corduroy.broker.delivery;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the turn among the consumers that may have both credit and work, in opening order. The others sleep until an event concerns
 * them, and cost nothing meanwhile. Sets hold the consumers' places in that order.
 */
final class RoundRobin {
    private static final int READY = 0;

    /** Has credit, and found nothing. */
    private static final int IDLE = 1;

    /** Is idle, and gets a turn for as long as a new message is left. */
    private static final int OFFERED = 2;

    /** Waits for something that may end without an event of its own, so each turn tries it again. */
    private static final int HELD_UP = 3;

    private static final int WITHOUT_SELECTOR = 4;

    /** Used waiting lists when it became idle. */
    private static final int LISTED = 5;

    /** May have to respond to a drain request. */
    private static final int DRAINING = 6;

    private final List<Consumer> all;

    private final PlaceSets sets;

    /** Whether the places are outdated, or an event may concern any consumer. */
    private boolean needsReview = true;

    private boolean hasNews;
    private int turn;

    /** The turn after the last message that was not bound to its consumer by a group. */
    private int freeTurn;

    RoundRobin(List<Consumer> all, Tuning tuning) {
        this.sets = new PlaceSets(DRAINING + 1, tuning.get(Threshold.PLACE_WORD_BITS));
        this.all = all;
    }

    // Events

    void wakeAll() {
        needsReview = true;
    }

    /** The list has a new last consumer. */
    void onAppended() {
        if (!needsReview) {
            sets.grow(all.size());
            enter(all.size() - 1);
        }
    }

    private void enter(int place) {
        all.get(place).place = place;
        sets.put(WITHOUT_SELECTOR, place, all.get(place).selector() == null);
        wake(all.get(place));
    }

    /** A consumer has left the list. The others sleep on. */
    void onRemoved(int place) {
        if (!needsReview) {
            sets.removePlace(place);
            for (int later = place; later < all.size(); later++) {
                all.get(later).place = later;
            }
        }
    }

    void wake(Consumer consumer) {
        if (!needsReview && consumer.place < all.size() && all.get(consumer.place) == consumer) {
            makeReady(consumer.place);
            sets.put(DRAINING, consumer.place, consumer.awaitsResponse());
        }
    }

    /** Wakes a consumer only if it has credit. */
    void wakeIfIdle(Consumer consumer) {
        if (sets.contains(IDLE, consumer.place)) {
            wake(consumer);
        }
    }

    /** A message may have become available. */
    void onNews() {
        hasNews = true;
    }

    /** Like {@link #onNews}, during a turn. */
    void offerToIdle() {
        sets.addAll(OFFERED, IDLE);
    }

    /** Whether a consumer is not going to get a turn before its next event. */
    boolean sleeps(Consumer consumer) {
        return !needsReview && !hasNews && sets.next(READY, OFFERED, 0) < 0 && !sets.contains(HELD_UP, consumer.place);
    }

    // A turn

    boolean needsReview() {
        return needsReview;
    }

    void begin() {
        if (needsReview) {
            needsReview = false;
            sets.reset(all.size());
            for (int place = 0; place < all.size(); place++) {
                enter(place);
            }
        }
        sets.addAll(READY, HELD_UP);
        sets.clear(HELD_UP);
        if (hasNews) {
            hasNews = false;
            sets.addAll(OFFERED, IDLE);
        }
    }

    /** Whether a search would delay a consumer without a selector. */
    boolean hasPlainConsumer() {
        return sets.intersects(READY, WITHOUT_SELECTOR) || sets.intersects(OFFERED, WITHOUT_SELECTOR);
    }

    /** The consumer in turn; null at the end of the round. */
    @Nullable
    Consumer next(DispatchStep messages) {
        if (!sets.isEmpty(OFFERED) && !sets.contains(READY, turn)) {
            if (!messages.hasAvailable()) {
                sets.clear(OFFERED);
            } else if (sets.intersects(OFFERED, LISTED) && !messages.hasUnread()) {
                sets.removeAll(OFFERED, LISTED);
            }
        }
        int place = sets.next(READY, OFFERED, turn);
        place = place < 0 ? sets.next(READY, OFFERED, 0) : place;
        if (place < 0) {
            return null;
        }
        turn = place;
        makeReady(place);
        return all.get(place);
    }

    private void makeReady(int place) {
        sets.put(READY, place, true);
        sets.put(IDLE, place, false);
        sets.put(OFFERED, place, false);
    }

    /** The consumer in turn may have more to do in this round. */
    void pass() {
        turn = turn + 1 < all.size() ? turn + 1 : 0;
    }

    /** The consumer in turn cannot take a message before its next event. */
    void onBusy() {
        sets.put(READY, turn, false);
        pass();
    }

    void onIdle() {
        sets.put(IDLE, turn, true);
        sets.put(LISTED, turn, all.get(turn).usesLists());
        onBusy();
    }

    void onHeldUp() {
        sets.put(HELD_UP, turn, true);
        onBusy();
    }

    /** The consumer in turn takes a message that a competitor could have had. */
    void onFreeMessageTaken() {
        freeTurn = turn + 1 < all.size() ? turn + 1 : 0;
    }

    /**
     * Ends a round. If a busy group moved the turn, the neighbor of its consumer would get everything else.
     *
     * @return the consumers that await the response to a drain request
     */
    List<Consumer> end() {
        turn = freeTurn;
        if (sets.isEmpty(DRAINING)) {
            return List.of();
        }
        List<Consumer> waiting = new ArrayList<>();
        for (int place = sets.next(DRAINING, DRAINING, 0);
                place >= 0;
                place = sets.next(DRAINING, DRAINING, place + 1)) {
            if (all.get(place).awaitsResponse()) {
                waiting.add(all.get(place));
            } else {
                sets.put(DRAINING, place, false);
            }
        }
        return waiting;
    }
}
