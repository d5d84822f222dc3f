package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.scale.ServerHeap;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One user leaves finished groups, closed producers and a flood of transactional IDs on a server with a 512 MiB heap. New
 * clients are served, and every offset and sequence is still there, also after a kill.
 */
@Tag("full")
class DepartedClientsTest {
    private static final int DEPARTED = Integer.getInteger("departed", 10_000);
    private static final int GROUP_PARTITIONS = 50;
    private static final int PRODUCER_PARTITIONS = 64;
    private static final int CONNECTIONS = 32;
    private static final int NEW_PRODUCERS = 10;
    private static final String TOPIC = "cache-invalidations";

    private final int port = LocalPorts.reserve();

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void departedClientsDoNotBlockNewOnes(@TempDir Path directory) throws Exception {
        try (BrokerProcess server = server(directory)) {
            server.start();
            try (Admin admin = Admin.create(config("job", Map.of()))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, PRODUCER_PARTITIONS, (short) 1)))
                        .all()
                        .get();
                reportHeap(server, "at the start");
                assertThat(countAccepted(DEPARTED, DepartedClientsTest::commit, 7))
                        .isEqualTo(DEPARTED);
                reportHeap(server, "after " + DEPARTED + " groups");
                assertThat(countAccepted(DEPARTED, DepartedClientsTest::produce, 8))
                        .isEqualTo(DEPARTED);
                reportHeap(server, "after " + DEPARTED + " producers");
                int ids = countAccepted(100_000, DepartedClientsTest::init, 4);
                assertThat(ids).isBetween(20_000, 40_000);
                reportHeap(server, "after " + ids + " transactional IDs");
            }
            newClientsAreServed("first");

            server.kill();
            server.start();

            nothingIsForgotten();
            newClientsAreServed("second");
            reportHeap(server, "after the restart");
            assertThat(Files.readString(server.log())).doesNotContain("OutOfMemoryError");
        }
    }

    private BrokerProcess server(Path directory) throws IOException {
        PasswordHash hash = PasswordHash.of("secret", 1_000, new SecureRandom());
        Users.none().with("job", hash).with("shop", hash).write(directory.resolve("users"));
        List<String> options = Stream.of(
                        "kafka.address=127.0.0.1:" + port,
                        "kafka.initial-rebalance-delay=0s",
                        "log.durability=os",
                        "log.checkpoint-bytes=8MiB",
                        "node.partitions=" + Integer.getInteger("departed.logs", 1),
                        "login.users=" + directory.resolve("users"))
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
        return new BrokerProcess(directory.resolve("data"), List.of("-Xmx512m"), options);
    }

    private static void reportHeap(BrokerProcess server, String when) throws Exception {
        System.out.println("heap " + when + ": " + (ServerHeap.usedBytes(server.pid()) >> 20) + " MiB");
    }

    private static String groupName(int number) {
        return "pod-" + new UUID(0, number);
    }

    private static long offsetOf(int group, int partition) {
        return 1_000_000_000L + 1_000L * group + partition;
    }

    private static OffsetCommitRequestData commit(int group) {
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName(TOPIC);
        for (int i = 0; i < GROUP_PARTITIONS; i++) {
            topic.partitions()
                    .add(new OffsetCommitRequestPartition()
                            .setPartitionIndex(i)
                            .setCommittedOffset(offsetOf(group, i)));
        }
        return new OffsetCommitRequestData().setGroupId(groupName(group)).setTopics(List.of(topic));
    }

    /** A producer's first record for each partition. */
    private static ProduceRequestData produce(int producer) {
        TopicProduceData topic = new TopicProduceData().setName(TOPIC);
        for (int i = 0; i < PRODUCER_PARTITIONS; i++) {
            topic.partitionData()
                    .add(new PartitionProduceData()
                            .setIndex(i)
                            .setRecords(MemoryRecords.withIdempotentRecords(
                                    Compression.NONE, producer, (short) 0, 0, new SimpleRecord(new byte[1]))));
        }
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData().add(topic);
        return request;
    }

    private static InitProducerIdRequestData init(int number) {
        return new InitProducerIdRequestData()
                .setTransactionalId("task-" + new UUID(0, number))
                .setTransactionTimeoutMs(60_000);
    }

    /** Sends numbered requests as the user "job", on each of several connections until one is refused. */
    private int countAccepted(int count, IntFunction<ApiMessage> request, int version) throws Exception {
        Queue<Integer> waiting =
                new ConcurrentLinkedQueue<>(IntStream.range(0, count).boxed().toList());
        AtomicInteger accepted = new AtomicInteger();
        List<Boolean> closed;
        do {
            try (Peer.Crowd<KafkaPeer> job = new Peer.Crowd<>(CONNECTIONS, () -> logIn("job"))) {
                AtomicBoolean reconnects = new AtomicBoolean();
                closed = job.each(peer -> {
                    Integer next;
                    while (!reconnects.get() && (next = waiting.poll()) != null) {
                        Optional<AbstractResponse> response =
                                peer.call(KafkaPeer.Request.of(request.apply(next), version));
                        if (response.isEmpty()) { // a transaction coordinator closes connections that may be outdated
                            waiting.add(next);
                            reconnects.set(true);
                        } else if (response.get().errorCounts().containsKey(Errors.COORDINATOR_NOT_AVAILABLE)) {
                            break;
                        } else {
                            assertThat(response.get().errorCounts()).containsOnlyKeys(Errors.NONE);
                            accepted.incrementAndGet();
                        }
                    }
                    return reconnects.get();
                });
            }
        } while (closed.contains(true));
        return accepted.get();
    }

    private void newClientsAreServed(String name) throws Exception {
        for (int i = 0; i < NEW_PRODUCERS; i++) {
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    config("shop", Map.of("transactional.id", name + new UUID(0, i))),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(TOPIC, name)).get();
                producer.commitTransaction();
            }
        }
        for (String user : List.of("shop", "job")) {
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    config(user, Map.of("group.id", name + user, "auto.offset.reset", "earliest")),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                consumer.subscribe(List.of(TOPIC));
                assertThat(consumer.poll(Duration.ofMinutes(2)).count()).isPositive();
                consumer.commitSync();
            }
        }
    }

    private void nothingIsForgotten() throws Exception {
        try (Admin admin = Admin.create(
                config("job", Map.of("default.api.timeout.ms", "300000", "request.timeout.ms", "120000")))) {
            assertThat(admin.listGroups().all().get()).hasSize(DEPARTED + 2);
            Map<String, ListConsumerGroupOffsetsSpec> groups = new HashMap<>();
            IntStream.range(0, DEPARTED).forEach(i -> groups.put(groupName(i), new ListConsumerGroupOffsetsSpec()));
            var offsets = admin.listConsumerGroupOffsets(groups).all().get();
            for (int i = 0; i < DEPARTED; i++) {
                Map<TopicPartition, OffsetAndMetadata> expected = new HashMap<>();
                for (int partition = 0; partition < GROUP_PARTITIONS; partition++) {
                    expected.put(new TopicPartition(TOPIC, partition), new OffsetAndMetadata(offsetOf(i, partition)));
                }
                assertThat(offsets.get(groupName(i))).isEqualTo(expected);
            }
            assertThat(countAccepted(DEPARTED, DepartedClientsTest::produce, 8)).isEqualTo(DEPARTED);
            Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
            IntStream.range(0, PRODUCER_PARTITIONS)
                    .forEach(i -> ends.put(new TopicPartition(TOPIC, i), OffsetSpec.latest()));
            assertThat(admin.listOffsets(ends).all().get().values().stream()
                            .mapToLong(end -> end.offset())
                            .sum())
                    .as("records after every producer has retried")
                    .isEqualTo((long) DEPARTED * PRODUCER_PARTITIONS + NEW_PRODUCERS);
        }
    }

    private KafkaPeer logIn(String user) throws IOException {
        KafkaPeer peer = new KafkaPeer(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        peer.ask(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1).is("NONE");
        byte[] login = ("\0" + user + "\0secret").getBytes(StandardCharsets.UTF_8);
        peer.ask(new SaslAuthenticateRequestData().setAuthBytes(login), 1).is("NONE");
        return peer;
    }

    private Map<String, Object> config(String user, Map<String, String> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", "127.0.0.1:" + port);
        config.put("security.protocol", "SASL_PLAINTEXT");
        config.put("sasl.mechanism", "PLAIN");
        config.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + user
                        + "\" password=\"secret\";");
        return config;
    }
}
