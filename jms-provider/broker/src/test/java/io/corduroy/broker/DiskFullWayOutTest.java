package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.Admission;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A backlog fills the disk, with a few parked, delayed and unread messages in each segment. Clients then write several
 * times the reserve, between power cuts. Removing the backlog must let sends resume, with everything else still there.
 */
@Tag("slow")
class DiskFullWayOutTest {
    /** The proportions of the defaults. */
    private static final LogConfig LOG = LogConfig.durable()
            .withMaxBatchBytes(1 << 10, 16 << 10)
            .withSegmentBytes(256 << 10, 32 << 10)
            .withCacheBytes(8 << 10, 1 << 20);

    private static final DestinationName PRICES = new DestinationName(DestinationName.Kind.TOPIC, "prices");
    private static final DestinationName PARKED = new DestinationName(DestinationName.Kind.QUEUE, "parked");
    private static final SubscriptionSpec ABANDONED =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "abandoned", false);
    private static final long DAY_MS = 86_400_000;

    private enum WayOut {
        CONSUME,
        CONSUME_IN_TRANSACTIONS,
        PURGE,
        DELETE,
        UNSUBSCRIBE,
        EXPIRE
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("diskfull.seeds", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void removingTheBacklogLetsSendsResume(long seed) {
        Run run = new Run(seed);
        run.fill();
        run.writeThroughTheReserve();
        run.removeBacklog();
        run.assertRecovered();
    }

    private static final class Run {
        private final Random random;
        private final WayOut way;
        private final TestPartition partition;
        private final List<String> backlog = new ArrayList<>();
        private final List<String> parked = new ArrayList<>();
        private final List<String> unread = new ArrayList<>();
        private long offset;

        Run(long seed) {
            random = new Random(new Random(seed).nextLong());
            way = List.of(WayOut.values()).get((int) (seed % WayOut.values().length));
            LogConfig log = random.nextInt(3) == 0
                    ? LOG.withSegmentBytes(256 << 10, 256 << 10).withMaxBatchBytes(1 << 10, 128 << 10)
                    : LOG;
            partition = new TestPartition(BrokerConfig.defaults(), log, seed);
            partition.checking = false;
        }

        private TestClient connect() {
            TestClient client = new TestClient(partition, "x".repeat(random.nextInt(3_000)), false);
            client.attach();
            return client;
        }

        void fill() {
            KeyedStream stream = new KeyedStream(partition);
            TestClient client = stream.client;
            client.done(client.admin("queue.create", Map.of("name", "parked", "max-deliveries", "unlimited")));
            int side = client.open(PARKED);
            int main = client.open(way == WayOut.UNSUBSCRIBE ? PRICES : TestClient.ORDERS);
            if (way == WayOut.UNSUBSCRIBE) {
                client.subscribe(1, main, ABANDONED, "");
                client.closeConsumer(1, List.of());
            }
            long producer = client.producer(1);
            partition.disk.setCapacityBytes(partition.disk.usedBytes() + random.nextInt(1 << 20, 2 << 20));
            int every = random.nextInt(4, 30);
            for (int i = 0; partition.log.admission() == Admission.OPEN; i++) {
                if (i % every != 0) {
                    backlog.add(i + "x".repeat(random.nextInt(14_000)));
                    client.tell(client.draft(producer, main, backlog.get(backlog.size() - 1))
                            .timeToLiveMs(way == WayOut.EXPIRE ? DAY_MS : 0)
                            .frame());
                } else if (random.nextInt(3) == 0) {
                    unread.add("k=" + i);
                    stream.append("k=" + i);
                } else {
                    parked.add("parked " + i);
                    client.tell(client.draft(producer, side, "parked " + i)
                            .deliveryDelayMs(random.nextBoolean() ? 2 * DAY_MS : 0)
                            .frame());
                }
                partition.advance(random.nextInt(200));
            }
            assertThat(partition.log.admission()).isEqualTo(Admission.RESERVE_ONLY);
            if (random.nextBoolean()) { // another program takes the rest
                partition.disk.setCapacityBytes(partition.disk.usedBytes());
            }
        }

        void writeThroughTheReserve() {
            long end = partition.log.endPosition() + 2 * partition.log.roomBytes() + random.nextInt(32 << 10);
            while (partition.log.endPosition() < end) {
                bother();
            }
        }

        /** Does something that frees no space. */
        private void bother() {
            TestClient client = connect();
            switch (random.nextInt(6)) {
                case 0 -> {
                    GroupClient group = new GroupClient(partition, "");
                    offset += group.commit(offset + 1) == GroupError.NONE ? 1 : 0;
                    partition.disconnect(group.client, true);
                }
                case 1 -> {
                    client.consume(1, client.open(PARKED), 1);
                    client.release(1, true, client.takeDeliveries());
                }
                case 2 ->
                    client.tell(new ClientFrame.OpenDestination(
                            1,
                            client.nextRequest(),
                            new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "reply"),
                            true));
                case 3 ->
                    client.done(client.admin(
                            "queue.alter",
                            Map.of("name", "parked", "max-messages", "" + random.nextInt(1_000, 2_000))));
                default -> client.tell(new ClientFrame.OpenProducer(1, client.nextRequest(), 1, 0));
            }
            if (random.nextInt(100) == 0) {
                partition.crash();
            } else {
                partition.settle();
                partition.disconnect(client, true);
            }
            partition.advance(random.nextInt(100));
        }

        void removeBacklog() {
            TestClient client = connect();
            switch (way) {
                case CONSUME, CONSUME_IN_TRANSACTIONS ->
                    assertThat(drain(client, TestClient.ORDERS)).isEqualTo(backlog);
                case PURGE -> client.rows("message.purge", Map.of("name", "orders"));
                case DELETE -> client.done(client.admin("queue.delete", Map.of("name", "orders", "force", "true")));
                case UNSUBSCRIBE ->
                    client.done(new ClientFrame.Unsubscribe(1, client.nextRequest(), ABANDONED, true, ""));
                case EXPIRE -> partition.advance(DAY_MS);
            }
        }

        private List<String> drain(TestClient client, DestinationName queue) {
            List<String> texts = new ArrayList<>();
            client.consume(1, client.open(queue), 1);
            for (List<ServerFrame.Deliver> one = client.takeDeliveries();
                    !one.isEmpty();
                    one = client.takeDeliveries()) {
                texts.add(TestClient.textOf(one.get(0)));
                if (way == WayOut.CONSUME_IN_TRANSACTIONS) {
                    client.tell(client.acknowledgment(1, texts.size(), one));
                    client.done(client.commit(texts.size(), 0, 1));
                } else {
                    client.acknowledge(1, one);
                }
                partition.advance(random.nextInt(100));
                client.credit(1, 1);
            }
            client.closeConsumer(1, List.of());
            return texts;
        }

        void assertRecovered() {
            for (int second = 0; second < 30; second++) {
                bother();
                partition.advance(1_000);
            }
            TestClient client = connect();
            long producer = client.producer(1);
            for (int i = 0; i < 20; i++) {
                client.send(producer, client.open(TestClient.ORDERS), "x".repeat(14_000));
                for (int second = 0; second < 5; second++) {
                    partition.advance(1_000);
                }
            }
            assertThat(client.all(ServerFrame.SendRejected.class))
                    .as("%s", partition.log.segments())
                    .isEmpty();

            partition.crash();
            partition.advance(2 * DAY_MS);
            partition.engine.assertInvariants();
            assertThat(drain(connect(), PARKED)).containsExactlyInAnyOrderElementsOf(parked);
            assertThat(new KeyedStream(partition).messages()).isEqualTo(unread);
            assertThat(new GroupClient(partition, "").committed()).containsExactly(offset);
        }
    }
}
