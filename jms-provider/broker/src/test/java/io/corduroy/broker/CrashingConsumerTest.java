package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Only the message that crashes its consumers becomes a dead letter. */
class CrashingConsumerTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient sender = TestClient.attached(partition);
    private final int queue = sender.open(TestClient.ORDERS);
    private final long producer = sender.producer(1);

    private TestClient consuming(int credit) {
        TestClient client = TestClient.attached(partition);
        client.consume(1, queue, credit);
        return client;
    }

    private static String[] numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toArray(String[]::new);
    }

    private void crash(TestClient client) {
        partition.disconnect(client, false);
        partition.advance(partition.config.graceMs());
    }

    private void crashOnFirstMessage(int times, long afterMs) {
        for (int i = 0; i < times; i++) {
            TestClient client = consuming(100);
            List<Deliver> first = client.deliveries().subList(0, 1);
            client.tell(new ClientFrame.Processing(1, 1, TestClient.rangesOf(first)));
            partition.advance(afterMs);
            crash(client);
        }
    }

    @Test
    void aLostConsumersMessageStaysReservedForAConsumerThatWouldSeeItInOrder() {
        sender.send(producer, queue, numbers(0, 2));
        crash(consuming(1));
        TestClient slow = consuming(1);
        List<Deliver> prefetched = slow.takeDeliveries();
        TestClient other = consuming(10);
        assertThat(other.takeTexts()).containsExactly("1");

        slow.release(1, false, prefetched);
        slow.credit(1, 1);

        assertThat(other.takeTexts()).isEmpty();
        assertThat(slow.takeTexts()).containsExactly("0");
    }

    @Test
    void suspectsAreDispatchedOneAtATime() {
        sender.send(producer, queue, numbers(0, 20));

        crashOnFirstMessage(10, 0);

        TestClient client = consuming(100);
        for (String expected : numbers(1, 20)) {
            List<Deliver> next = client.takeDeliveries();
            assertThat(next).extracting(TestClient::textOf).containsExactly(expected);
            assertThat(next.get(0).deliveryCount()).isEqualTo(3);
            client.acknowledge(1, next);
        }
    }

    @Test
    void aSlowCrashTakesNoNeighbourAndABatchConsumerIsNotStuck() {
        sender.send(producer, queue, numbers(0, 20));

        crashOnFirstMessage(10, 30_000);
        TestClient client = consuming(100);
        partition.advance(1_000);

        assertThat(client.takeTexts()).containsExactly(numbers(1, 20));
    }

    @Test
    void aMessageThatWasOnlyPrefetchedSurvivesAnyNumberOfCrashes() {
        sender.send(producer, queue, "unseen");

        for (int i = 0; i < 15; i++) {
            crash(consuming(100));
        }

        assertThat(consuming(1).takeTexts()).containsExactly("unseen");
    }
}
