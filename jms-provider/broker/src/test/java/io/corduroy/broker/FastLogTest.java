package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.LogConfig;
import org.junit.jupiter.api.Test;

/** A log that fills a segment between two timed rounds of maintenance. */
class FastLogTest {
    private static final long SEGMENT_BYTES = 12 << 20;

    @Test
    void hasItsNextSegmentPreparedLongBeforeItIsNeeded() {
        LogConfig config = TestPartition.SMALL.withSegmentBytes(SEGMENT_BYTES, SEGMENT_BYTES);
        TestPartition partition = new TestPartition(BrokerConfig.defaults(), config, 1);
        TestClient client = TestClient.attached(partition);
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        long startMs = partition.nowMs;

        while (partition.log.endPosition() < SEGMENT_BYTES * 3 / 2) {
            client.send(producer, queue, "x".repeat(200_000));
        }

        assertThat(partition.nowMs - startMs).isLessThan(1_000);
        assertThat(partition.log.preparedBytes()).isGreaterThan(SEGMENT_BYTES);
    }
}
