package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Delayed messages on pages of four, in a whole partition. */
class PagedScheduleTest {
    private static final long HOUR_MS = 3_600_000;
    private static final LogConfig TINY = LogConfig.durable()
            .withMaxBatchBytes(4 << 10, 8 << 10)
            .withSegmentBytes(32 << 10, 32 << 10)
            .withSpares(1, 2, 8 << 10);

    private final TestPartition partition = new TestPartition(
            BrokerConfig.builder().entriesPerChunk(4).checkpointBytes(8 << 10).build(), TINY, 1);
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final long producer = client.producer(1);
    private final int[] hours = new Random(1).ints(300, 1, 11).toArray();

    @Test
    void keepsTheOrderThroughDeletionRelocationAndRestarts() {
        int filler = client.open(new DestinationName(DestinationName.Kind.QUEUE, "filler"));
        for (int i = 0; i < hours.length; i++) {
            delay(queue, hours[i], "m" + i);
            for (int n = 0; n < 9; n++) {
                delay(filler, hours[i], "x".repeat(100));
            }
            partition.settle();
        }
        partition.assertRebuilt();
        assertThat(new HeapFootprint(partition.engine.state()).pageableDelayedBytes())
                .isZero();

        client.done(client.admin("queue.delete", Map.of("name", "filler", "force", "true")));
        for (int round = 0; round < 30; round++) {
            partition.advance(1_000);
            partition.engine.checkpoint();
        }

        assertThat(partition.log.segments().get(0).basePosition())
                .as("old segments are emptied")
                .isGreaterThan(200_000);
        assertThat(partition.liveRecords()).isEqualTo(hours.length);
        for (int hour = 1; hour <= 10; hour++) {
            partition.crash();
            partition.advance(HOUR_MS);
            int now = hour;
            assertThat(partition.depth(queue))
                    .isEqualTo(IntStream.of(hours).filter(due -> due <= now).count());
            partition.engine.checkpoint();
            partition.settle();
        }
        assertThat(receive(partition)).isEqualTo(inDueOrder());
    }

    @Test
    void aReplicaWithOtherPagesHasTheSameStateAndTakesOver() {
        TestPartition leader = new TestPartition(partition.config);
        TestPartition follower = TestPartition.following(2);
        delayAll(leader);
        leader.assertRebuilt();
        leader.advance(3 * HOUR_MS);

        follower.copy(leader);
        assertThat(follower.engine.state().stateHash())
                .isEqualTo(leader.engine.state().stateHash());
        follower.lead();
        follower.advance(11 * HOUR_MS);

        assertThat(receive(follower)).isEqualTo(inDueOrder());
    }

    @Test
    void staysInMemoryAtLevelOneAndIsPagedAfterTheUpgrade() {
        TestPartition old = new TestPartition(1, partition.config, TestPartition.SMALL, 1, 1);
        delayAll(old);
        old.assertRebuilt();
        old.crash();
        long unpagedBytes = new HeapFootprint(old.engine.state()).delayed().bytes();

        old.level = ClusterLevel.NEWEST;
        old.advance(1_000);
        old.assertRebuilt();

        assertThat(new HeapFootprint(old.engine.state()).delayed().bytes()).isLessThan(unpagedBytes * 2 / 3);
        old.advance(11 * HOUR_MS);
        assertThat(receive(old)).isEqualTo(inDueOrder());
    }

    private void delay(int destination, int delayHours, String text) {
        client.tell(client.draft(producer, destination, text)
                .deliveryDelayMs(delayHours * HOUR_MS)
                .frame());
    }

    private void delayAll(TestPartition to) {
        TestClient sender = TestClient.attached(to);
        int destination = sender.open(TestClient.ORDERS);
        long number = sender.producer(1);
        for (int i = 0; i < hours.length; i++) {
            sender.tell(sender.draft(number, destination, "m" + i)
                    .deliveryDelayMs(hours[i] * HOUR_MS)
                    .frame());
        }
        to.settle();
    }

    private List<String> receive(TestPartition from) {
        TestClient receiver = TestClient.attached(from);
        receiver.consume(1, receiver.open(TestClient.ORDERS), 2 * hours.length);
        return receiver.takeTexts();
    }

    private List<String> inDueOrder() {
        return IntStream.range(0, hours.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> hours[i]))
                .map(i -> "m" + i)
                .toList();
    }
}
