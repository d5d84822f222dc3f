package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What passes the sends that wait for the log's next segment. */
class WaitingSendsTest {
    private static final String LARGE = "x".repeat(20_000);
    private static final int CONSUMER = 1;
    private static final int CONSUMERS_SESSION = 1;
    private static final int OTHER_SESSION = 2;

    private final TestPartition partition = new TestPartition();
    private final TestClient bulk = TestClient.attached(partition);
    private final int queue = bulk.open(TestClient.ORDERS);
    private int sent;

    @Test
    void onlyTheBulkWriterWaits() {
        TestClient light = TestClient.attached(partition);
        long producer = light.producer(1);

        sendUntilOneWaits(OTHER_SESSION);

        assertThat(partition.pausedClients).containsExactly(bulk.id);
        light.ask(light.message(producer, queue, "meanwhile"), ServerFrame.SendConfirmed.class);
        partition.releaseMaintenance();
        assertThat(partition.pausedClients).isEmpty();
        assertThat(partition.depth(queue)).isEqualTo(sent + 1);
    }

    @Test
    void acknowledgmentsAndCreditOfAnotherSessionPass() {
        bulk.consume(CONSUMER, queue, 1);
        sendUntilOneWaits(OTHER_SESSION);

        assertThat(partition.pausedClients).isEmpty();
        bulk.acknowledge(CONSUMER, bulk.takeDeliveries());
        bulk.credit(CONSUMER, 2);

        assertThat(bulk.takeDeliveries()).hasSize(2);
        assertThat(partition.depth(queue)).isEqualTo(sent - 2);
    }

    @Test
    void anAcknowledgmentStaysBehindItsOwnSessionsSend() {
        bulk.consume(CONSUMER, queue, 1);
        sendUntilOneWaits(CONSUMERS_SESSION);

        bulk.tell(bulk.acknowledgment(CONSUMER, 0, bulk.takeDeliveries()));
        partition.settle();

        assertThat(bulk.all(ServerFrame.Done.class)).isEmpty();
        partition.releaseMaintenance();
        assertThat(bulk.all(ServerFrame.Done.class)).hasSize(1);
    }

    @Test
    void creditStaysBehindADrainAndASuspension() {
        bulk.consume(CONSUMER, queue, 0);
        sendUntilOneWaits(OTHER_SESSION);

        for (ClientFrame.Command command :
                List.of(new ClientFrame.Drain(1, bulk.nextRequest(), CONSUMER), new ClientFrame.Suspend(1, CONSUMER))) {
            bulk.tell(command);
            bulk.credit(CONSUMER, 1);
        }

        assertThat(bulk.deliveries()).isEmpty();
        assertThat(partition.pausedClients).containsExactly(bulk.id);
    }

    @Test
    void aConsumersConnectionIsPausedAtItsShareOfTheMemory() {
        bulk.consume(CONSUMER, queue, 0);
        long producer = sendUntilOneWaits(OTHER_SESSION);

        for (long bytes = 0; partition.pausedClients.isEmpty(); bytes += LARGE.length()) {
            assertThat(bytes).isLessThan(partition.config.memoryBytes() / 32);
            bulk.tell(bulk.message(producer, queue, LARGE));
        }
    }

    @Test
    void aLostClientsLineTakesTurns() {
        long producer = sendUntilOneWaits(OTHER_SESSION);
        int count = 5_000;
        for (int i = 0; i < count; i++) {
            bulk.tell(bulk.message(producer, queue, "small"));
        }
        long before = partition.engine.journal.appendedRecords();

        partition.engine.onDisconnected(bulk.id, false, partition.nowMs);

        assertThat(partition.engine.journal.appendedRecords() - before).isLessThan(count / 2);
        partition.releaseMaintenance();
        assertThat(partition.depth(queue)).isEqualTo(sent + count);
    }

    @Test
    void whatALostClientHasSentIsStoredAndItIsNotPausedWhenItReturns() {
        sendUntilOneWaits(OTHER_SESSION);

        partition.disconnect(bulk, false);
        partition.settle();

        assertThat(partition.depth(queue)).isEqualTo(sent);
        assertThat(partition.pausedClients).isEmpty();
    }

    private long sendUntilOneWaits(int session) {
        long producer = bulk.producer(session);
        partition.holdsMaintenance = true;
        while (partition.depth(queue) == sent) {
            assertThat(sent++).as("sends without a wait").isLessThan(1_000);
            partition.nowMs += 50; // maintenance starts once a second
            bulk.tell(bulk.message(producer, queue, LARGE));
            partition.settle();
        }
        return producer;
    }
}
