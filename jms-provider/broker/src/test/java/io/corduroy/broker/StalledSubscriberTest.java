package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A non-durable subscriber that has stopped reading stops its own topic, and nothing else. */
class StalledSubscriberTest {
    private static final SubscriptionSpec SCREEN = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);

    private final TestPartition partition = new TestPartition(BrokerConfig.builder()
            .memoryBytes(4 << 20)
            .laneMemoryBytes(32 << 10)
            .build());
    private final TestClient stalled = TestClient.attached(partition);
    private final TestClient client = TestClient.attached(partition);
    private final long producer = client.producer(1);

    @BeforeEach
    void skipInvariantsOfLargeStates() {
        partition.checking = false;
    }

    private int stall(int consumer) {
        int topic = stalled.open(new DestinationName(DestinationName.Kind.TOPIC, "prices" + consumer));
        stalled.done(stalled.consumer(consumer, 1, topic, SCREEN, "", 0, List.of()));
        return topic;
    }

    private List<ServerFrame.SendRejected> send(int destination, boolean persistent, int count) {
        client.received.clear();
        client.sendAt(
                4,
                persistent,
                producer,
                destination,
                IntStream.range(0, count).mapToObj(i -> "m").toArray(String[]::new));
        partition.advance(1);
        return client.all(ServerFrame.SendRejected.class);
    }

    private String fill(int topic, boolean persistent) {
        for (int i = 0; i < 500; i++) {
            List<ServerFrame.SendRejected> rejected = send(topic, persistent, 250);
            if (!rejected.isEmpty()) {
                return rejected.get(0).text();
            }
        }
        throw new AssertionError("nothing limits the backlog");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isNamedInTheErrorWhileOtherDestinationsTakeBacklogs(boolean inDurableLog) {
        int topic = stall(1);
        if (inDurableLog) {
            SubscriptionSpec durable = new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);
            client.done(client.consumer(1, 1, topic, durable, "", 0, List.of()));
        }

        String refusal = fill(topic, inDurableLog);

        assertThat(refusal).contains("prices1", "non-durable subscription of connection " + stalled.id);
        assertThat(send(client.open(TestClient.ORDERS), true, 8_000)).isEmpty();
        assertThat(send(client.open(TestClient.ORDERS), false, 300)).isEmpty();
    }

    @Test
    void severalOfThemLeavePersistentQueuesTheirRoom() {
        for (int consumer = 1; consumer <= 8; consumer++) {
            fill(stall(consumer), false);
        }

        assertThat(send(client.open(TestClient.ORDERS), true, 8_000)).isEmpty();
    }

    @Test
    void itsBacklogIsReleasedInSlicesWhenItCloses() {
        int topic = stall(1);
        fill(topic, false);

        stalled.tell(new ClientFrame.CloseConsumer(1, stalled.nextRequest(), 1, List.of()));
        partition.engine.onTurnEnd(partition.nowMs);
        long afterOneTurn = partition.depth(topic);
        partition.settle();

        assertThat(afterOneTurn).isGreaterThan(10_000);
        assertThat(partition.engine.state().subscriptions().size()).isZero();
        assertThat(send(topic, false, 200)).isEmpty();
        partition.engine.assertInvariants();
    }
}
