package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Test;

class ProtocolTest extends SharedBroker {

    private static MemoryRecords records(int count, int bytes) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                Stream.generate(() -> new SimpleRecord(new byte[bytes]))
                        .limit(count)
                        .toArray(SimpleRecord[]::new));
    }

    private static List<Long> offsets(PartitionData partition) {
        List<Long> offsets = new ArrayList<>();
        FetchResponse.recordsOrFail(partition).records().forEach(record -> offsets.add(record.offset()));
        return offsets;
    }

    @Test
    void pipelinedRequestsTakeEffectAndGetResponsesInOrder() throws Exception {
        Clients.create(admin, "pipelined", 3);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (int i = 0; i < 600; i++) {
                client.send(RawClient.produce("pipelined", i % 4, records(1, 10_000)), 8);
            }
            client.send(RawClient.fetch("pipelined", 100_000, 149), 11);

            for (int i = 0; i < 600; i++) {
                assertThat(client.produced().baseOffset()).isEqualTo(i % 4 == 3 ? -1 : i / 4);
            }
            assertThat(offsets(client.fetched().get(0))).containsExactly(149L);
        }
    }

    @Test
    void respondsToAFetchOfThousandsOfPartitionsThatFailAtOnce() throws Exception {
        long[] offsets = new long[10_000];
        Arrays.fill(offsets, -1);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            assertThat(client.send(RawClient.fetch("any", 1_000, offsets), 11).fetched())
                    .hasSize(offsets.length)
                    .allMatch(each -> each.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code());
        }
    }

    @Test
    void storesARepeatedBatchOnceAndRejectsAGap() throws Exception {
        Clients.create(admin, "repeated", 1);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (int sequence : new int[] {0, 1, 0, 5}) {
                client.send(
                        RawClient.produce(
                                "repeated",
                                0,
                                MemoryRecords.withIdempotentRecords(
                                        Compression.NONE, 7, (short) 0, sequence, new SimpleRecord(new byte[1]))),
                        3);
            }

            assertThat(List.of(client.produced(), client.produced(), client.produced()))
                    .extracting(PartitionProduceResponse::baseOffset)
                    .containsExactly(0L, 1L, 0L);
            assertThat(client.produced().errorCode()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.code());
        }
    }

    @Test
    void aWaitingMemberReturnsSoonerUnlessTheIntervalIsAlsoItsTimeout() throws Exception {
        try (TestBroker own = TestBroker.start(Map.of("kafka.group-heartbeat-interval", "5s"));
                var creator = own.admin()) {
            Clients.create(creator, "awaited", 3);

            assertThat(intervalOnJoining(own, "owner")).isEqualTo(5_000);
            assertThat(intervalOnJoining(own, "apache-kafka-java")).isEqualTo(500);
            assertThat(intervalOnJoining(own, "librdkafka")).isEqualTo(5_000);
        }
    }

    private static int intervalOnJoining(TestBroker own, String software) throws Exception {
        var join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("waiting")
                .setMemberId(software)
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of("awaited"))
                .setTopicPartitions(List.of());
        try (RawClient client = new RawClient(own.bootstrap()).identifyAs(software)) {
            return ((ConsumerGroupHeartbeatResponseData)
                            client.send(join, 1).receive().data())
                    .heartbeatIntervalMs();
        }
    }

    @Test
    void aLibrdkafkaProducerThatIsUnknownResumesOnlyAtItsOldestBatch() throws Exception {
        Clients.create(admin, "resumed", 1);
        try (RawClient java = new RawClient(broker.bootstrap()).identifyAs("apache-kafka-java");
                RawClient client = new RawClient(broker.bootstrap()).identifyAs("librdkafka")) {
            assertThat(produce(java, "resumed", 40, 40)).containsOnly(Errors.UNKNOWN_PRODUCER_ID);

            assertThat(produce(client, "resumed", 41, 42, 40, 41, 42)).containsOnly(Errors.KAFKA_STORAGE_ERROR);
            assertThat(produce(client, "resumed", 40, 41, 42, 40)).containsOnly(Errors.NONE);

            assertThat(offsets(client.send(RawClient.fetch("resumed", 1_000, 0), 11)
                            .fetched()
                            .get(0)))
                    .containsExactly(0L, 1L, 2L);
        }
    }

    /** Pipelines an idempotent batch of one record for each sequence. */
    private static List<Errors> produce(RawClient client, String topic, int... sequences) throws Exception {
        for (int sequence : sequences) {
            SimpleRecord record = new SimpleRecord(new byte[1]);
            client.send(
                    RawClient.produce(
                            topic,
                            0,
                            MemoryRecords.withIdempotentRecords(Compression.NONE, 8, (short) 0, sequence, record)),
                    8);
        }
        List<Errors> errors = new ArrayList<>();
        while (errors.size() < sequences.length) {
            errors.add(Errors.forCode(client.produced().errorCode()));
        }
        return errors;
    }

    @Test
    void aWaitingFetchCollectsItsMinimumFromSeveralPartitions() throws Exception {
        Clients.create(admin, "waiting", 3);
        try (RawClient reader = new RawClient(broker.bootstrap());
                RawClient writer = new RawClient(broker.bootstrap())) {
            reader.send(RawClient.fetch("waiting", 100_000, 0, 0, 0).setMinBytes(3_000), 4);
            for (int partition : new int[] {2, 0, 2}) {
                writer.send(RawClient.produce("waiting", partition, records(1, 1_000)), 8)
                        .produced();
            }

            assertThat(reader.fetched())
                    .map(ProtocolTest::offsets)
                    .containsExactly(List.of(0L), List.of(), List.of(0L, 1L));
        }
    }

    @Test
    void onlyTheFirstRecordMayExceedTheFetchLimits() throws Exception {
        Clients.create(admin, "limits", 2);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            client.send(RawClient.produce("limits", 0, records(5, 1_000)), 8).produced();
            client.send(RawClient.produce("limits", 1, records(5, 1_000)), 8).produced();

            assertThat(client.send(RawClient.fetch("limits", 10, 1, 3), 11).fetched())
                    .map(ProtocolTest::offsets)
                    .containsExactly(List.of(1L), List.of());
            assertThat(client.send(RawClient.fetch("limits", 2_500, 0, 0).setMaxBytes(3_500), 11)
                            .fetched())
                    .map(ProtocolTest::offsets)
                    .containsExactly(List.of(0L), List.of(0L, 1L)); // partition 1 has waited, and is read first
            assertThat(client.send(RawClient.fetch("limits", 10, 6, 5, 0), 11).fetched())
                    .map(each -> Errors.forCode(each.errorCode()))
                    .containsExactly(Errors.OFFSET_OUT_OF_RANGE, Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }

    @Test
    void recordsThatWereReadAheadDoNotOutliveASeekOrTheirTopic() throws Exception {
        Clients.create(admin, "ahead", 1);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            client.send(RawClient.produce("ahead", 0, records(20, 1_000)), 8).produced();

            for (long offset : new long[] {0, 2, 4, 1, 3}) {
                assertThat(offsets(client.send(RawClient.fetch("ahead", 2_500, offset), 11)
                                .fetched()
                                .get(0)))
                        .containsExactly(offset, offset + 1);
            }
            assertThat(offsets(client.send(RawClient.fetch("ahead", 1_500, 5), 11)
                            .fetched()
                            .get(0)))
                    .containsExactly(5L);
            admin.deleteTopics(List.of("ahead")).all().get();
            assertThat(client.send(RawClient.fetch("ahead", 1_500, 6), 11)
                            .fetched()
                            .get(0)
                            .errorCode())
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
    }

    @Test
    void appendsWhatAProducerWithoutAcksSentBeforeItDisconnected() throws Exception {
        Clients.create(admin, "unconfirmed", 1);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (int i = 0; i < 2_000; i++) {
                client.send(RawClient.produce("unconfirmed", 0, records(1, 100)).setAcks((short) 0), 8);
            }
        }

        try (var consumer = broker.consumer()) {
            assertThat(Clients.read(consumer, "unconfirmed", 2_000)).hasSize(2_000);
        }
    }

    @Test
    void disconnectsAProducerWithoutAcksOnAnError() throws Exception {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            client.send(RawClient.produce("missing", 0, records(1, 1)).setAcks((short) 0), 8);

            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void aMalformedOrOversizedRequestClosesOnlyItsConnection() throws Exception {
        try (RawClient other = new RawClient(broker.bootstrap())) {
            for (String hex : List.of(
                    "01000001",
                    "ffffffff",
                    "000000020003",
                    "0000000a7fff000000000001ffff",
                    "0000000e0003000100000001ffff7fffffff")) {
                try (RawClient client = new RawClient(broker.bootstrap())) {
                    client.write(HexFormat.of().parseHex(hex));

                    assertThat(client.isClosedByServer()).as(hex).isTrue();
                }
            }
            assertThat(other.send(new ApiVersionsRequestData(), 0).receive().errorCounts())
                    .containsOnlyKeys(Errors.NONE);
        }
    }

    @Test
    void respondsToUnsupportedApisAndVersionsWithAnError() throws Exception {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            client.send(new ApiVersionsRequestData(), 6)
                    .send(new ShareGroupHeartbeatRequestData(), 1)
                    .send(new EndTxnRequestData(), 5)
                    .send(new InitProducerIdRequestData().setTransactionalId("t"), 6);

            for (int i = 0; i < 4; i++) {
                assertThat(client.receive().errorCounts()).containsOnlyKeys(Errors.UNSUPPORTED_VERSION);
            }
        }
    }
}
