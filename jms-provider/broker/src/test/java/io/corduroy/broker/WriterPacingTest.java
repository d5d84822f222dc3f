package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame;
import org.junit.jupiter.api.Test;

class WriterPacingTest {
    private final TestPartition partition = new TestPartition();

    @Test
    void aLightClientContinuesWhileABulkWriterWaitsForTheNextSegment() {
        TestClient bulk = TestClient.attached(partition);
        TestClient light = TestClient.attached(partition);
        TestClient idle = TestClient.attached(partition);
        int queue = bulk.open(TestClient.ORDERS);
        long bulkProducer = bulk.producer(1);
        long lightProducer = light.producer(1);

        partition.holdsMaintenance = true;
        for (int i = 0; i < 200 && partition.pausedClients.isEmpty(); i++) {
            partition.nowMs += 50; // maintenance starts once a second
            light.send(lightProducer, queue, "small");
            bulk.send(bulkProducer, queue, "x".repeat(20_000));
        }

        assertThat(partition.pausedClients).containsExactlyInAnyOrder(bulk.id, idle.id);
        light.ask(light.message(lightProducer, queue, "meanwhile"), ServerFrame.SendConfirmed.class);

        partition.releaseMaintenance();
        assertThat(partition.pausedClients).isEmpty();
    }

    @Test
    void aClientThatIsDroppedDuringThePauseIsNotPausedWhenItReturns() {
        TestClient bulk = TestClient.attached(partition);
        TestClient dropped = TestClient.attached(partition);
        int queue = bulk.open(TestClient.ORDERS);
        long producer = bulk.producer(1);
        partition.holdsMaintenance = true;
        for (int i = 0; i < 200 && partition.pausedClients.isEmpty(); i++) {
            partition.nowMs += 50;
            bulk.send(producer, queue, "x".repeat(20_000));
        }
        assertThat(partition.pausedClients).contains(dropped.id);

        partition.disconnect(dropped, false);
        partition.advance(partition.config.graceMs());
        partition.releaseMaintenance();

        assertThat(partition.pausedClients).isEmpty();
    }
}
