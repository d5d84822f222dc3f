package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the bytes that are read from the disk for queues and subscriptions that share a log. */
@Tag("slow")
class BacklogReadsTest {
    /** Instead of a message size: one in four has up to 8 KiB, the others up to 500 bytes. */
    private static final int MIXED = 0;

    private static final int MIB = 1 << 20;

    private final Random random = new Random(1);
    private final List<Backlog> backlogs = new ArrayList<>();
    private TestPartition partition = withCache(2 * MIB);
    private TestClient client = TestClient.attached(partition);
    private long deliveredBytes;
    private int reads;

    private static final class Backlog {
        final int consumer;
        final int destination;
        final SubscriptionSpec spec;
        int count;

        Backlog(int consumer, int destination, SubscriptionSpec spec) {
            this.consumer = consumer;
            this.destination = destination;
            this.spec = spec;
        }
    }

    private static TestPartition withCache(int cacheBytes) {
        TestPartition partition = new TestPartition(
                BrokerConfig.defaults(),
                LogConfig.durable().withSegmentBytes(8 * MIB, 8 * MIB).withCacheBytes(64 << 10, cacheBytes),
                1);
        partition.checking = false;
        return partition;
    }

    private void start(int cacheBytes) {
        partition = withCache(cacheBytes);
        client = TestClient.attached(partition);
    }

    private void addQueues(int count) {
        for (int i = 0; i < count; i++) {
            int queue = client.open(new DestinationName(DestinationName.Kind.QUEUE, "q" + i));
            backlogs.add(new Backlog(backlogs.size() + 1, queue, SubscriptionSpec.OF_QUEUE));
        }
    }

    private void addSubscription(String topic) {
        int number = backlogs.size() + 1;
        Backlog backlog = new Backlog(
                number,
                client.open(new DestinationName(DestinationName.Kind.TOPIC, topic)),
                new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s" + number, false));
        backlogs.add(backlog);
        client.subscribe(1_000 + number, backlog.destination, backlog.spec, "");
        client.closeConsumer(1_000 + number, List.of());
    }

    /** Sends 200 messages per flush, each to the backlog that its number selects. */
    private void fill(int logBytes, int size, IntUnaryOperator target) {
        long producer = client.producer(1);
        for (int sent = 0; partition.log.endPosition() < logBytes; ) {
            for (int i = 0; i < 200; i++) {
                int destination = backlogs.get(target.applyAsInt(sent++)).destination;
                int bytes = size != MIXED ? size : 50 + random.nextInt(random.nextInt(4) == 0 ? 8_142 : 450);
                ByteBuffer text = TestClient.text("x".repeat(bytes));
                client.tell(client.message(producer, client.nextSequence(producer), destination, 0, true, 4, text));
                backlogs.forEach(each -> each.count += each.destination == destination ? 1 : 0);
            }
            partition.settle();
            client.received.clear();
        }
    }

    /** Consumes the backlogs together, and returns the bytes read from the disk for each byte of their messages. */
    private double drain(List<Backlog> drained, int credit, Mode mode) {
        long bytesBefore = partition.disk.readBytes();
        int readsBefore = partition.reads;
        deliveredBytes = 0;
        for (Backlog each : drained) {
            client.tell(TestFrames.openConsumer(
                    1,
                    client.nextRequest(),
                    each.consumer,
                    1,
                    each.destination,
                    each.spec,
                    "",
                    credit,
                    mode,
                    List.of()));
        }
        for (int left = drained.stream().mapToInt(each -> each.count).sum(); left > 0; ) {
            runReadsTogether();
            List<ServerFrame.Deliver> deliveries = client.takeDeliveries();
            assertThat(deliveries).isNotEmpty();
            client.received.clear();
            left -= deliveries.size();
            deliveries.forEach(each -> deliveredBytes += each.message().remaining());
            Map<Integer, List<ServerFrame.Deliver>> byConsumer = deliveries.stream()
                    .collect(Collectors.groupingBy(ServerFrame.Deliver::consumerId, TreeMap::new, Collectors.toList()));
            byConsumer.forEach((consumer, got) -> client.tell(new ClientFrame.Credit(1, consumer, got.size())));
        }
        reads = partition.reads - readsBefore;
        return (double) (partition.disk.readBytes() - bytesBefore) / deliveredBytes;
    }

    private double drain(List<Backlog> drained) {
        return drain(drained, 1_000, Mode.SHARED);
    }

    /** All pending reads end before the next turn, as they do when the event loop is busy. */
    private void runReadsTogether() {
        for (partition.turn(); partition.waitingTasks() > 0; partition.turn()) {
            for (int tasks = partition.waitingTasks(); tasks > 0; tasks--) {
                partition.runOneTask();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1_024, 100, MIXED})
    void aPlainBacklogIsReadOnceInLargeReads(int size) {
        addQueues(1);
        fill(8 * MIB, size, number -> 0);

        assertThat(drain(backlogs)).isLessThanOrEqualTo(1.5);
        assertThat(deliveredBytes / reads).isGreaterThan(64 << 10);
    }

    @ParameterizedTest
    @CsvSource({
        "1024, 20, false",
        "1024, 200, false",
        "100, 20, false",
        "100, 200, false",
        "0, 20, false",
        "1024, 20, true",
        "100, 20, true",
        "0, 20, true"
    })
    void aQuietBacklogIsReadWithoutItsBusyNeighbour(int size, int oneIn, boolean ofTopic) {
        if (ofTopic) {
            addSubscription("quiet");
            addQueues(1);
        } else {
            addQueues(2);
        }
        fill(8 * MIB, size, number -> number % oneIn == 7 ? 0 : 1);

        assertThat(drain(backlogs.subList(0, 1))).isLessThanOrEqualTo(3);
        assertThat(drain(backlogs.subList(1, 2))).isLessThanOrEqualTo(1.5);
    }

    @Test
    void aQuietQueueIsBrowsedWithoutItsBusyNeighbour() {
        addQueues(2);
        fill(8 * MIB, 1_024, number -> number % 20 == 7 ? 0 : 1);

        assertThat(drain(backlogs.subList(0, 1), 1_000, Mode.BROWSE)).isLessThanOrEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"48, 1024", "256, 1024", "48, 100", "256, 100", "48, 0", "256, 0"})
    void interleavedQueuesThatAreDrainedTogetherAreReadAboutOnce(int count, int size) {
        start(8 * MIB);
        addQueues(count);
        fill(24 * MIB, size, number -> random.nextInt(count));

        assertThat(drain(backlogs, 250, Mode.SHARED)).isLessThanOrEqualTo(1.5);
        assertThat(deliveredBytes / reads).isGreaterThan(3 << 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_024, 100, MIXED})
    void separatingDestinationsAddsAtMostASixteenthToTheLog(int size) {
        addQueues(1);
        fill(2 * MIB, size, number -> 0);
        double plainBytes = (double) partition.log.endPosition() / backlogs.get(0).count;
        backlogs.clear();
        random.setSeed(1);
        start(MIB);
        addQueues(10);

        fill(2 * MIB, size, number -> number % 10);

        assertThat(partition.log.endPosition() / plainBytes / backlogs.get(0).count / 10)
                .isBetween(1.01, 1 + 1.0 / 16);
    }

    @ParameterizedTest
    @CsvSource({"300, 1", "300, 15", "30, 1", "1, 1"})
    void manySubscriptionsDoNotEvictEachOthersReadsFromTheSmallestCache(int topics, int inARow) {
        start(MIB);
        for (int i = 0; i < 300; i++) {
            addSubscription("t" + i % topics);
        }
        fill(topics == 1 ? 2 * MIB : 16 * MIB, 1_024, number -> number / inARow % topics);

        assertThat(drain(backlogs, 1_000, Mode.SHARED)).isLessThanOrEqualTo(1.5);
    }
}
