package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.frame.StoredMessages;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Offsets, reads and searches in one stream partition. */
class StreamTest {
    private static final DestinationName EVENTS = new DestinationName(DestinationName.Kind.TOPIC, "events");
    private static final int MIB = 1 << 20;

    private final TestPartition partition = new TestPartition();
    private TestClient client = TestClient.attached(partition);
    private int stream;
    private long producer;

    @BeforeEach
    void create() {
        client.done(client.admin("topic.create", Map.of("name", "events", "stream", "true")));
        stream = client.open(EVENTS);
        producer = client.producer(1);
    }

    private ClientFrame.Read request(long offset, int maxBytes, int waitMs) {
        return new ClientFrame.Read(1, client.nextRequest(), stream, 0, offset, maxBytes, waitMs, "");
    }

    private Fetched read(long offset) {
        return client.ask(request(offset, MIB, 0), Fetched.class);
    }

    private ServerFrame.OffsetFound find(long timestampMs) {
        return client.ask(
                new ClientFrame.FindOffset(1, client.nextRequest(), stream, timestampMs, false),
                ServerFrame.OffsetFound.class);
    }

    private static List<String> texts(Fetched fetched) {
        List<String> texts = new ArrayList<>();
        fetched.stored()
                .ifPresent(stored -> stored.forEach((offset, timestampMs, bytes, at, length) -> texts.add(offset + " "
                        + EncodedMessage.of(ByteBuffer.wrap(bytes, at, length))
                                .text()
                                .orElseThrow())));
        for (StreamCursor cursor = new StreamCursor(fetched.messages(), fetched.offset()); cursor.next(); ) {
            texts.add(cursor.offset() + " "
                    + EncodedMessage.of(cursor.message()).text().orElseThrow());
        }
        return texts;
    }

    private List<String> readAll() {
        List<String> all = new ArrayList<>();
        for (Fetched each = read(0); each.count() > 0; each = read(all.size())) {
            all.addAll(texts(each));
        }
        return all;
    }

    private void restart() {
        partition.assertRebuilt();
        partition.crash();
        client = TestClient.attached(partition);
    }

    @Test
    void priorityAndDeliveryModeAreKeptAndDoNotReorder() {
        client.subscribe(1, stream, new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false), "");
        client.sendAt(0, true, producer, stream, "low");
        client.sendAt(9, false, producer, stream, "high");

        assertThat(client.deliveries())
                .extracting(each -> each.lane() + " " + each.sentLane())
                .containsExactly("4 0", "4 19");

        restart();
        assertThat(readAll()).containsExactly("0 low", "1 high");
    }

    @Test
    void offsetsAreAssignedAtCommitAndWhenDue() {
        client.tell(
                client.draft(producer, stream, "delayed").deliveryDelayMs(500).frame());
        client.sendIn(1, producer, stream, "rolled back");
        client.done(client.rollback(1));
        client.sendIn(3, producer, stream, "committed");
        client.send(client.producer(2), stream, "plain");
        assertThat(readAll()).containsExactly("0 plain");

        client.done(client.commit(3, 1, 0));
        partition.advance(600);

        assertThat(readAll()).containsExactly("0 plain", "1 committed", "2 delayed");
    }

    @Test
    void aReadInPlaceHasTheSameMessagesAsAPackedOne() {
        int other = client.open(TestClient.ORDERS);
        String padding = "x".repeat(300);
        for (int i = 0; i < 200; i++) {
            int destination = i % 7 == 0 ? other : stream;
            client.tell(client.draft(producer, destination, i + padding)
                    .deliveryDelayMs(i % 11 == 0 ? 500 : 0)
                    .frame());
        }
        partition.advance(600);
        restart();

        List<String> all = new ArrayList<>();
        int inPlace = 0;
        for (Fetched each = readInPlace(0, 10_000); each.count() > 0; each = readInPlace(all.size(), 10_000)) {
            assertThat(texts(each)).hasSize(each.count());
            assertThat(each.stored().map(StoredMessages::sizeBytes).orElse(0)).isLessThanOrEqualTo(10_000);
            inPlace += each.stored().isPresent() ? each.count() : 0;
            all.addAll(texts(each));
        }

        assertThat(all).isEqualTo(readAll());
        assertThat(inPlace).isGreaterThan(100);
    }

    @Test
    void aReadInPlaceCopiesMessagesThatAreASmallPartOfTheirBatch() {
        client.tell(client.draft(producer, stream, "short").frame());
        client.tell(client.draft(producer, stream, "x".repeat(10_000)).frame());
        partition.settle();

        Fetched small = readInPlace(0, 1);
        Fetched large = readInPlace(1, 1);

        assertThat(small.stored()).isEmpty();
        assertThat(texts(small)).containsExactly("0 short");
        assertThat(large.stored()).isPresent();
        assertThat(large.count()).isOne();
    }

    private Fetched readInPlace(long offset, int maxBytes) {
        return client.ask(
                TestFrames.read(1, client.nextRequest(), stream, 0, offset, maxBytes, 0, "", true, false),
                Fetched.class);
    }

    @Test
    void subscriptionsSkipExpiredMessagesAndReadersDoNot() {
        SubscriptionSpec group = new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "group", false);
        client.subscribe(1, stream, group, "");
        client.closeConsumer(1, List.of());
        client.tell(client.draft(producer, stream, "expired").timeToLiveMs(10).frame());
        client.send(producer, stream, "alive");
        partition.advance(5_000);

        client.subscribe(2, stream, group, "");

        assertThat(client.takeTexts()).containsExactly("alive");
        assertThat(readAll()).containsExactly("0 expired", "1 alive");
    }

    @Test
    void aWaitingReadEndsWithAMessageATimeoutANewReadOrTheStream() {
        client.tell(request(0, MIB, 5_000));
        partition.settle();
        assertThat(client.all(Fetched.class)).isEmpty();
        client.send(producer, stream, "a");
        assertThat(texts(client.take(Fetched.class))).containsExactly("0 a");

        client.tell(request(1, MIB, 300));
        partition.settle();
        partition.advance(300);
        assertThat(client.take(Fetched.class).count()).isZero();

        ClientFrame.Read replaced = request(1, MIB, 5_000);
        client.tell(replaced);
        assertThat(client.ask(request(1, MIB, 5_000), Fetched.class).requestId())
                .isEqualTo(replaced.requestId());

        client.done(client.admin("topic.delete", Map.of("name", "events", "force", "true")));
        assertThat(client.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.DESTINATION_UNKNOWN);
    }

    @Test
    void aReadReturnsTheFirstMessageAboveItsLimitAndWaitsForAWritableLink() {
        client.send(producer, stream, "a", "b");
        partition.setWritable(client, false);
        client.tell(request(0, 1, 0));
        partition.settle();
        assertThat(client.all(Fetched.class)).isEmpty();

        partition.setWritable(client, true);
        partition.settle();

        assertThat(texts(client.take(Fetched.class))).containsExactly("0 a");
    }

    @Test
    void aSelectorLeavesOffsetsUnchanged() {
        for (int priority : new int[] {1, 1, 7, 1, 7, 1}) {
            client.sendAt(priority, true, producer, stream, "p" + priority);
        }

        Fetched fetched =
                client.ask(new ClientFrame.Read(1, 99, stream, 0, 0, MIB, 0, "JMSPriority = 7"), Fetched.class);

        assertThat(texts(fetched)).containsExactly("2 p7", "4 p7");
        assertThat(fetched.count()).isEqualTo(6);
    }

    @Test
    void offsetsContinueAfterRetentionHasRemovedEverything() {
        client.send(producer, stream, "a", "b");
        partition.nowMs += 6 * 86_400_000L;
        partition.advance(2_000);
        assertThat(find(Streams.EARLIEST).offset()).isZero();

        partition.nowMs += 86_400_000L;
        partition.advance(2_000);
        restart();
        client.send(client.producer(1), stream, "c");

        assertThat(List.of(read(-1), read(1), read(4))).allMatch(Fetched::isOutOfRange);
        assertThat(texts(read(2))).containsExactly("2 c");
        assertThat(find(0).offset()).isEqualTo(2);
        assertThat(find(Streams.LATEST).offset()).isEqualTo(3);
    }

    @Test
    void retentionBySizeRemovesTheOldest() {
        client.done(client.admin("topic.alter", Map.of("name", "events", "retention-size", "10KiB")));
        for (int i = 0; i < 10; i++) {
            client.send(producer, stream, "x".repeat(3_000));
        }

        partition.advance(2_000);

        assertThat(find(Streams.EARLIEST).offset()).isEqualTo(7);
    }

    @Test
    void aSearchAgreesWithAScanAlthoughTimestampsAreUnordered() {
        Random random = new Random(1);
        long[] times = new long[400];
        partition.checking = false;
        for (int i = 0; i < times.length; i++) {
            times[i] = 10L * i + random.nextInt(300);
            long transaction = i / 100 == 2 || i % 7 == 0 ? 2L * i + 1 : 0;
            client.tell(TestFrames.send(
                    1,
                    producer,
                    i + 1L,
                    stream,
                    transaction,
                    true,
                    false,
                    4,
                    times[i],
                    0,
                    0,
                    "",
                    0,
                    TestClient.text("x".repeat(12_000))));
            if (transaction != 0) {
                client.done(client.commit(transaction, 1, 0));
            }
            partition.settle();
        }
        restart();

        for (long time : LongStream.range(0, 120).map(i -> 4_403 - 37 * i).toArray()) {
            int expected = IntStream.range(0, times.length)
                    .filter(i -> times[i] >= time)
                    .findFirst()
                    .orElse(-1);
            ServerFrame.OffsetFound found = find(time);
            assertThat(found.offset()).as("at %d", time).isEqualTo(expected);
            assertThat(found.timestampMs()).isEqualTo(expected < 0 ? -1 : times[expected]);
        }
        assertThat(readAll()).hasSize(times.length);
    }

    @Test
    void invalidRequestsAreRefused() {
        assertThat(client.failed(client.admin("queue.create", Map.of("name", "q", "stream", "true")))
                        .text())
                .contains("cannot be a stream");
        assertThat(client.failed(client.admin("topic.alter", Map.of("name", "events", "stream", "false")))
                        .text())
                .contains("cannot be changed");
        assertThat(client.failed(new ClientFrame.Read(1, 99, client.open(TestClient.ORDERS), 0, 0, 1, 0, ""))
                        .text())
                .contains("is not a stream");
        assertThat(client.failed(new ClientFrame.FindOffset(1, 99, stream, -4, false))
                        .code())
                .isEqualTo(ErrorCode.INVALID_ARGUMENT);
        client.tell(new ClientFrame.SendChunk(1, producer, 1, 0, false, ByteBuffer.allocate(10)));
        assertThat(client.ask(
                                client.draft(producer, stream, "")
                                        .persistent(false)
                                        .chunks(1)
                                        .frame(),
                                ServerFrame.SendRejected.class)
                        .code())
                .isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
    }
}
