package io.corduroy.gateway;

import io.corduroy.gateway.Unsettled.State;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows one receiver's messages through XA branches. The rollback of a prepared branch returns them to the broker while the
 * client keeps its copies, so one that arrives again must not be written again.
 *
 * <pre>
 *   DECIDING ⇄ PREPARED
 *   DECIDING → committed
 *   DECIDING → BACK_EARLY → rolled back → held
 *   DECIDING → rolled back → LOST → held
 * </pre>
 */
final class BranchMessages {
    /** What a delivery is for the client. */
    enum Arrival {
        NEW,
        /** The client has a copy, which is valid again. */
        COPY,
        /** Another connection has rolled back its branch, which the client does not know. */
        VOID
    }

    private final Map<LaneRange, Unsettled> lost = new HashMap<>();
    private final LaneRangeSet deciding = new LaneRangeSet();
    private final LaneRangeSet prepared = new LaneRangeSet();
    private final LaneRangeSet backEarly = new LaneRangeSet();
    private final LaneRangeSet vanished = new LaneRangeSet();

    private final boolean hasCopies;

    /** For a client without copies, every arrival is new. */
    BranchMessages(boolean hasCopies) {
        this.hasCopies = hasCopies;
    }

    Arrival onDelivered(LaneRange one) {
        Unsettled again = lost.isEmpty() ? null : lost.remove(one);
        if (again != null) {
            again.state = State.HELD;
            return Arrival.COPY;
        } else if (deciding.contains(one.lane(), one.firstSequence())) {
            backEarly.add(one);
            return Arrival.COPY;
        }
        return prepared.contains(one.lane(), one.firstSequence()) ? Arrival.VOID : Arrival.NEW;
    }

    /** A new leader does not have this message, so the client's copy is the only one, and stays valid after a rollback. */
    void onVanished(LaneRange one) {
        vanished.add(one);
        Unsettled awaited = lost.remove(one);
        if (awaited != null) {
            awaited.state = State.HELD;
        }
    }

    /** How many messages of rolled-back branches are still on their way back. */
    int lostCount() {
        return lost.size();
    }

    /** Whether one of those has not expired. The broker does not return the others. */
    boolean awaitsAny(long nowMs) {
        return lost.values().stream()
                .map(each -> each.delivery)
                .anyMatch(each -> each.expirationMs() == 0 || each.expirationMs() > nowMs);
    }

    /** From now on the broker may take these messages back. */
    void onDeciding(List<Unsettled> messages) {
        if (!hasCopies) {
            return;
        }
        deciding.addAll(Unsettled.rangesOf(messages));
        prepared.removeAll(Unsettled.rangesOf(messages));
    }

    /** The branch waits for its decision, which may come through another connection. */
    void onStillPrepared(List<Unsettled> messages) {
        if (!hasCopies) {
            return;
        }
        prepared.addAll(Unsettled.rangesOf(messages));
        deciding.removeAll(Unsettled.rangesOf(messages));
    }

    void onCommitted(List<Unsettled> messages) {
        if (!deciding.isEmpty()) {
            deciding.removeAll(Unsettled.rangesOf(messages));
        }
    }

    /** The client holds the messages again; the engine holds only those in the ranges. */
    void onRolledBack(List<Unsettled> messages, List<LaneRange> stillHeld) {
        LaneRangeSet held = new LaneRangeSet();
        held.addAll(stillHeld);
        for (Unsettled message : messages) {
            LaneRange range = message.delivery.range();
            message.counted |= !held.containsAll(range);
            boolean valid = held.containsAll(range) || backEarly.containsAll(range) || vanished.containsAll(range);
            message.state = valid ? State.HELD : State.LOST;
            if (message.state == State.LOST) {
                lost.put(range, message);
            }
            deciding.remove(range);
            backEarly.remove(range);
        }
    }

    void forget(Unsettled message) {
        if (!vanished.isEmpty()) {
            vanished.remove(message.delivery.range());
        }
        if (message.state == State.LOST) {
            lost.remove(message.delivery.range());
        }
    }
}
