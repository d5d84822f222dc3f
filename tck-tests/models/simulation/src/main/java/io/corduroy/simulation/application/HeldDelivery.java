package io.corduroy.simulation.application;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.history.AcknowledgmentAttempt;
import io.corduroy.simulation.history.Consumption;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Outcome;
import org.jspecify.annotations.Nullable;

/** A delivery that a session has seen and whose acknowledgment is not confirmed. */
final class HeldDelivery {

    final int consumerId;
    final boolean wasMoved;
    final Delivery delivery;
    final int partition;
    final LaneRange range;
    final Consumption consumption;
    /** How often the message had been seen, including this delivery. */
    final int timesSeen;

    @Nullable
    AcknowledgmentAttempt attempt;

    HeldDelivery(int consumerId, Delivery delivery, Consumption consumption) {
        this.consumerId = consumerId;
        this.wasMoved = delivery.origin().isElsewhere();
        this.delivery = delivery;
        this.partition = delivery.partition();
        this.range = Inbox.rangeOf(delivery);
        this.consumption = consumption;
        this.timesSeen = consumption.timesSeen();
    }

    void ended(Ledger ledger, Outcome outcome, String by) {
        if (attempt != null) {
            ledger.ended(attempt, outcome, by);
        }
    }
}
