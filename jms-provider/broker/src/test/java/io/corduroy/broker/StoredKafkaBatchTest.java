package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.CorruptLogException;
import io.corduroy.log.LogConfig;
import io.corduroy.log.SegmentInfo;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.KafkaBatchSink;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.StoredMessages;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batches that are stored as their producer sent them. The broker does not know their format, so here it is Deflate. */
class StoredKafkaBatchTest {
    private static final int COUNT = 100;
    private static final String PADDING = " " + "x".repeat(200);
    private static final LogConfig TINY = LogConfig.durable()
            .withMaxBatchBytes(2 << 10, 32 << 10)
            .withSegmentBytes(64 << 10, 64 << 10)
            .withSpares(1, 2, 4 << 10)
            .withCacheBytes(8 << 10, 64 << 10);

    private TestPartition partition = withDecoder(new TestPartition(
            BrokerConfig.builder()
                    .checkpointBytes(32 << 10)
                    .relocationBytesPerSecond(1L << 30)
                    .build(),
            TINY,
            1));
    private StreamAppender appender = new StreamAppender(partition);
    private final List<String> sent = new ArrayList<>();

    private static TestPartition withDecoder(TestPartition partition) {
        partition.kafkaDecoder = Optional.of(StoredKafkaBatchTest::inflate);
        return partition;
    }

    private static ByteBuffer inflate(ByteBuffer stored) throws IOException {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(
                stored.array(), stored.arrayOffset() + stored.position(), stored.remaining()))) {
            return ByteBuffer.wrap(in.readAllBytes());
        }
    }

    private static ByteBuffer deflate(ByteBuffer messages) {
        Deflater deflater = new Deflater();
        deflater.setInput(messages.slice());
        deflater.finish();
        ByteBuffer out = ByteBuffer.allocate(messages.remaining());
        deflater.deflate(out);
        deflater.end();
        return out.flip();
    }

    /** Returns by how much the log has grown. */
    private long append() {
        return append(() -> PADDING);
    }

    private long append(Supplier<String> padding) {
        List<String> texts = IntStream.range(sent.size(), sent.size() + COUNT)
                .mapToObj(i -> i + padding.get())
                .toList();
        ClientFrame.Append plain = appender.batch(-1, 0, 0, texts);
        ByteBuffer stored = deflate(plain.messages());
        long before = partition.log.endPosition();
        ServerFrame.Appended response = appender.client.ask(
                new ClientFrame.Append(
                        1,
                        plain.requestId(),
                        appender.stream,
                        -1,
                        0,
                        0,
                        plain.messages(),
                        false,
                        false,
                        stored.remaining(),
                        Optional.of(stored),
                        Optional.empty(),
                        Integer.MAX_VALUE),
                ServerFrame.Appended.class);
        assertThat(response.baseOffset()).isEqualTo(sent.size());
        sent.addAll(texts);
        return partition.log.endPosition() - before;
    }

    /** What a Kafka consumer gets: {@code OFFSET+COUNT} for a stored batch, and the offset for a single message. */
    private List<String> fetch(long offset, int maxBytes) {
        List<String> parts = new ArrayList<>();
        for (long next = offset; next < sent.size(); ) {
            ServerFrame.Fetched fetched = appender.client.ask(
                    new ClientFrame.Read(
                            1,
                            appender.client.nextRequest(),
                            appender.stream,
                            0,
                            next,
                            maxBytes,
                            0,
                            "",
                            true,
                            false,
                            true,
                            Optional.empty()),
                    ServerFrame.Fetched.class);
            fetched.stored()
                    .ifPresent(stored -> stored.forEach(new StoredMessages.Visitor() {
                        @Override
                        public boolean visit(long at, long timestampMs, byte[] bytes, int from, int lengthBytes) {
                            return parts.add(String.valueOf(at));
                        }

                        @Override
                        public boolean visitKafkaBatch(long at, int count, ByteBuffer batch) {
                            return parts.add(at + "+" + count);
                        }
                    }));
            for (StreamCursor cursor = new StreamCursor(fetched.messages(), next); cursor.next(); ) {
                parts.add(String.valueOf(cursor.offset()));
            }
            assertThat(fetched.count()).isPositive();
            next += fetched.count();
        }
        return parts;
    }

    private static List<String> offsets(int from, int end) {
        return IntStream.range(from, end).mapToObj(String::valueOf).toList();
    }

    private void restart() {
        partition.crash();
        appender = new StreamAppender(partition);
    }

    private static SubscriptionSpec durable(String name) {
        return new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", name, false);
    }

    /** Sends and consumes several segments' worth of queue messages. */
    private void passBy() {
        TestClient client = TestClient.attached(partition);
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        client.consume(1, queue, 1);
        for (int round = 0; round < 80; round++) {
            for (int i = 0; i < 30; i++) {
                client.send(producer, queue, PADDING);
                client.acknowledge(1, client.takeDeliveries());
                client.credit(1, 1);
            }
            partition.advance(1_000);
        }
    }

    @Test
    void aBatchThatExpandsToMoreThan2MiBIsKeptWhole() {
        partition = withDecoder(new TestPartition());
        appender = new StreamAppender(partition);
        Supplier<String> padding = () -> "x".repeat(25_000);

        assertThat(append(padding)).isLessThan(25_000);
        assertThat(appender.readAll()).isEqualTo(sent);
    }

    @Test
    void staysCompressedAndIsReadAsMessagesBeyondEveryCache() {
        partition.checking = false;
        for (int i = 0; i < 50; i++) { // more than a chunk of the lane
            assertThat(append()).isLessThan(10L * COUNT);
        }

        assertThat(appender.readAll()).isEqualTo(sent);
        assertThat(fetch(0, 1 << 20))
                .isEqualTo(IntStream.range(0, 50)
                        .mapToObj(i -> i * COUNT + "+" + COUNT)
                        .toList());
        restart();
        assertThat(appender.readAll()).isEqualTo(sent);
        partition.assertRebuilt();
    }

    @Test
    void aMissingCompressionLibraryFailsOnlyTheReadsThatNeedIt() {
        append();
        partition.kafkaDecoder = Optional.of(batch -> {
            throw new IOException("no zstd");
        });
        restart();
        TestClient client = appender.client;
        client.tell(new ClientFrame.Read(
                1, client.nextRequest(), appender.stream, 0, 0, 1 << 20, 0, "", true, false, false, Optional.empty()));
        partition.settle();
        partition.advance(1_000);

        assertThat(client.take(ServerFrame.Failed.class).text()).contains("no zstd");
        assertThat(fetch(0, 1 << 20)).containsExactly("0+100");
        passBy();
        withDecoder(partition);
        assertThat(appender.readAll()).isEqualTo(sent);
    }

    @Test
    void aFetchGetsSingleMessagesOnlyFromABatchThatHasLostSome() {
        for (int i = 0; i < 4; i++) {
            append();
        }
        partition.discard(appender.stream, new LaneRange(Streams.LANE, 200, 297));

        assertThat(fetch(98, 1 << 20)).containsExactly("0+100", "100+100", "298", "299", "300+100");
        assertThat(fetch(299, 100)).containsExactly("299", "300+100");
    }

    @Test
    void subscriptionsAndWildcardsGetTheMessagesThatTheySelect() {
        TestClient client = appender.client;
        client.subscribe(1, appender.stream, durable("all"), "");
        client.subscribe(2, appender.stream, durable("none"), "JMSPriority = 9");
        client.subscribe(
                3,
                client.open(new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + "*")),
                durable("wildcard"),
                "");
        IntStream.rangeClosed(1, 3).forEach(consumer -> client.credit(consumer, 1_000));
        append();
        append();

        List<ServerFrame.Deliver> deliveries = client.takeDeliveries();
        for (int consumer : List.of(1, 3)) {
            assertThat(deliveries.stream().filter(each -> each.consumerId() == consumer))
                    .map(TestClient::textOf)
                    .isEqualTo(sent);
        }
        assertThat(deliveries).hasSize(2 * sent.size());
    }

    @Test
    void relocationCopiesAWholeBatchAsItIsAndTheRestOfAnotherAsMessages() {
        partition.checking = false;
        MessageIdentity sixth = new MessageIdentity(
                TestPartition.LOG_ID, partition.engine.state().batchProducer(), partition.log.endPosition() + 5);
        append();
        append();
        partition.discard(appender.stream, new LaneRange(Streams.LANE, 100, 197));
        long endPosition = partition.log.endPosition();

        passBy();

        assertThat(partition.log.segments())
                .extracting(SegmentInfo::basePosition)
                .allMatch(base -> base >= endPosition);
        restart();
        assertThat(fetch(0, 1 << 20)).containsExactly("0+100", "198", "199");
        assertThat(appender.readAll().subList(0, COUNT)).isEqualTo(sent.subList(0, COUNT));
        assertThat(appender.client.rows("message.trace", Map.of("id", sixth.toString())))
                .map(row -> row.get("event"))
                .startsWith("sent");
    }

    @ParameterizedTest
    @CsvSource({
        "compact,true",
        "kafka-configs,compression.type=uncompressed",
        "kafka-configs,message.timestamp.type=LogAppendTime"
    })
    void aLaterSettingStillReadsWhatIsStored(String setting, String value) {
        append();

        appender.client.done(appender.client.admin("topic.alter", Map.of("name", "news", setting, value)));
        partition.advance(60_000);

        assertThat(appender.readAll()).isEqualTo(sent);
        assertThat(fetch(0, 1 << 20)).isEqualTo(setting.equals("compact") ? List.of("0+100") : offsets(0, COUNT));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aNodeWithoutTheDecoderRefusesToStart(boolean checkpointed) {
        append();
        if (checkpointed) {
            partition.engine.checkpoint();
            partition.settle();
        }

        partition.kafkaDecoder = Optional.empty();

        assertThatThrownBy(partition::crash).hasMessageContaining("io.corduroy:corduroy-kafka");
        withDecoder(partition);
        restart();
        assertThat(appender.readAll()).isEqualTo(sent);
    }

    /** Eight batches of about 6 KB, in no cache. */
    private void appendBacklog() {
        Random random = new Random(1);
        for (int i = 0; i < 8; i++) {
            append(() -> random.longs(6).mapToObj(Long::toHexString).collect(Collectors.joining()));
        }
        restart();
    }

    /** The offsets of the batches that one read passes to its sink. */
    private List<Long> transfer(long offset) {
        List<Long> offsets = new ArrayList<>();
        KafkaBatchSink sink = (at, count, batch) -> offsets.add(at);
        appender.client.tell(new ClientFrame.Read(
                1,
                appender.client.nextRequest(),
                appender.stream,
                0,
                offset,
                20_000,
                0,
                "",
                true,
                false,
                true,
                Optional.of(sink)));
        partition.settle();
        return offsets;
    }

    @Test
    void aSinkGetsOnlyWholeBatches() {
        appendBacklog();

        assertThat(transfer(0)).containsExactly(0L, 100L, 200L);
        assertThat(transfer(1)).isEmpty();
        for (long removed : List.of(499L, 350L, 200L)) {
            long first = removed / COUNT * COUNT - 2 * COUNT;
            partition.discard(appender.stream, new LaneRange(Streams.LANE, removed, removed));
            assertThat(transfer(first)).containsExactly(first, first + COUNT);
        }
    }

    @Test
    void aSinkGetsNoDamagedBatch() {
        appendBacklog();
        partition.checking = false;
        String segment = partition.disk.files().stream()
                .filter(name -> name.endsWith(".log"))
                .findFirst()
                .orElseThrow();

        partition.disk.flipBit(segment, 8 * 9_000);

        assertThat(transfer(0)).containsExactly(0L);
        assertThat(transfer(100)).isEmpty();
        assertThat(partition.failure).isInstanceOf(CorruptLogException.class);
    }
}
