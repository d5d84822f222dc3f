package io.corduroy.gateway;

import io.corduroy.gateway.UnsettledMessage.State;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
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

    private final Map<LaneRange, UnsettledMessage> lost = new HashMap<>();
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
        UnsettledMessage again = lost.isEmpty() ? null : lost.remove(one);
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
        UnsettledMessage awaited = lost.remove(one);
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
    void onDeciding(List<UnsettledMessage> messages) {
        if (!hasCopies) {
            return;
        }
        deciding.addAll(UnsettledMessage.rangesOf(messages));
        prepared.removeAll(UnsettledMessage.rangesOf(messages));
    }

    /** The branch waits for its decision, which may come through another connection. */
    void onStillPrepared(List<UnsettledMessage> messages) {
        if (!hasCopies) {
            return;
        }
        prepared.addAll(UnsettledMessage.rangesOf(messages));
        deciding.removeAll(UnsettledMessage.rangesOf(messages));
    }

    void onCommitted(List<UnsettledMessage> messages) {
        if (!deciding.isEmpty()) {
            deciding.removeAll(UnsettledMessage.rangesOf(messages));
        }
    }

    /** The client holds the messages again; the engine holds only those in the ranges. */
    void onRolledBack(List<UnsettledMessage> messages, List<LaneRange> stillHeld) {
        LaneRangeSet held = new LaneRangeSet();
        held.addAll(stillHeld);
        for (UnsettledMessage message : messages) {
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

    void forget(UnsettledMessage message) {
        if (!vanished.isEmpty()) {
            vanished.remove(message.delivery.range());
        }
        if (message.state == State.LOST) {
            lost.remove(message.delivery.range());
        }
    }
}
