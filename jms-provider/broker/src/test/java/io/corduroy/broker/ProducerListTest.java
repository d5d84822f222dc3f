package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.attachment.RateMeter;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProducerListTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient admin = TestClient.attached(partition);

    @Test
    void aSteadyRateIsExactAndEndsWithinTenSeconds() {
        RateMeter meter = new RateMeter();
        for (long ms = 100_000; ms < 112_500; ms += 100) {
            meter.add(2, ms);
        }

        assertThat(meter.perSecond(112_500)).isEqualTo(20);
        assertThat(meter.perSecond(120_000)).isZero();
        assertThat(meter.total()).isEqualTo(250);
    }

    @Test
    void closedConnectionsAreSummedByUserForTenMinutes() {
        for (int i = 0; i < 3; i++) {
            TestClient client = TestClient.attached(partition);
            client.send(client.producer(1), client.open(queue("orders")), "a", "b");
            partition.disconnect(client, true);
        }

        assertThat(ask("producer.list"))
                .singleElement()
                .satisfies(
                        row -> assertThat(row).containsEntry("status", "closed").containsEntry("sent", "6"));
        assertThat(ask("connection.rates").get(0).get("send-rate")).isNotEqualTo("0.0");
        partition.advance(10 * 60_000);
        assertThat(ask("producer.list")).isEmpty();
    }

    @Test
    void aSessionsSendsAreCountedByDestination() {
        long producer = admin.producer(1);
        int count = 20; // more than a client keeps at hand
        for (int i = 0; i < 2 * count; i++) {
            admin.send(producer, admin.open(queue("q" + i % count)), "a");
        }

        assertThat(ask("producer.list")).hasSize(count).allMatch(row -> "2".equals(row.get("sent")));
    }

    @Test
    void aFullTableMakesRoomByDroppingSilentProducers() {
        int[] queues =
                IntStream.range(0, 101).map(i -> admin.open(queue("q" + i))).toArray();
        for (int i = 0; i < 100; i++) {
            TestClient client = TestClient.attached(partition);
            long producer = client.producer(1);
            Arrays.stream(queues)
                    .forEach(queue -> partition.engine.onCommand(
                            client.id, client.message(producer, queue, "a"), partition.nowMs));
            partition.settleAtOnce();
        }
        assertThat(List.of(countOf("q0"), countOf("q1"))).containsExactly(100, 99);

        partition.advance(10_000);
        admin.send(admin.producer(1), queues[0], "a");

        assertThat(ask("producer.list")).hasSize(1);
    }

    private int countOf(String queue) {
        return ask(admin, "producer.list", Map.of("pattern", queue)).size();
    }

    @Test
    void nothingIsIdleWhileAClientOfTheFormerLeaderMayReopenItsConsumers() {
        admin.open(queue("orders"));
        partition.crash();
        TestClient other = partition.connect(new TestClient(partition, ClientInstanceId.internal(1), "", false));
        other.attach();
        partition.advance(1_000);

        assertThat(ask(other, "queue.delete-idle", Map.of("pattern", "*", "idle", "1s")))
                .singleElement()
                .satisfies(row -> assertThat(row.get("detail")).contains("reconnecting"));
    }

    private static DestinationName queue(String name) {
        return new DestinationName(DestinationName.Kind.QUEUE, name);
    }

    private List<Map<String, String>> ask(String verb) {
        return ask(admin, verb, Map.of());
    }

    private static List<Map<String, String>> ask(TestClient client, String verb, Map<String, String> arguments) {
        return client.ask(new ClientFrame.Admin(1, client.nextRequest(), verb, arguments), ServerFrame.Rows.class)
                .rows();
    }
}
