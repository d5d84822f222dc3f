package io.corduroy.gateway;

import io.corduroy.client.engine.Delivery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The messages that a receiver has released and may get again. They may also go to a competitor or be delayed, so the receiver
 * fetches until a round brings none of them.
 */
final class Returns {
    private final Map<Integer, TreeSet<Long>> sequencesByLane = new HashMap<>(0);
    private int unconfirmed;
    private boolean fetching;
    private boolean changed;

    void onReleasing(List<Unsettled> messages) {
        for (Unsettled each : messages) {
            if (each.state == Unsettled.State.HELD) {
                sequencesByLane
                        .computeIfAbsent(each.delivery.lane(), lane -> new TreeSet<>())
                        .add(each.delivery.sequence());
            }
        }
        unconfirmed++;
        changed = true;
    }

    void onReleased() {
        unconfirmed--;
    }

    /** Returns whether it is one of them. */
    boolean onArrived(Delivery delivery) {
        TreeSet<Long> sequences = sequencesByLane.get(delivery.lane());
        if (sequences == null || !sequences.remove(delivery.sequence())) {
            return false;
        }
        if (sequences.isEmpty()) {
            sequencesByLane.remove(delivery.lane());
        }
        changed = true;
        return true;
    }

    boolean precede(Delivery delivery) {
        TreeSet<Long> sequences = sequencesByLane.get(delivery.lane());
        return sequences != null && sequences.first() < delivery.sequence();
    }

    /** Returns whether a round is due. */
    boolean beginFetch() {
        if (fetching || unconfirmed > 0 || isEmpty()) {
            return false;
        }
        fetching = true;
        changed = false;
        return true;
    }

    void endFetch() {
        fetching = false;
        if (!changed) {
            sequencesByLane.clear();
        }
    }

    boolean isEmpty() {
        return sequencesByLane.isEmpty();
    }
}
