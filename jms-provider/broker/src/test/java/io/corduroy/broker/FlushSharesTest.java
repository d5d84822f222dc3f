package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame;
import org.junit.jupiter.api.Test;

/** How many chunks of a large message share a flush with another client's sends. */
class FlushSharesTest {
    private static final int CHUNKS = 80;
    private static final int CHUNKS_PER_SHARE = (256 << 10) / LargeBody.CHUNK_BYTES;

    private final TestPartition partition = new TestPartition();
    private final TestClient bulk = TestClient.attached(partition);
    private final TestClient light = TestClient.attached(partition);
    private final int queue = bulk.open(TestClient.ORDERS);
    private final long producer = bulk.producer(1);

    @Test
    void aLargeMessageLeavesRoomWhileAnotherClientSends() {
        light.send(light.producer(1), queue, "small");

        assertThat(chunksAppendedAtOnce()).isEqualTo(CHUNKS_PER_SHARE);
    }

    @Test
    void aClientThatIsAloneHasNoLimit() {
        light.send(light.producer(1), queue, "long ago");
        partition.advance(1_000);
        bulk.send(producer, queue, "its own");

        assertThat(chunksAppendedAtOnce()).isEqualTo(CHUNKS);
    }

    private long chunksAppendedAtOnce() {
        LargeBody body = new LargeBody(1, CHUNKS);
        long sequence = bulk.nextSequence(producer);
        long before = partition.engine.journal.appendedRecords();
        body.chunks(producer, sequence, true).forEach(bulk::tell);
        long appended = partition.engine.journal.appendedRecords() - before;
        bulk.ask(body.send(producer, sequence, queue, 0, true), ServerFrame.SendConfirmed.class);
        return appended;
    }
}
