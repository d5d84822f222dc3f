package io.corduroy.simulation.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An acknowledgment that threw explains a missing message only if it can have taken effect after the last delivery. */
class LateAcknowledgmentTest {
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "orders");

    private final World world = new World(1, false);
    private final Ledger ledger = new Ledger(world, new Totals());
    private int deliveries;

    LateAcknowledgmentTest() {
        SentMessage.Attributes attributes = new SentMessage.Attributes(QUEUE, "sender", true, 4, 0, "", 0, 0);
        ledger.sent(ledger.sending(attributes, Optional.empty(), 1, 0), Outcome.CONFIRMED);
    }

    private AcknowledgmentAttempt receive(Optional<UnitOfWork> unit) {
        deliveries++;
        Ledger.Observation sight = new Ledger.Observation("consumer " + deliveries, 1, deliveries, true, false, 0);
        return ledger.acknowledging(ledger.seen(ledger.queue(QUEUE), sight).orElseThrow(), 1, unit);
    }

    private void competitorRollsBack() {
        UnitOfWork unit = ledger.begin();
        receive(Optional.of(unit));
        ledger.ended(unit, Outcome.VOID);
    }

    private List<String> violations() {
        new FinalCheck(world, ledger, any -> 0).judge();
        return world.violations();
    }

    @Test
    void oneThatEndsAfterTheRollbackMayHaveWorked() {
        AcknowledgmentAttempt late = receive(Optional.empty());
        competitorRollsBack();
        ledger.ended(late, Outcome.UNKNOWN, "first");

        assertThat(violations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneIsConfirmedOnlyIfTheLastReceiverHasRecovered(boolean recovers) {
        AcknowledgmentAttempt late = receive(Optional.empty());
        Ledger.Observation sight = new Ledger.Observation("competitor", 1, 2, true, false, 0);
        Consumption again = ledger.seen(ledger.queue(QUEUE), sight).orElseThrow();
        if (recovers) {
            ledger.returned(again, again.timesSeen());
        }

        ledger.ended(late, Outcome.CONFIRMED, "first");

        assertThat(world.violations()).hasSize(recovers ? 0 : 1);
    }

    @Test
    void oneIsConfirmedIfTheLastReceiverHasRejectedTheMessage() {
        AcknowledgmentAttempt late = receive(Optional.empty());
        Ledger.Observation sight = new Ledger.Observation("competitor", 1, 2, true, false, 0);
        ledger.declaringDead(ledger.seen(ledger.queue(QUEUE), sight).orElseThrow());

        ledger.ended(late, Outcome.CONFIRMED, "first");

        assertThat(world.violations()).isEmpty();
    }

    @Test
    void aLaterDeliveryDisprovesIt() {
        AcknowledgmentAttempt late = receive(Optional.empty());
        competitorRollsBack();
        ledger.ended(late, Outcome.UNKNOWN, "first");
        competitorRollsBack();

        assertThat(violations()).singleElement().asString().startsWith("lost");
    }

    @Test
    void aTransactionCannotCommitAfterARedelivery() {
        UnitOfWork late = ledger.begin();
        receive(Optional.of(late));
        competitorRollsBack();
        ledger.ended(late, Outcome.UNKNOWN);

        assertThat(violations()).singleElement().asString().startsWith("lost");
    }
}
