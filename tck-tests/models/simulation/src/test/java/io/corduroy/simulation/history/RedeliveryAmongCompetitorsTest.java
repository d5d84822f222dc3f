package io.corduroy.simulation.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.world.World;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A competitor explains a late redelivery only if it had the message between the rollback and that redelivery. */
class RedeliveryAmongCompetitorsTest {
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "orders");
    private static final ClientInstanceId CLIENT = new ClientInstanceId(1, 1);
    private static final int CONSUMER = 1;
    private static final int COMPETITOR = 2;

    private final World world = new World(1, false);
    private final Ledger ledger = new Ledger(world, new Totals());
    private final SubscriptionRecord queue = ledger.queue(QUEUE);

    RedeliveryAmongCompetitorsTest() {
        SentMessage.Attributes attributes = new SentMessage.Attributes(QUEUE, "sender", true, 4, 0, "", 0, 0);
        for (int consumer : new int[] {CONSUMER, COMPETITOR}) {
            ledger.opening(queue, consumer, "c" + consumer);
            ledger.reassignments().onCompetingConsumer("c" + consumer, CLIENT, consumer);
            ledger.sent(ledger.sending(attributes, Optional.empty(), 1, 0), Outcome.CONFIRMED);
        }
    }

    @Test
    void aMessageMayReturnLateFromACompetitorsPrefetch() {
        rollBack(receive(CONSUMER, 1, 1));
        dispatch(COMPETITOR, 1);

        receive(CONSUMER, 2, 1);
        receive(CONSUMER, 1, 2);

        assertThat(world.violations()).isEmpty();
    }

    @Test
    void aCompetitorThatHadItBeforeTheRollbackExplainsNothing() {
        rollBack(receive(COMPETITOR, 1, 1));
        rollBack(receive(CONSUMER, 1, 2));

        receive(CONSUMER, 2, 1);
        receive(CONSUMER, 1, 3);

        assertThat(world.violations()).singleElement().asString().startsWith("redelivered out of order");
    }

    private void dispatch(int consumer, long number) {
        ledger.reassignments().onDispatched(queue.name(), number, CLIENT, consumer, any -> false);
    }

    private Consumption receive(int consumer, long number, int count) {
        dispatch(consumer, number);
        Ledger.Observation sight = new Ledger.Observation("c" + consumer, number, count, true, false, 0);
        Consumption consumption = ledger.seen(queue, sight).orElseThrow();
        ledger.judgeRedeliveryOrder(consumption, consumer, sight.consumer(), ledger.now());
        return consumption;
    }

    private void rollBack(Consumption consumption) {
        ledger.returned(consumption, consumption.timesSeen());
    }
}
