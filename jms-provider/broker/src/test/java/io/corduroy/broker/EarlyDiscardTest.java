package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.Admission;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which retained messages a full disk removes before their time. */
@Tag("slow")
class EarlyDiscardTest {
    private static final LogConfig LOG =
            LogConfig.durable().withMaxBatchBytes(1 << 10, 8 << 10).withSegmentBytes(128 << 10, 16 << 10);
    private static final String FILLER = "x".repeat(4_000);

    private final TestPartition partition = new TestPartition(BrokerConfig.defaults(), LOG, 1);
    private final TestClient client = TestClient.attached(partition);
    private final int retaining = createRetainingQueue();
    private final int other = client.open(new DestinationName(DestinationName.Kind.QUEUE, "other"));
    private final long producer = client.producer(1);

    private int createRetainingQueue() {
        client.done(client.admin("queue.create", Map.of("name", "orders", "retention-time", "1d")));
        return client.open(TestClient.ORDERS);
    }

    /** Repeats a step until the disk is full, and returns how often. */
    private int fill(IntConsumer step) {
        partition.disk.setCapacityBytes(1 << 20);
        int count = 0;
        while (partition.log.admission() == Admission.OPEN) {
            step.accept(count++);
            partition.advance(1_000);
        }
        return count;
    }

    private int consumeAll(int queue) {
        client.consume(queue, queue, 10_000);
        List<ServerFrame.Deliver> all = client.takeDeliveries();
        client.acknowledge(queue, all);
        client.closeConsumer(queue, List.of());
        return all.size();
    }

    private void waitAMinute() {
        for (int i = 0; i < 120; i++) {
            partition.advance(500);
        }
    }

    private int retained() {
        return Integer.parseInt(
                client.rows("queue.stat", Map.of("name", "orders")).get(0).get("retained"));
    }

    @Test
    void theOldestConsumedMessagesGoUntilSendsResume() {
        int sent = fill(i -> {
            client.send(producer, other, "waits");
            client.sendAt(i % 3, true, producer, retaining, i + FILLER);
        });
        consumeAll(retaining);

        waitAMinute();

        assertThat(partition.log.admission()).isEqualTo(Admission.OPEN);
        int kept = retained();
        assertThat(kept).isBetween(sent * 2 / 3, sent - 1);
        client.done(TestFrames.openConsumer(
                1,
                client.nextRequest(),
                90,
                1,
                retaining,
                SubscriptionSpec.OF_QUEUE,
                "",
                10_000,
                Mode.BROWSE_RETAINED,
                List.of()));
        assertThat(client.takeTexts())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(sent - kept, sent)
                        .mapToObj(i -> i + FILLER)
                        .toList());
        assertThat(consumeAll(other)).isEqualTo(sent);
    }

    @Test
    void consumedLargeMessagesGoWithTheirChunks() {
        int sent = fill(i -> {
            LargeBody body = new LargeBody(i, 4);
            long sequence = client.nextSequence(producer);
            body.chunks(producer, sequence, true).forEach(client::tell);
            client.tell(body.send(producer, sequence, retaining, 0, true));
        });
        consumeAll(retaining);

        waitAMinute();

        assertThat(partition.log.admission()).isEqualTo(Admission.OPEN);
        assertThat(retained()).isBetween(sent / 2, sent - 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingGoesIfThatFreesNoSpaceOrRelocationDoes(boolean backlogIsConsumed) {
        int sent = fill(i -> {
            client.send(producer, retaining, "small");
            client.send(producer, other, FILLER);
        });
        consumeAll(retaining);
        waitAMinute();
        if (backlogIsConsumed) {
            consumeAll(other);
        }

        waitAMinute();

        assertThat(retained()).isEqualTo(sent);
        assertThat(partition.log.admission()).isEqualTo(backlogIsConsumed ? Admission.OPEN : Admission.RESERVE_ONLY);
    }

    @Test
    void unconsumedMessagesKeepTheirRetention() {
        int sent = fill(i -> client.send(producer, retaining, FILLER));

        waitAMinute();

        partition.disk.setCapacityBytes(Long.MAX_VALUE);
        partition.advance(1_000);
        assertThat(consumeAll(retaining)).isEqualTo(sent);
        assertThat(retained()).isEqualTo(sent);
    }

    @Test
    void anIoErrorInPreallocationRejectsSendsButDiscardsNothing() {
        partition.disk.setFault((operation, path) -> {
            if (path.contains("spare-") && path.endsWith(".tmp")) {
                throw new IOException("Too many open files");
            }
        });
        int sent = fill(i -> client.send(producer, retaining, FILLER));
        consumeAll(retaining);

        waitAMinute();

        assertThat(partition.log.admission()).isEqualTo(Admission.RESERVE_ONLY);
        assertThat(retained()).isEqualTo(sent);
    }

    @Test
    void aStreamKeepsItsRecordsUntilItOptsIn() {
        KeyedStream stream = new KeyedStream(partition);
        int sent = fill(i -> stream.append(i + "=" + FILLER));
        waitAMinute();
        assertThat(stream.read()).hasSize(sent);

        stream.alter("discard-when-full", "true");
        waitAMinute();

        stream.append("after=1");
        assertThat(stream.read().firstKey()).isBetween(1L, sent / 3L);
        assertThat(stream.read().firstKey() + stream.read().size()).isEqualTo(sent + 1);
    }

    @Test
    void aCompactedStreamKeepsItsRecordsAlthoughItOptsIn() {
        KeyedStream stream = new KeyedStream(partition, "compact", "with-retention", "discard-when-full", "true");
        int sent = fill(i -> stream.append(i + "=" + FILLER));

        waitAMinute();

        assertThat(stream.read()).hasSize(sent);
    }

    @Test
    void aPartitionWithRoomFreesSpaceForAnotherOnItsDisk() {
        for (int i = 0; i < 300; i++) {
            client.send(producer, i < 150 ? other : retaining, FILLER);
        }
        consumeAll(other);
        consumeAll(retaining);
        waitAMinute();
        long usedBytes = partition.disk.usedBytes();

        partition.neighbourIsOutOfSpace = true;
        partition.advance(1_000);

        assertThat(partition.disk.usedBytes()).isLessThan(usedBytes - 3 * LOG.segmentBytes());
        assertThat(retained()).isEqualTo(150);
        waitAMinute();
        assertThat(retained()).isLessThan(150);
    }
}
