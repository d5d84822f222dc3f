package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.value.LaneRange;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A client claims and returns one part of a backlog after another. */
class DeliveryCountLimitTest {
    private static final long MEMORY_BYTES = 1 << 20;
    private static final int LIMIT = (int) (MEMORY_BYTES / 32 * 3 / 88);
    private static final int PART = 1_000;
    private static final int MESSAGES = 3 * PART;

    private final TestPartition partition =
            new TestPartition(BrokerConfig.builder().memoryBytes(MEMORY_BYTES).build());
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);

    DeliveryCountLimitTest() {
        partition.checking = false;
        client.send(
                client.producer(2), queue, Collections.nCopies(MESSAGES, "m").toArray(String[]::new));
        client.consume(1, queue, MESSAGES); // raises the dispatch mark, as real deliveries do
        client.closeConsumer(1, List.of());
        for (int first = 0; first < MESSAGES; first += PART) {
            List<LaneRange> part = List.of(new LaneRange(4, first, first + PART - 1));
            client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, part));
            client.closeSession(1);
        }
        client.received.clear();
    }

    private Subscription subscription(int destination) {
        return Objects.requireNonNull(partition.engine.state().destination(destination))
                .subscriptions()
                .get(0);
    }

    private void assertAllArriveFlagged() {
        client.consume(1, queue, 0);
        for (int first = 0; first < MESSAGES; first += PART) {
            client.credit(1, PART);
            List<Deliver> deliveries = client.takeDeliveries();
            assertThat(deliveries).hasSize(PART).allMatch(each -> each.deliveryCount() > 1);
            assertThat(deliveries.get(0).sequence()).isEqualTo(first);
            client.acknowledge(1, deliveries);
        }
    }

    @Test
    void messagesBeyondTheLimitReturnFlaggedWithoutACount() {
        assertThat(subscription(queue).countedMessages()).isEqualTo(LIMIT);
        partition.assertRebuilt();

        assertAllArriveFlagged();
    }

    @Test
    void theyStayFlaggedAfterAPlannedRestart() {
        partition.engine.prepareStop();
        partition.settle();
        partition.crash();
        client.attach();
        client.resumed();

        assertAllArriveFlagged();
    }

    @Test
    void anotherQueueStillCountsItsFewRedeliveries() {
        int small = client.open(new DestinationName(DestinationName.Kind.QUEUE, "small"));
        client.send(client.producer(3), small, "poison");
        client.consume(1, small, 1);

        client.release(1, true, client.takeDeliveries());

        assertThat(subscription(small).countedMessages()).isEqualTo(1);
    }
}
