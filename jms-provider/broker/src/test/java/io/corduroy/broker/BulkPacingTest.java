package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How fast a large message or transaction enters the log beside another client's sends. No flush ends meanwhile. */
class BulkPacingTest {
    private static final int CHUNKS = 160;
    private static final int CHUNKS_PER_MS = (128 << 10) / LargeBody.CHUNK_BYTES;

    private final TestPartition partition = new TestPartition();
    private final TestClient bulk = TestClient.attached(partition);
    private final TestClient other = TestClient.attached(partition);
    private final int queue = bulk.open(TestClient.ORDERS);
    private final long producer = bulk.producer(1);
    private final long othersProducer = other.producer(1);

    @Test
    void aLargeMessageKeepsItsPaceDuringASlowFsync() {
        other.send(othersProducer, queue, "small");

        assertThat(appendedBy(this::sendChunks)).isEqualTo(2 * CHUNKS_PER_MS);
        assertThat(appendedBy(this::passOneMillisecond)).isEqualTo(CHUNKS_PER_MS);
        assertThat(appendedBy(this::passOneMillisecond)).isEqualTo(CHUNKS_PER_MS);
    }

    @Test
    void aClientThatIsAloneHasNoLimit() {
        other.send(othersProducer, queue, "long ago");
        partition.advance(1_000);
        bulk.send(producer, queue, "its own");

        assertThat(appendedBy(this::sendChunks)).isEqualTo(CHUNKS);
    }

    @Test
    void aLargeTransactionIsPacedByItsMessageCountToo() {
        other.send(othersProducer, queue, "small");

        assertThat(appendedBy(() -> sendInTransaction(1, 1_000))).isBetween(500L, 515L);
        assertThat(appendedBy(this::passOneMillisecond)).isBetween(120L, 128L);
    }

    @Test
    void smallTransactionsHaveNoLimit() {
        other.send(othersProducer, queue, "small");
        long startMs = partition.nowMs;

        for (int i = 1; i <= 5; i++) {
            long transaction = i;
            assertThat(appendedBy(() -> sendInTransaction(transaction, 200))).isGreaterThanOrEqualTo(200);
            bulk.tell(bulk.rollback(transaction));
            partition.settleAtOnce();
        }
        assertThat(partition.nowMs).isEqualTo(startMs);
    }

    private void sendInTransaction(long transaction, int count) {
        for (int i = 0; i < count; i++) {
            bulk.tell(bulk.message(
                    producer, bulk.nextSequence(producer), queue, transaction, true, 4, TestClient.text("x")));
        }
    }

    private void sendChunks() {
        new LargeBody(1, CHUNKS)
                .chunks(producer, bulk.nextSequence(producer), true)
                .forEach(bulk::tell);
    }

    private void passOneMillisecond() {
        partition.engine.onTimer(++partition.nowMs);
        partition.turn();
    }

    private long appendedBy(Runnable action) {
        long before = partition.engine.journal.appendedRecords();
        action.run();
        return partition.engine.journal.appendedRecords() - before;
    }
}
