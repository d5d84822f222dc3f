package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SelectorIndexTest {
    private final TestPartition partition =
            new TestPartition(BrokerConfig.defaults(), TestPartition.SMALL.withCacheBytes(128 << 10, 512 << 10), 1);
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final long producer = client.producer(1);
    private int consumer;

    private record Held(int consumer, int key, List<ServerFrame.Deliver> deliveries) {}

    private void send(Number key, String text) {
        MessageFields fields = new MessageFields()
                .correlationId("id" + key.intValue())
                .property("n", key)
                .text(text);
        client.tell(client.message(
                producer, client.nextSequence(producer), queue, 0, true, 4, MessageEncoder.encode(fields)));
        partition.settle();
    }

    /** Opens a consumer and closes it; its session keeps what it got. */
    private List<ServerFrame.Deliver> select(String selector, int credit) {
        client.done(client.consumer(++consumer, 1, queue, selector, credit));
        partition.settle();
        List<ServerFrame.Deliver> got = client.takeDeliveries();
        client.closeConsumer(consumer, TestClient.rangesOf(got));
        return got;
    }

    @Test
    void laterConsumersDoNotReadTheBacklogAgain() {
        for (int i = 0; i < 1_000; i++) {
            send(i, "x".repeat(2_000));
        }
        assertThat(select("JMSCorrelationID = 'id1'", 10)).hasSize(1);
        long before = partition.reads;
        assertThat(select("JMSCorrelationID = 'id2'", 10)).hasSize(1);
        assertThat((long) partition.reads).isGreaterThan(before);
        before = partition.reads;

        send(5_000, "reply");

        assertThat(select("JMSCorrelationID = 'id5000'", 10))
                .extracting(TestClient::textOf)
                .containsExactly("reply");
        assertThat((long) partition.reads).isEqualTo(before);
    }

    @Test
    void aRewoundMessageIsFound() {
        String name = TestClient.ORDERS.name();
        client.tell(client.admin("queue.alter", Map.of("name", name, "retention-time", "1h")));
        partition.settle();
        send(1, "first");
        send(2, "second");
        List<ServerFrame.Deliver> first = select("n = 1", 10);
        client.acknowledge(consumer, first);
        assertThat(select("n = 1", 10)).isEmpty();

        client.tell(client.admin("queue.rewind", Map.of("name", name, "to", "earliest")));
        partition.settle();

        assertThat(select("n = 1", 10)).extracting(TestClient::textOf).containsExactly("first");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void everyConsumerGetsTheOldestMatches(int seed) {
        Random random = new Random(seed);
        TreeMap<Integer, Integer> available = new TreeMap<>();
        List<Held> held = new ArrayList<>();
        for (int step = 0; step < 1_000; step++) {
            int key = random.nextInt(20);
            int action = random.nextInt(10);
            if (action < 4) {
                send(List.<Number>of(key, (long) key, (float) key, (byte) key).get(action), Integer.toString(step));
                available.put(step, key);
            } else if (action < 7 || held.isEmpty()) {
                List<Integer> expected = available.entrySet().stream()
                        .filter(each -> each.getValue() == key)
                        .map(Map.Entry::getKey)
                        .limit(2)
                        .toList();
                String selector =
                        step / 200 % 2 == 0 ? "JMSCorrelationID = 'id" + key + "'" : "n < 99 AND " + key + ".0 = n";
                List<ServerFrame.Deliver> got = select(action == 4 ? "n = 99 OR " + selector : selector, 2);
                assertThat(got)
                        .as("step %d", step)
                        .extracting(SelectorIndexTest::number)
                        .isEqualTo(expected);
                expected.forEach(available::remove);
                if (!got.isEmpty()) {
                    held.add(new Held(consumer, key, got));
                }
            } else {
                Held some = held.remove(random.nextInt(held.size()));
                if (action == 7) {
                    client.acknowledge(some.consumer, some.deliveries);
                } else {
                    client.release(some.consumer, false, some.deliveries);
                    some.deliveries.forEach(each -> available.put(number(each), some.key));
                }
            }
        }
    }

    private static int number(ServerFrame.Deliver delivery) {
        return Integer.parseInt(TestClient.textOf(delivery));
    }
}
