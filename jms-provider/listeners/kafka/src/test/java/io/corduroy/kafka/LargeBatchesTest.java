package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Size limits count a batch as it was sent, as on Kafka, up to the stated limits on its contents. */
@Tag("slow")
class LargeBatchesTest extends SharedBroker {

    private static void create(String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    private static PartitionProduceResponse produce(String topic, Compression codec, SimpleRecord... records)
            throws IOException {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            return client.send(RawClient.produce(topic, 0, MemoryRecords.withRecords(codec, records)), 9)
                    .produced();
        }
    }

    private static void assertTooLarge(PartitionProduceResponse response, String limit) {
        assertThat(response.errorCode()).isEqualTo(Errors.MESSAGE_TOO_LARGE.code());
        assertThat(response.errorMessage()).contains(limit);
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @CsvSource({
        "compressible, cleanup.policy, delete",
        "compressible, cleanup.policy, compact",
        "random, max.message.bytes, 4194304"
    })
    void aRecordAboveTheLargeMessageThresholdReachesKafkaAndJmsConsumers(String kind, String config, String setTo)
            throws Exception {
        String topic = "record-" + setTo;
        create(topic, Map.of(config, setTo));
        byte[] value = kind.equals("random") ? randomBytes(4_000_000) : utf8("document".repeat(500_000));
        try (JMSContext jms = new CorduroyConnectionFactory(broker.jmsUrl()).createContext();
                JMSConsumer subscriber = jms.createConsumer(jms.createTopic(topic));
                var consumer = broker.consumer()) {

            var response = produce(topic, Compression.zstd().build(), new SimpleRecord(1, utf8("key"), value));

            assertThat(response.errorMessage()).isNull();
            assertThat(Clients.read(consumer, topic, 1).get(0).value()).isEqualTo(value);
            assertThat(subscriber.receiveBody(byte[].class, 60_000)).isEqualTo(value);
        }
    }

    @Test
    void suchARecordIsRefusedByDefaultIfItIsAlsoLargeAsSent() throws Exception {
        create("incompressible", Map.of());

        assertTooLarge(
                produce("incompressible", Compression.zstd().build(), new SimpleRecord(randomBytes(1_100_000))),
                "max.message.bytes of topic \"incompressible\" allows 1048588");
    }

    @Test
    void aRecordThatExceedsALogRecordIsRefusedWithTheLimit() throws Exception {
        create("huge", Map.of());

        assertTooLarge(
                produce("huge", Compression.zstd().build(), new SimpleRecord(new byte[5_000_000])),
                "the limit is 4128768");
    }

    @Test
    void aCompactedTopicTakesABatchThatFitsOnlyCompressed() throws Exception {
        create("table", Map.of("cleanup.policy", "compact"));
        SimpleRecord[] rows = IntStream.range(0, 6_000)
                .mapToObj(i -> new SimpleRecord(1, utf8("key-" + i), utf8("%1000d".formatted(i))))
                .toArray(SimpleRecord[]::new);

        assertThat(produce("table", Compression.gzip().build(), rows).errorMessage())
                .isNull();

        try (var consumer = broker.consumer()) {
            assertThat(Clients.read(consumer, "table", rows.length))
                    .map(record -> new SimpleRecord(1, record.key(), record.value()))
                    .isEqualTo(List.of(rows));
        }
    }

    /** Decompressing a large batch for each small part of it would take a consumer of many partitions minutes. */
    @ParameterizedTest
    @CsvSource({"5, 1048576", "0, 100", "2999, 100"})
    void aFetchInsideABatchOrWithASmallLimitGetsItCompressed(int offset, int maxBytes) throws Exception {
        String topic = "inside-" + offset;
        create(topic, Map.of());
        SimpleRecord[] rows = IntStream.range(0, 3_000)
                .mapToObj(i -> new SimpleRecord(1, null, utf8("%1000d".formatted(i))))
                .toArray(SimpleRecord[]::new);
        produce(topic, Compression.zstd().build(), rows);
        produce(topic, Compression.zstd().build(), rows);
        TopicPartition partition = new TopicPartition(topic, 0);

        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrap(), "max.partition.fetch.bytes", maxBytes),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            List<Long> offsets = new ArrayList<>();
            while (offsets.size() < 2 * rows.length - offset) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    assertThat(record.value()).isEqualTo(utf8("%1000d".formatted(record.offset() % rows.length)));
                    offsets.add(record.offset());
                }
            }

            assertThat(offsets)
                    .isEqualTo(
                            LongStream.range(offset, 2L * rows.length).boxed().toList());
            assertThat(consumer.metrics().values())
                    .filteredOn(metric -> metric.metricName().name().equals("incoming-byte-total"))
                    .isNotEmpty()
                    .allSatisfy(
                            metric -> assertThat((Double) metric.metricValue()).isLessThan(200_000));
        }
    }

    /** What a response leaves out has to be loaded and decompressed again, so each partition's batch is returned to its end. */
    @ParameterizedTest
    @CsvSource({"11, 50000000, 3000 2000 3000", "12, 50000000, 3000 3000 3000", "11, 3500000, 3000 0 0"})
    void eachPartitionGetsTheRestOfALargeBatchWithinTheRequestsLimit(int version, int maxBytes, String leastCounts)
            throws Exception {
        String topic = "rest-" + version + "-" + maxBytes;
        broker.admin()
                .createTopics(List.of(new NewTopic(topic, 3, (short) 1)))
                .all()
                .get();
        SimpleRecord[] rows = IntStream.range(0, 3_000)
                .mapToObj(i -> new SimpleRecord(1, null, utf8("%1000d".formatted(i))))
                .toArray(SimpleRecord[]::new);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (int i = 0; i < 6; i++) {
                MemoryRecords batch =
                        MemoryRecords.withRecords(Compression.gzip().build(), rows);
                assertThat(client.send(RawClient.produce(topic, i % 3, batch), 9)
                                .produced()
                                .errorCode())
                        .isZero();
            }

            List<PartitionData> fetched = client.send(
                            RawClient.fetch(topic, 1_000, 0, 1_000, 0).setMaxBytes(maxBytes), version)
                    .fetched();

            int bytes = 0;
            for (int i = 0; i < fetched.size(); i++) {
                MemoryRecords records = (MemoryRecords) fetched.get(i).records();
                bytes += records.sizeInBytes();
                assertThat(StreamSupport.stream(records.records().spliterator(), false)
                                .count())
                        .isBetween(Long.parseLong(leastCounts.split(" ", -1)[i]), (long) rows.length);
            }
            assertThat(bytes).isLessThanOrEqualTo(maxBytes);
        }
    }

    private static SimpleRecord[] tiny(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new SimpleRecord(1, null, ByteBuffer.allocate(1)))
                .toArray(SimpleRecord[]::new);
    }

    @Test
    void aBatchHasAtMost65534Records() throws Exception {
        create("counted", Map.of());

        assertTooLarge(produce("counted", Compression.lz4().build(), tiny(65_535)), "a batch has 65535 records");
        assertThat(produce("counted", Compression.lz4().build(), tiny(65_534)).baseOffset())
                .isZero();
    }

    private static Errors errorOf(RawClient client, String topic, MemoryRecords batch) throws IOException {
        return Errors.forCode(
                client.send(RawClient.produce(topic, 0, batch), 9).produced().errorCode());
    }

    /** An older Java producer splits a refused batch only down to batch.size, and so sends the same batch again. */
    @ParameterizedTest
    @CsvSource({"65535, 4000000", "200, 1000"})
    void aBatchThatComesBackUnsplitGetsAnErrorThatEndsTheRetries(int count, String maxBytes) throws Exception {
        String topic = "unsplit-" + count;
        create(topic, Map.of("max.message.bytes", maxBytes));
        MemoryRecords first = MemoryRecords.withRecords(Compression.NONE, tiny(count));
        MemoryRecords second = MemoryRecords.withRecords(Compression.NONE, tiny(count + 1));

        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (int round = 1; round <= 10; round++) {
                Errors expected = round < 10 ? Errors.MESSAGE_TOO_LARGE : Errors.RECORD_LIST_TOO_LARGE;
                assertThat(errorOf(client, topic, first)).isEqualTo(expected);
                assertThat(errorOf(client, topic, second)).isEqualTo(expected);
            }
        }
    }

    @Test
    void equalBatchesAreNoRepetitionIfTheirPartsAreStoredOrTheyHaveOneRecord() throws Exception {
        create("equal", Map.of("max.message.bytes", "1000"));
        MemoryRecords whole = MemoryRecords.withRecords(Compression.NONE, tiny(200));
        MemoryRecords part = MemoryRecords.withRecords(Compression.NONE, tiny(50));
        MemoryRecords single = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, new byte[2_000]));

        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (int round = 0; round < 12; round++) {
                assertThat(errorOf(client, "equal", whole)).isEqualTo(Errors.MESSAGE_TOO_LARGE);
                assertThat(errorOf(client, "equal", part)).isEqualTo(Errors.NONE);
            }
            for (int round = 0; round < 12; round++) {
                assertThat(errorOf(client, "equal", single)).isEqualTo(Errors.MESSAGE_TOO_LARGE);
            }
        }
    }
}
