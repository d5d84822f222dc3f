package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.MessageIdentity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceTest extends ReplayFixture {
    private final long firstProducer = producer;

    private List<String> trace(long sequence) {
        return client
                .rows(
                        "message.trace",
                        Map.of("id", new MessageIdentity(TestPartition.LOG_ID, firstProducer, sequence).toString()))
                .stream()
                .map(row -> (row.get("event") + " " + row.get("name") + row.get("transaction")).strip())
                .toList();
    }

    @Test
    void followsADeadLetterThroughQueuesWithoutRetentionAlsoAfterARestart() {
        int plain = create("plain", "max-deliveries=2");
        int dead = create("DLQ");
        client.send(producer, plain, "poison");
        client.consume(1, plain, 10);
        assertThat(trace(1)).containsExactly("sent plain", "in-flight plain");
        client.release(1, true, client.takeDeliveries());
        client.release(1, true, client.takeDeliveries());
        assertThat(trace(1)).endsWith("waiting DLQ");
        drain(dead);
        assertCheckpointMatches();
        restart();

        assertThat(trace(1)).containsExactly("sent plain", "released plain", "dead-lettered plain", "acknowledged DLQ");
    }

    @Test
    void namesTransactionsAndTheirOutcomes() {
        client.sendIn(1, producer, orders, "lost");
        assertThat(trace(1)).containsExactly("sent orders#1", "undecided #1");
        client.done(client.rollback(1));
        client.sendIn(3, producer, orders, "kept");
        client.done(client.commit(3, 1, 0));
        client.consume(1, orders, 1);
        client.done(client.acknowledgment(1, 4, client.takeDeliveries()));
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {2});
        client.done(client.prepare(branch, 1, 4, 0, 1, 1));
        client.decide(branch, true);

        assertThat(trace(1)).containsExactly("sent orders#1", "rolled-back #1");
        assertThat(trace(2))
                .containsExactly(
                        "sent orders#2",
                        "committed #2",
                        "acknowledged orders#3",
                        "prepared #3",
                        "committed #3",
                        "retained orders");
    }

    @Test
    void showsDelayExpiryRewindAndFork() {
        client.tell(client.draft(producer, orders, "a")
                .deliveryDelayMs(1_000)
                .timeToLiveMs(9_000)
                .frame());
        assertThat(trace(1)).containsExactly("sent orders", "delayed orders");
        partition.advance(2_000);
        drain(orders);
        run("queue.rewind", "name=orders", "to=earliest");
        create("copy");
        run("queue.fork", "name=orders", "new=copy");
        partition.advance(9_000);

        assertThat(trace(1))
                .containsExactly(
                        "sent orders",
                        "acknowledged orders",
                        "rewound orders",
                        "forked orders",
                        "expired orders",
                        "expired copy",
                        "retained orders");
    }

    @Test
    void statesWhatDeletedSegmentsTookWithThem() {
        int plain = create("plain");
        client.send(producer, plain, "gone");
        client.send(producer, orders, "retained");
        drain(plain);
        drain(orders);

        relocate();

        assertThat(trace(1)).containsExactly("unknown");
        assertThat(trace(2)).startsWith("sent orders", "relocated").endsWith("retained orders", "unknown");
    }

    @Test
    void readsTheLogWhereTheIndexHasOverflowed() {
        client.send(producer, orders, "first");
        drain(orders);
        for (int i = 0; i < 70; i++) {
            int queue = create("queue " + i);
            client.send(producer, queue, "other");
            drain(queue);
        }

        assertThat(partition.engine.state().traceIndex().zones().indexedFrom()).isPositive();
        assertThat(trace(1)).containsExactly("sent orders", "acknowledged orders", "retained orders");
        assertThat(trace(2)).containsExactly("sent queue 0", "unknown queue 0");
    }
}
