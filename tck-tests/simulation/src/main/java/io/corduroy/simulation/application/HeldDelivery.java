package io.corduroy.simulation.application;

import io.corduroy.protocol.LaneRange;
import io.corduroy.simulation.history.AcknowledgmentAttempt;
import io.corduroy.simulation.history.Consumption;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Outcome;
import org.jspecify.annotations.Nullable;

/** What a session has seen, and does not know to be acknowledged. */
final class HeldDelivery {

    final int consumerId;
    final int partition;
    final LaneRange range;
    final Consumption consumption;
    /** Which sight of the message this is. */
    final int timesSeen;

    @Nullable
    AcknowledgmentAttempt attempt;

    HeldDelivery(int consumerId, int partition, LaneRange range, Consumption consumption) {
        this.consumerId = consumerId;
        this.partition = partition;
        this.range = range;
        this.consumption = consumption;
        this.timesSeen = consumption.timesSeen();
    }

    void ended(Ledger ledger, Outcome outcome, String by) {
        if (attempt != null) {
            ledger.ended(attempt, outcome, by);
        }
    }
}
