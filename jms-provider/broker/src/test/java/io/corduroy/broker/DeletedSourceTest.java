package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A dead letter names the queue that it came from, also after that queue was deleted. */
class DeletedSourceTest {
    private static final DestinationName DLQ = new DestinationName(DestinationName.Kind.QUEUE, "DLQ");
    private static final LogConfig TINY = LogConfig.durable()
            .withMaxBatchBytes(2 << 10, 6 << 10)
            .withSegmentBytes(16 << 10, 16 << 10)
            .withSpares(1, 2, 4 << 10)
            .withCacheBytes(8 << 10, 1 << 20);

    private final TestPartition partition = new TestPartition(
            BrokerConfig.builder()
                    .checkpointBytes(32 << 10)
                    .relocationBytesPerSecond(1L << 30)
                    .build(),
            TINY,
            1);
    private TestClient client = TestClient.attached(partition);

    private void deadLetterAnOrder() {
        client.done(client.admin("queue.create", Map.of("name", "orders", "max-deliveries", "1")));
        int orders = client.open(TestClient.ORDERS);
        client.send(client.producer(1), orders, "order");
        client.consume(1, orders, 10);
        client.release(1, true, client.takeDeliveries());
        client.closeConsumer(1, List.of());
    }

    private void deleteOrders() {
        client.done(client.admin("queue.delete", Map.of("name", "orders")));
    }

    private void restart() {
        partition.disconnect(client, true);
        partition.engine.checkpoint();
        partition.settle();
        partition.crash();
        client = TestClient.attached(partition);
    }

    /** Lets the log move on by many segments. */
    private void passBy() {
        int busy = client.open(new DestinationName(DestinationName.Kind.QUEUE, "busy"));
        long producer = client.producer(1);
        client.consume(7, busy, 1_000);
        for (int round = 0; round < 40; round++) {
            client.send(
                    producer, busy, Collections.nCopies(10, "x".repeat(1_000)).toArray(String[]::new));
            client.acknowledge(7, client.takeDeliveries());
            partition.advance(1_000);
        }
        client.closeConsumer(7, List.of());
    }

    private ServerFrame.Deliver firstOf(DestinationName queue) {
        client.consume(2, client.open(queue), 1);
        return client.takeDeliveries().get(0);
    }

    @Test
    void theNameOutlastsRestartsAndTheSegmentOfTheMessage() {
        deadLetterAnOrder();
        restart();
        deleteOrders();
        long deletedAt = partition.log.endPosition();
        passBy();
        restart();

        assertThat(partition.log.segments().get(0).basePosition()).isGreaterThan(deletedAt);
        assertThat(firstOf(DLQ).origin().destination()).isEqualTo("queue://orders");
    }

    @Test
    void aMessageThatReturnsToANewQueueOfThatNameCountsAsNeverMoved() {
        deadLetterAnOrder();
        deleteOrders();
        client.open(TestClient.ORDERS);

        client.rows("message.move", Map.of("from", "DLQ", "to", "orders"));

        assertThat(firstOf(TestClient.ORDERS).origin().isElsewhere()).isFalse();
    }
}
