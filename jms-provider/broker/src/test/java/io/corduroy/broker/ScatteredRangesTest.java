package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One request can name more ranges of sequences than fit into a record. */
class ScatteredRangesTest {
    private static final int MESSAGES = 2_000;

    private final TestPartition partition = new TestPartition(
            BrokerConfig.builder().maxMessageBytes(1 << 10).build(),
            TestPartition.SMALL.withMaxBatchBytes(2 << 10, 2 << 10),
            1);
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final List<Deliver> everyOther;

    ScatteredRangesTest() {
        client.send(
                client.producer(1), queue, Collections.nCopies(MESSAGES, "m").toArray(String[]::new));
        client.consume(1, queue, MESSAGES);
        List<Deliver> all = client.takeDeliveries();
        everyOther =
                IntStream.range(0, MESSAGES / 2).mapToObj(i -> all.get(2 * i)).toList();
    }

    @AfterEach
    void theLogRebuildsTheState() {
        partition.assertRebuilt();
    }

    private long depthOf(DestinationName name) {
        return Objects.requireNonNull(partition.engine.state().destination(name))
                .subscriptions()
                .get(0)
                .depth();
    }

    @Test
    void acknowledged() {
        client.acknowledge(1, everyOther);

        assertThat(depthOf(TestClient.ORDERS)).isEqualTo(MESSAGES / 2);
    }

    @Test
    void acknowledgedInATransaction() {
        client.done(client.acknowledgment(1, 1, everyOther));
        client.done(client.commit(1, 0, everyOther.size()));

        assertThat(depthOf(TestClient.ORDERS)).isEqualTo(MESSAGES / 2);
    }

    @Test
    void releasedWithADelay() {
        client.done(client.admin("queue.alter", Map.of("name", "orders", "redelivery-delay", "1s")));

        client.release(1, true, everyOther);
        client.credit(1, MESSAGES);
        partition.advance(1_000);

        assertThat(TestClient.rangesOf(client.takeDeliveries())).isEqualTo(TestClient.rangesOf(everyOther));
    }

    @Test
    void deadLettered() {
        client.done(client.admin(
                "queue.alter", Map.of("name", "orders", "max-deliveries", "1", "dead-letter-queue", "dead")));

        client.release(1, true, everyOther);

        assertThat(depthOf(new DestinationName(DestinationName.Kind.QUEUE, "dead")))
                .isEqualTo(MESSAGES / 2);
    }
}
