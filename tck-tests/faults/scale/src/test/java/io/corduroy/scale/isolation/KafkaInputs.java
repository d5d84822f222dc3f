package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.KafkaPeer.CLOSED;
import static io.corduroy.scale.isolation.Target.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.scale.isolation.KafkaPeer.Request;
import io.corduroy.scale.isolation.Peer.Crowd;
import io.corduroy.server.Node;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;

/** The APIs of the Kafka listener. Here are the inputs for connections and records. */
final class KafkaInputs implements Catalogue {
    static final int MAX_ENTRIES = 30_000;
    static final int MAX_KEYED_ENTRIES = 4_096;
    static final String LONGEST_NAME = "x".repeat(Short.MAX_VALUE);

    private static final int MAX_REQUEST_BYTES = 16 << 20;

    /** Whatever a listener advertises. */
    @Override
    public Set<String> entryPoints() {
        try (Node node = Node.start(NodeConfig.defaults().withAssignment("kafka.address=127.0.0.1:0"))) {
            ListenAddress address = node.address(ListenerProtocol.KAFKA)
                    .flatMap(ListenAddress::parse)
                    .orElseThrow();
            try (KafkaPeer peer = new KafkaPeer(new InetSocketAddress(address.host(), address.port()))) {
                ApiMessage response = peer.call(Request.of(new ApiVersionsRequestData(), 0))
                        .orElseThrow()
                        .data();
                return ((ApiVersionsResponseData) response)
                        .apiKeys().stream()
                                .map(api -> ApiKeys.forId(api.apiKey()).name)
                                .collect(Collectors.toSet());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<CostlyInput> inputs() {
        List<CostlyInput> all = new ArrayList<>(List.of(
                input("ApiVersions", "the most tagged fields, and not read", KafkaInputs::versions),
                input("SaslHandshake SaslAuthenticate", "the longest token", KafkaInputs::sasl),
                input("InitProducerId", "a flood", KafkaInputs::producerIds),
                input("Produce", "unfinished, on many connections", KafkaInputs::unfinished),
                input("Produce", "queued behind long polls", KafkaInputs::queued),
                input("Produce", "compressed, on many connections", KafkaInputs::compressed),
                input("Produce", "the most records", KafkaInputs::mostRecords),
                input("Produce", "the most headers", KafkaInputs::mostHeaders),
                input("Produce", "the most topics", KafkaInputs::mostTopics),
                input("Fetch", "the most partitions, on many connections", KafkaInputs::mostPartitions),
                input("Fetch", "stored batches that expand the most, for old clients", KafkaInputs::expanding),
                input("Fetch", "many consumers that do not read", KafkaInputs::unread),
                input("ListOffsets", "the most partitions", KafkaInputs::offsets)));
        all.addAll(KafkaGroupInputs.all());
        all.addAll(KafkaTransactionInputs.all());
        all.addAll(KafkaTopicInputs.all());
        all.addAll(KafkaAclInputs.all());
        return all;
    }

    /** @param apis separated by spaces */
    static CostlyInput input(String apis, String how, CostlyInput.Action action) {
        return CostlyInput.of("kafka " + apis + ": " + how, Set.of(apis.split(" ", -1)), action);
    }

    static <T> List<T> list(int count, IntFunction<T> element) {
        return IntStream.range(0, count).mapToObj(element).toList();
    }

    /** Distinct names with one hash code. */
    static String colliding(int number) {
        return IntStream.range(0, 15)
                .mapToObj(bit -> (number >> bit & 1) == 0 ? "Aa" : "BB")
                .collect(Collectors.joining());
    }

    /** One request on a connection of its own. */
    static Tally ask(Target target, ApiMessage request, int version) throws IOException {
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            return peer.ask(request, version);
        }
    }

    static Crowd<KafkaPeer> crowd(Target target, int count) throws Exception {
        return new Crowd<>(count, () -> new KafkaPeer(target.kafkaAddress()));
    }

    static String create(Target target, String name, int partitions) throws IOException {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics()
                .add(new CreatableTopic()
                        .setName(name)
                        .setNumPartitions(partitions)
                        .setReplicationFactor((short) -1));
        ask(target, request, 5).is("NONE");
        return name;
    }

    static ProduceRequestData produce(String topic, int batches, MemoryRecords records) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(list(batches, i -> new PartitionProduceData().setRecords(records))));
        return request;
    }

    private static MemoryRecords records(Compression compression, int count, int valueBytes, Header... headers) {
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(1, null, new byte[valueBytes], headers));
        return MemoryRecords.withRecords(compression, records);
    }

    private static FetchRequestData fetch(String topic, int partitions, int waitMs) {
        FetchPartition first = new FetchPartition().setPartitionMaxBytes(Integer.MAX_VALUE);
        return new FetchRequestData()
                .setMinBytes(1)
                .setMaxWaitMs(waitMs)
                .setTopics(List.of(
                        new FetchTopic().setTopic(topic).setPartitions(Collections.nCopies(partitions, first))));
    }

    private static String versions(Target target) throws Exception {
        ApiVersionsRequestData request =
                new ApiVersionsRequestData().setClientSoftwareName(LONGEST_NAME).setClientSoftwareVersion(LONGEST_NAME);
        request.unknownTaggedFields().addAll(list(10_000, tag -> new RawTaggedField(tag, new byte[0])));
        try (Crowd<KafkaPeer> crowd = crowd(target, size(1, 10))) {
            crowd.stuff(Request.of(new ApiVersionsRequestData(), 0).repeated(size(20_000, 200_000)));
            return ask(target, request, 3).is("NONE").toString();
        }
    }

    private static String sasl(Target target) throws Exception {
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            ask(target, new SaslHandshakeRequestData().setMechanism(LONGEST_NAME), 1)
                    .is("UNSUPPORTED_SASL_MECHANISM");
            peer.ask(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1).is("NONE");
            byte[] token = ("\0" + "u".repeat(4_000_000) + "\0password").getBytes(StandardCharsets.UTF_8);
            return peer.ask(new SaslAuthenticateRequestData().setAuthBytes(token), 2)
                    .is("SASL_AUTHENTICATION_FAILED")
                    .toString();
        }
    }

    private static String producerIds(Target target) throws Exception {
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(1);
        try (Crowd<KafkaPeer> crowd = crowd(target, 1)) {
            crowd.stuff(Request.of(request, 4).repeated(size(10_000, 200_000)));
            return ask(target, request, 4).is("NONE").toString();
        }
    }

    private static String unfinished(Target target) throws Exception {
        String topic = create(target, "kafka-unfinished", 1);
        try (Crowd<KafkaPeer> crowd = crowd(target, 30)) {
            crowd.stuff(Peer.unfinished(MAX_REQUEST_BYTES));
            return ask(target, produce(topic, 1, records(Compression.NONE, 1, 1_000_000)), 8)
                    .is("NONE")
                    .toString();
        }
    }

    private static String queued(Target target) throws Exception {
        String topic = create(target, "kafka-queued", 1);
        Request poll = Request.of(fetch(topic, 1, 60_000), 11);
        try (Crowd<KafkaPeer> crowd = crowd(target, 12)) {
            crowd.peers.forEach(peer -> peer.write(poll.bytes()));
            crowd.stuff(Request.of(produce("unknown", 16, records(Compression.NONE, 1, 1_000_000)), 8)
                    .bytes());
            return ask(target, produce(topic, 1, records(Compression.NONE, 1, 1_000)), 8)
                    .is("NONE")
                    .toString();
        }
    }

    private static String compressed(Target target) throws Exception {
        String topic = create(target, "kafka-compressed", 1);
        Compression gzip = Compression.gzip().build();
        // A batch that keeps coming back gets the error that a producer does not retry.
        ask(target, produce(topic, 64, records(gzip, 17, 1_000_000)), 8)
                .is("MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE");
        // At full size, this one request decompresses to more than the heap.
        ask(target, produce(topic, size(20, 256), records(gzip, 2, 1_000_000)), 8)
                .is("NONE");
        Request request = Request.of(produce(topic, size(1, 4), records(gzip, 4, 1_000_000)), 8);
        try (Crowd<KafkaPeer> crowd = crowd(target, size(8, 16))) {
            return Tally.sum(crowd.each(peer -> peer.ask(request))).is("NONE").toString();
        }
    }

    /** Each client begins at another batch, which the server has to decode for it. */
    private static String expanding(Target target) throws Exception {
        String topic = create(target, "kafka-expanding", 1);
        int count = 40; // the limit of a heap of 128 MiB
        MemoryRecords batch = records(Compression.gzip().build(), count, 100_000);
        int clients = size(8, 32);
        for (int i = 0; i < clients; i++) {
            ask(target, produce(topic, 4, batch), 8).is("NONE");
        }
        AtomicLong offset = new AtomicLong();
        try (Crowd<KafkaPeer> crowd = crowd(target, clients)) {
            return Tally.sum(crowd.each(peer -> {
                        FetchRequestData request = fetch(topic, 1, 60_000);
                        request.topics().get(0).partitions().get(0).setFetchOffset(offset.getAndAdd(4L * count));
                        return peer.ask(Request.of(request, 11));
                    }))
                    .is("NONE")
                    .toString();
        }
    }

    private static String mostRecords(Target target) throws Exception {
        String topic = create(target, "kafka-records", 1);
        ask(target, produce(topic, 1, records(Compression.NONE, size(100_000, 400_000), 0)), 8)
                .is("MESSAGE_TOO_LARGE");
        return ask(target, produce(topic, size(1, 25), records(Compression.NONE, 65_534, 0)), 8)
                .is("NONE")
                .toString();
    }

    private static String mostHeaders(Target target) throws Exception {
        String topic = create(target, "kafka-headers", 1);
        Header[] headers = list(10_000, i -> new RecordHeader(Integer.toString(i, 36), new byte[0]))
                .toArray(Header[]::new);
        return ask(target, produce(topic, size(2, 5), records(Compression.NONE, size(10, 60), 0, headers)), 8)
                .is("NONE")
                .toString();
    }

    private static ProduceRequestData produceToTopics(int count) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        MemoryRecords one = records(Compression.NONE, 1, 1);
        List<PartitionProduceData> partitions =
                list(size(1, 6), i -> new PartitionProduceData().setIndex(i).setRecords(one));
        KeyedLists.fill(
                request.topicData(),
                list(count, i -> new TopicProduceData().setName(colliding(i)).setPartitionData(partitions)),
                TopicProduceData::name,
                TopicProduceData::setName);
        return request;
    }

    private static String mostTopics(Target target) throws Exception {
        ask(target, produceToTopics(MAX_KEYED_ENTRIES + 1), 8).is(CLOSED);
        ask(target, produceToTopics(MAX_KEYED_ENTRIES).setAcks((short) 2), 8).is(CLOSED);
        // Look-ups beyond the budget for administrative requests get the retriable error.
        return ask(target, produceToTopics(MAX_KEYED_ENTRIES), 8)
                .isAmong("UNKNOWN_TOPIC_OR_PARTITION", "KAFKA_STORAGE_ERROR")
                .toString();
    }

    private static String mostPartitions(Target target) throws Exception {
        String topic = create(target, "kafka-partitions", 1);
        ask(target, fetch(topic, MAX_ENTRIES, 0), 4).is(CLOSED);
        Request request = Request.of(fetch(topic, size(10_000, MAX_ENTRIES - 1), 60_000), 4);
        try (Crowd<KafkaPeer> crowd = crowd(target, size(2, 20))) {
            return Tally.sum(crowd.each(peer -> peer.ask(request))).is("NONE").toString();
        }
    }

    private static String unread(Target target) throws Exception {
        String topic = create(target, "kafka-unread", 1);
        ask(target, produce(topic, 4, records(Compression.NONE, 1, 1_000_000)), 8)
                .is("NONE");
        // Each response holds its first record while the other partitions are read.
        ByteBuffer requests = Request.of(fetch(topic, 50, 60_000), 11).repeated(20);
        try (Crowd<KafkaPeer> crowd = crowd(target, size(50, 200))) {
            int logged = target.log().length();
            crowd.stuff(requests);
            target.awaitLog("the memory for unsent data", logged);
            assertThat(fetchedBytes(target, topic))
                    .as("the records for a consumer that reads")
                    .isGreaterThan(1_000_000);
            return "some are disconnected";
        }
    }

    /** Retries as a client does, since other protocols can take the memory of a response that is being written. */
    private static int fetchedBytes(Target target, String topic) throws IOException {
        while (true) {
            try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
                Optional<AbstractResponse> response = peer.call(Request.of(fetch(topic, 1, 120_000), 11));
                if (response.isPresent()) {
                    FetchResponseData data = (FetchResponseData) response.get().data();
                    return FetchResponse.recordsSize(
                            data.responses().get(0).partitions().get(0));
                }
            }
        }
    }

    private static String offsets(Target target) throws Exception {
        String topic = create(target, "kafka-offsets", 1);
        ask(target, produce(topic, 1, records(Compression.NONE, 1_000, 1)), 8).is("NONE");
        List<ListOffsetsPartition> partitions = Collections.nCopies(299, new ListOffsetsPartition().setTimestamp(1));
        List<ListOffsetsTopic> topics =
                list(size(10, 100), i -> new ListOffsetsTopic().setName(topic).setPartitions(partitions));
        return ask(target, new ListOffsetsRequestData().setReplicaId(-1).setTopics(topics), 5)
                .is("NONE")
                .toString();
    }
}
