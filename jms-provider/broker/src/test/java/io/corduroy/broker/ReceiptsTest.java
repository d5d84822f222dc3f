package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.journal.LingerPolicy;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A receipt stands in for an acknowledgment that is late or never comes. */
class ReceiptsTest extends ReplayFixture {
    private final TestClient consumer = TestClient.attached(partition);
    private List<Deliver> held = List.of();

    @BeforeEach
    void aConsumerHoldsFourMessages() {
        client.send(producer, orders, "a", "b", "c", "d");
        consumer.consume(1, orders, 100);
        held = consumer.takeDeliveries();
    }

    private static void receipt(TestClient from, Deliver of) {
        from.tell(new ClientFrame.Receipt(1, 1, of.lane(), of.sequence()));
    }

    private void waitForSettlement() {
        partition.advance(LingerPolicy.MAX_MS);
        partition.advance(LingerPolicy.MAX_MS);
    }

    @Test
    void areSettledWhenTheClientLeaves() {
        receipt(consumer, held.get(0));
        receipt(consumer, held.get(2));

        partition.disconnect(consumer, true);
        partition.settle();

        assertThat(texts(orders)).containsExactly("b", "d");
    }

    @Test
    void ofASilentClientBecomeDurable() {
        receipt(consumer, held.get(0));
        receipt(consumer, held.get(1));

        waitForSettlement();
        partition.crash();

        assertThat(partition.depth(orders)).isEqualTo(2);
    }

    @Test
    void theLateAcknowledgmentSettlesTheRest() {
        receipt(consumer, held.get(0));
        waitForSettlement();

        consumer.acknowledge(1, held.subList(0, 3));

        assertThat(partition.depth(orders)).isOne();
    }

    @Test
    void doNotReachAMessageThatARewindHasReturned() {
        held.forEach(each -> receipt(consumer, each));
        consumer.acknowledge(1, held);
        consumer.closeConsumer(1, List.of());
        run("queue.rewind", "name=orders", "to=earliest");
        consumer.consume(1, orders, 100);

        waitForSettlement();

        assertThat(partition.depth(orders)).isEqualTo(4);
    }

    @Test
    void reachOnlyWhatTheConsumerHolds() {
        client.consume(1, orders, 0);
        receipt(client, held.get(0));
        consumer.tell(new ClientFrame.Receipt(1, 1, held.get(0).lane(), Long.MAX_VALUE));
        consumer.tell(
                new ClientFrame.Receipt(1, 2, held.get(0).lane(), held.get(0).sequence()));

        waitForSettlement();

        assertThat(partition.depth(orders)).isEqualTo(4);
    }
}
