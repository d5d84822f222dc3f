package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** With 1 MiB a partition tracks 2,048 unsettled messages and at least 512 idle groups. */
class DispatchMemoryTest {
    private final TestPartition partition =
            new TestPartition(BrokerConfig.builder().memoryBytes(1 << 20).build());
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

    DispatchMemoryTest() {
        partition.checking = false;
    }

    private void sendToGroup(String group, String text) {
        sender.tell(sender.draft(producer, queue, text).groupId(group).frame());
        partition.settle();
    }

    private void fill() {
        for (int i = 0; i < 3_000; i += 100) {
            sender.send(producer, queue, numbers(i, i + 100));
        }
    }

    @Test
    void dispatchPausesAtTheLimitServesOthersAndResumes() {
        fill();

        TestClient greedy = consuming(10_000);
        List<Deliver> held = greedy.takeDeliveries();
        assertThat(held).hasSize(1_639);
        assertThat(consuming(100).deliveries()).hasSize(100);
        greedy.acknowledge(1, held);

        assertThat(greedy.takeTexts()).containsExactly(numbers(1_739, 3_000));
    }

    @Test
    void messagesThatWaitForRedeliveryCount() {
        sender.done(sender.admin("queue.alter", Map.of("name", "orders", "redelivery-delay", "1m")));
        fill();
        TestClient failing = consuming(100);

        int failed = 0;
        for (List<Deliver> next = failing.takeDeliveries(); !next.isEmpty(); next = failing.takeDeliveries()) {
            failed += next.size();
            failing.release(1, true, next);
            failing.credit(1, next.size());
        }

        assertThat(failed).isBetween(500, 700);
        partition.advance(60_000);
        assertThat(failing.takeTexts()).containsExactly(numbers(0, 100));
    }

    @Test
    void deletingAQueueFreesItsShare() {
        fill();
        consuming(10_000);

        sender.tell(sender.admin("queue.delete", Map.of("name", "orders", "force", "true")));
        partition.settle();
        int again = sender.open(TestClient.ORDERS);
        sender.send(producer, again, numbers(0, 1_000));
        sender.consume(1, again, 10_000);

        assertThat(sender.deliveries()).hasSize(1_000);
    }

    @Test
    void aGroupThatLosesItsOwnerKeepsItsOrder() {
        TestClient owner = consuming(1);
        sendToGroup("old", "old 1");
        owner.acknowledge(1, owner.takeDeliveries());
        TestClient other = consuming(10_000);
        sendToGroup("old", "old 2");
        assertThat(other.deliveries()).isEmpty();

        for (String group : numbers(0, 1_023)) {
            sendToGroup(group, group);
            other.acknowledge(1, other.takeDeliveries());
        }
        sendToGroup("old", "old 3");

        assertThat(other.takeTexts()).containsExactly("old 2", "old 3");
    }
}
