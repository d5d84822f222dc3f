package io.corduroy.simulation.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.world.World;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The checker uses the partition that holds a message, whatever the name of its destination. */
class PlacedDestinationTest {
    private static final DestinationName TOPIC = new DestinationName(DestinationName.Kind.TOPIC, "prices");

    private final World world = new World(1, false);
    private final Ledger ledger = new Ledger(world, new Totals());

    private SentMessage send(Optional<UnitOfWork> unit, int partition) {
        SentMessage.Attributes attributes = new SentMessage.Attributes(TOPIC, "sender", true, 4, 0, "", 0, 0);
        SentMessage message = ledger.sending(attributes, unit, partition, 0);
        ledger.sent(message, Outcome.CONFIRMED);
        return message;
    }

    @Test
    void aTransactionOnOneDestinationCanSpanPartitions() {
        UnitOfWork unit = ledger.begin();
        send(Optional.of(unit), 2);
        send(Optional.of(unit), 2);
        assertThat(unit.isPartitioned()).isFalse();

        send(Optional.of(unit), 3);
        assertThat(unit.isPartitioned()).isTrue();
    }

    @Test
    void aCrashExplainsLossesOnItsPartitionOnly() {
        SubscriptionRecord subscription = ledger.subscribing(TOPIC, "ticker", false, SubscriptionRecord.ALL_COLOURS);
        ledger.opening(subscription, this, "consumer");
        ledger.exists(subscription, "consumer");
        ledger.onCrash(1);
        send(Optional.empty(), 1);
        SentMessage owed = send(Optional.empty(), 2);

        new FinalCheck(world, ledger, any -> 0).judge();

        assertThat(world.violations()).singleElement().asString().startsWith("lost: " + owed);
    }
}
