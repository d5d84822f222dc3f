package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Record batches stay as their producer compressed them, and every reader gets the same records. */
@Tag("slow")
class StoredBatchTest extends SharedBroker {
    private static final int COUNT = 200;

    /** Their timestamps do not rise, and some have no key or no value. */
    private static final List<SimpleRecord> RECORDS = IntStream.range(0, COUNT)
            .mapToObj(i -> new SimpleRecord(
                    1_000 + i * 7L % COUNT,
                    i % 3 == 0 ? null : utf8("key-" + i % 5),
                    i % 50 == 1 ? null : utf8("{\"order\": " + i + ", \"status\": \"" + "paid ".repeat(20) + "\"}"),
                    new Header[] {new RecordHeader("parity", utf8(i % 2 == 0 ? "even" : "odd"))}))
            .toList();

    private static MemoryRecords batch(CompressionType codec) {
        return MemoryRecords.withRecords(Compression.of(codec).build(), RECORDS.toArray(SimpleRecord[]::new));
    }

    private static void produce(TestBroker to, String topic, MemoryRecords records) throws IOException {
        try (RawClient client = new RawClient(to.bootstrap())) {
            assertThat(client.send(RawClient.produce(topic, 0, records), 9)
                            .produced()
                            .errorCode())
                    .isZero();
        }
    }

    private static MemoryRecords fetch(String topic, long offset, int version) throws IOException {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            MemoryRecords records = (MemoryRecords) client.send(RawClient.fetch(topic, 1 << 20, offset), version)
                    .fetched()
                    .get(0)
                    .records();
            records.batches().forEach(RecordBatch::ensureValid);
            return records;
        }
    }

    private static void assertHolds(MemoryRecords fetched, int from) {
        assertThat(fetched.records()).map(SimpleRecord::new).isEqualTo(RECORDS.subList(from, COUNT));
        assertThat(fetched.records())
                .map(Record::offset)
                .isEqualTo(LongStream.range(from, COUNT).boxed().toList());
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void aFetchReturnsTheProducersBatchUnlessItIsOld(CompressionType codec) throws Exception {
        String topic = "stored-" + codec;
        Clients.create(admin, topic, 1);
        MemoryRecords produced = batch(codec);
        produce(broker, topic, produced);

        MemoryRecords whole = fetch(topic, 0, 12);
        assertThat(whole.sizeInBytes()).isEqualTo(produced.sizeInBytes());
        assertThat(whole.firstBatch().compressionType()).isEqualTo(codec);
        assertThat(whole.firstBatch().maxTimestamp()).isEqualTo(1_199);
        assertHolds(whole, 0);
        MemoryRecords old = fetch(topic, 0, 11);
        assertThat(old.firstBatch().compressionType()).isEqualTo(CompressionType.NONE);
        assertHolds(old, 0);
        assertHolds(fetch(topic, 150, 12), 0);
        assertHolds(fetch(topic, 150, 11), 150);
    }

    @Test
    void storedBatchesAndSingleMessagesShareAResponse() throws Exception {
        Clients.create(admin, "mixed", 1);
        MemoryRecords single = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, utf8("single")));
        List<SimpleRecord> sent = new ArrayList<>();
        for (MemoryRecords each : List.of(
                single,
                batch(CompressionType.LZ4),
                batch(CompressionType.GZIP),
                single,
                single,
                batch(CompressionType.ZSTD))) {
            produce(broker, "mixed", each);
            each.records().forEach(record -> sent.add(new SimpleRecord(record)));
        }

        MemoryRecords fetched = fetch("mixed", 0, 12);

        assertThat(fetched.batches()).map(RecordBatch::baseOffset).containsExactly(0L, 1L, 201L, 401L, 403L);
        assertThat(fetched.records()).map(SimpleRecord::new).isEqualTo(sent);
    }

    @Test
    void wrongOffsetDeltasDoNotReachConsumers() throws Exception {
        Clients.create(admin, "deltas", 1);
        MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(1 << 16), Compression.gzip().build(), TimestampType.CREATE_TIME, 0);
        IntStream.range(0, COUNT).forEach(i -> builder.appendWithOffset(2L * i, RECORDS.get(i)));
        builder.overrideLastOffset(COUNT - 1);
        produce(broker, "deltas", builder.build());

        assertHolds(fetch("deltas", 0, 12), 0);
    }

    @Test
    void aTopicCanAskForUncompressedRecords() throws Exception {
        admin.createTopics(List.of(
                        new NewTopic("plain", 1, (short) 1).configs(Map.of("compression.type", "uncompressed"))))
                .all()
                .get();
        produce(broker, "plain", batch(CompressionType.ZSTD));

        assertThat(fetch("plain", 0, 12).firstBatch().compressionType()).isEqualTo(CompressionType.NONE);
    }

    @Test
    void jmsSelectorsAndTimeSearchesSeeTheRecordsAfterARestart(@TempDir Path directory) throws Exception {
        try (TestBroker first = TestBroker.start(directory, Map.of());
                var creator = first.admin();
                JMSContext jms = new CorduroyConnectionFactory(first.jmsUrl()).createContext()) {
            Clients.create(creator, "orders", 1);
            jms.createSharedDurableConsumer(jms.createTopic("orders"), "even", "parity = 'even'")
                    .close();
            produce(first, "orders", batch(CompressionType.ZSTD));
        }

        try (TestBroker second = TestBroker.start(directory, Map.of());
                var consumer = second.consumer();
                JMSContext jms = new CorduroyConnectionFactory(second.jmsUrl()).createContext()) {
            JMSConsumer even = jms.createSharedDurableConsumer(jms.createTopic("orders"), "even", "parity = 'even'");
            List<String> ids = new ArrayList<>();
            for (int i = 0; i < COUNT; i += 2) {
                Message message = even.receive(60_000);
                assertThat(ByteBuffer.wrap(message.getBody(byte[].class)))
                        .isEqualTo(RECORDS.get(i).value());
                assertThat(message.getJMSTimestamp()).isEqualTo(RECORDS.get(i).timestamp());
                assertThat(message.getStringProperty("JMSXGroupID")).isEqualTo(i % 3 == 0 ? null : "key-" + i % 5);
                ids.add(message.getJMSMessageID());
            }
            assertThat(ids).doesNotHaveDuplicates();
            TopicPartition partition = new TopicPartition("orders", 0);
            assertThat(consumer.offsetsForTimes(Map.of(partition, 1_197L)).values())
                    .map(OffsetAndTimestamp::offset)
                    .containsExactly(57L);
        }
    }

    @Test
    void aRequestMayDecompressToMoreThanItsSizeLimit() throws Exception {
        Clients.create(admin, "documents", 60);
        MemoryRecords document =
                MemoryRecords.withRecords(Compression.zstd().build(), new SimpleRecord(new byte[700_000]));
        ProduceRequestData request = RawClient.produce("documents", 0, document);
        request.topicData()
                .iterator()
                .next()
                .setPartitionData(IntStream.range(0, 60)
                        .mapToObj(i -> new PartitionProduceData().setIndex(i).setRecords(document))
                        .toList());

        try (RawClient client = new RawClient(broker.bootstrap())) {
            assertThat(client.send(request, 11).receive().errorCounts()).isEqualTo(Map.of(Errors.NONE, 60));
        }
    }

    private static MemoryRecords expandingTo(int megabytes, CompressionType codec, Header... headers) {
        return MemoryRecords.withRecords(
                Compression.of(codec).build(),
                IntStream.range(0, 1_000 * megabytes)
                        .mapToObj(i -> new SimpleRecord(1_000, null, utf8("%1000d".formatted(i)), headers))
                        .toArray(SimpleRecord[]::new));
    }

    @ParameterizedTest
    @CsvSource({"GZIP, false", "SNAPPY, true", "LZ4, false", "ZSTD, true"})
    void aBatchThatExpandsBeyondALogRecordStaysCompressed(CompressionType codec, boolean withHeader) throws Exception {
        String topic = "expanding-" + codec;
        Clients.create(admin, topic, 1);
        MemoryRecords produced =
                withHeader ? expandingTo(7, codec, new RecordHeader("h", utf8("v"))) : expandingTo(7, codec);

        produce(broker, topic, produced);

        assertThat(fetch(topic, 0, 12).sizeInBytes()).isEqualTo(produced.sizeInBytes());
        assertThat(fetch(topic, 6_999, 11).records())
                .map(Record::value)
                .containsExactly(utf8Buffer("%1000d".formatted(6_999)));
    }

    private static ByteBuffer utf8Buffer(String text) {
        return ByteBuffer.wrap(utf8(text));
    }

    @ParameterizedTest
    @CsvSource({"17, producer", "5, uncompressed"})
    void aBatchThatExpandsTooFarIsRefusedWithTheLimit(int megabytes, String compression) throws Exception {
        String topic = "too-far-" + compression;
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(Map.of("compression.type", compression))))
                .all()
                .get();

        try (RawClient client = new RawClient(broker.bootstrap())) {
            var response = client.send(RawClient.produce(topic, 0, expandingTo(megabytes, CompressionType.ZSTD)), 9)
                    .produced();

            assertThat(response.errorCode()).isEqualTo(Errors.MESSAGE_TOO_LARGE.code());
            assertThat(response.errorMessage()).contains("uncompressed bytes");
        }
    }

    /** Records that need no conversion, with one given record in their middle. */
    private static MemoryRecords plainAround(SimpleRecord middle) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                IntStream.range(0, COUNT)
                        .mapToObj(i -> i == COUNT / 2
                                ? middle
                                : new SimpleRecord(System.currentTimeMillis(), utf8("key-" + i), new byte[500]))
                        .toArray(SimpleRecord[]::new));
    }

    @Test
    void aTopicsRulesApplyToEveryRecordOfAnUnconvertedBatch() throws Exception {
        admin.createTopics(List.of(new NewTopic("strict", 1, (short) 1)
                        .configs(
                                Map.of("cleanup.policy", "compact", "message.timestamp.difference.max.ms", "3600000"))))
                .all()
                .get();
        long nowMs = System.currentTimeMillis();
        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (long timestampMs : List.of(nowMs - 7_200_000, nowMs + 7_200_000)) {
                MemoryRecords untimely = plainAround(new SimpleRecord(timestampMs, utf8("k"), utf8("v")));
                assertThat(client.send(RawClient.produce("strict", 0, untimely), 9)
                                .produced()
                                .errorCode())
                        .isEqualTo(Errors.INVALID_TIMESTAMP.code());
            }
            MemoryRecords keyless = plainAround(new SimpleRecord(nowMs, utf8("v")));
            assertThat(client.send(RawClient.produce("strict", 0, keyless), 9)
                            .produced()
                            .recordErrors())
                    .map(error -> error.batchIndex())
                    .containsExactly(COUNT / 2);
        }
        MemoryRecords valid = plainAround(new SimpleRecord(nowMs, utf8("k"), utf8("v")));
        produce(broker, "strict", valid);

        assertThat(fetch("strict", 0, 12).records()).containsExactlyElementsOf(valid.records());
    }

    @Test
    void aConsumerGetsABacklogFromTheFiles(@TempDir Path directory) throws Exception {
        try (TestBroker own = TestBroker.start(directory, Map.of("log.tail-cache", "1MiB"));
                var creator = own.admin();
                var consumer = own.consumer()) {
            Clients.create(creator, "backlog", 1);
            List<SimpleRecord> sent = new ArrayList<>();
            for (int i = 0; i < 120; i++) {
                SimpleRecord numbered = new SimpleRecord(System.currentTimeMillis(), utf8("batch " + i));
                MemoryRecords each =
                        i % 37 == 0 ? MemoryRecords.withRecords(Compression.NONE, numbered) : plainAround(numbered);
                produce(own, "backlog", each);
                each.records().forEach(record -> sent.add(new SimpleRecord(record)));
            }

            assertThat(Clients.read(consumer, "backlog", sent.size()))
                    .map(record -> new SimpleRecord(record.timestamp(), record.key(), record.value()))
                    .isEqualTo(sent);
        }
    }
}
