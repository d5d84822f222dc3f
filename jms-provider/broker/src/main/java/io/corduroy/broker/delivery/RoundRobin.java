package io.corduroy.broker.delivery;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the turn among the consumers that may have both credit and work, in opening order. The others sleep until an event concerns
 * them, and cost nothing meanwhile. Sets hold the consumers' places in that order.
 */
final class RoundRobin {
    private final List<Consumer> all;

    private final PlaceSets<State> sets = new PlaceSets<>(State.values().length);

    private enum State {
        READY,
        /** Has credit, and found nothing. */
        IDLE,
        /** Is idle, and gets a turn for as long as a new message is left. */
        OFFERED,
        /** Waits for something that may end without an event of its own, so each turn tries it again. */
        HELD_UP,
        WITHOUT_SELECTOR,
        /** Used {@link WaitingLists} when it became idle. */
        LISTED,
        /** May have to respond to a drain request. */
        DRAINING
    }

    /** Whether the places are outdated, or an event may concern any consumer. */
    private boolean needsReview = true;

    private boolean hasNews;
    private int turn;

    /** The turn after the last message that was not bound to its consumer by a group. */
    private int freeTurn;

    RoundRobin(List<Consumer> all) {
        this.all = all;
    }

    // Events

    void wakeAll() {
        needsReview = true;
    }

    void wake(Consumer consumer) {
        if (!needsReview && consumer.place < all.size() && all.get(consumer.place) == consumer) {
            makeReady(consumer.place);
            sets.put(State.DRAINING, consumer.place, consumer.awaitsResponse());
        }
    }

    /** Wakes a consumer only if it has credit. */
    void wakeIfIdle(Consumer consumer) {
        if (sets.contains(State.IDLE, consumer.place)) {
            wake(consumer);
        }
    }

    /** A message may have become available. */
    void onNews() {
        hasNews = true;
    }

    /** Whether a consumer is not going to get a turn before its next event. */
    boolean sleeps(Consumer consumer) {
        return !needsReview
                && !hasNews
                && sets.next(State.READY, State.OFFERED, 0) < 0
                && !sets.contains(State.HELD_UP, consumer.place);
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
                all.get(place).place = place;
                sets.put(State.WITHOUT_SELECTOR, place, all.get(place).selector() == null);
                wake(all.get(place));
            }
        }
        sets.addAll(State.READY, State.HELD_UP);
        sets.clear(State.HELD_UP);
        if (hasNews) {
            hasNews = false;
            sets.addAll(State.OFFERED, State.IDLE);
        }
    }

    /** Whether a search would delay a consumer without a selector. */
    boolean hasPlainConsumer() {
        return sets.intersects(State.READY, State.WITHOUT_SELECTOR)
                || sets.intersects(State.OFFERED, State.WITHOUT_SELECTOR);
    }

    /** The consumer in turn; null at the end of the round. */
    @Nullable
    Consumer next(DispatchStep messages) {
        if (!sets.isEmpty(State.OFFERED) && !sets.contains(State.READY, turn)) {
            if (!messages.hasAvailable()) {
                sets.clear(State.OFFERED);
            } else if (sets.intersects(State.OFFERED, State.LISTED) && !messages.hasUnread()) {
                sets.removeAll(State.OFFERED, State.LISTED);
            }
        }
        int place = sets.next(State.READY, State.OFFERED, turn);
        place = place < 0 ? sets.next(State.READY, State.OFFERED, 0) : place;
        if (place < 0) {
            return null;
        }
        turn = place;
        makeReady(place);
        return all.get(place);
    }

    private void makeReady(int place) {
        sets.put(State.READY, place, true);
        sets.put(State.IDLE, place, false);
        sets.put(State.OFFERED, place, false);
    }

    /** The consumer in turn may have more to do in this round. */
    void pass() {
        turn = turn + 1 < all.size() ? turn + 1 : 0;
    }

    /** The consumer in turn cannot take a message before its next event. */
    void onBusy() {
        sets.put(State.READY, turn, false);
        pass();
    }

    void onIdle() {
        sets.put(State.IDLE, turn, true);
        sets.put(State.LISTED, turn, all.get(turn).selection != null);
        onBusy();
    }

    void onHeldUp() {
        sets.put(State.HELD_UP, turn, true);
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
        if (sets.isEmpty(State.DRAINING)) {
            return List.of();
        }
        List<Consumer> waiting = new ArrayList<>();
        for (int place = sets.next(State.DRAINING, State.DRAINING, 0);
                place >= 0;
                place = sets.next(State.DRAINING, State.DRAINING, place + 1)) {
            if (all.get(place).awaitsResponse()) {
                waiting.add(all.get(place));
            } else {
                sets.put(State.DRAINING, place, false);
            }
        }
        return waiting;
    }
}
