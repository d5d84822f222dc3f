package io.corduroy.interop.connect;

import static io.corduroy.interop.KillScenario.MESSAGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import io.corduroy.interop.ApacheKafka;
import io.corduroy.interop.Checkout;
import io.corduroy.interop.Cluster;
import io.corduroy.interop.CommittedRecords;
import io.corduroy.interop.KillScenario;
import io.corduroy.interop.Records;
import io.corduroy.transport.LocalPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.connect.mirror.MirrorMaker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the manual's MirrorMaker 2 configuration from Apache Kafka to three nodes, with the rights it names. */
@Tag("full")
class MirrorMakerTest {
    private static final List<TopicPartition> ORDERS = IntStream.range(0, 6)
            .mapToObj(index -> new TopicPartition("orders", index))
            .toList();

    /** Deleted from each partition before the copy starts, so that offsets differ between the clusters. */
    private static final int DELETED = 1000;

    private static final int UNREAD = 60;
    private static final String GROUP = "billing";

    @ParameterizedTest(name = "exactly once: {0}")
    @ValueSource(booleans = {true, false})
    void movesTopicsConfigsAndGroups(boolean exactlyOnce, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        int port = LocalPorts.reserve(2);
        String kafka = "127.0.0.1:" + port;
        try (Program broker = ApacheKafka.start(directory, port);
                Cluster cluster = Cluster.withOperator(directory);
                Admin source = Admin.create(Map.of("bootstrap.servers", kafka, "default.api.timeout.ms", 180_000));
                Admin target = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            broker.requireNoFailure();
            prepare(source, kafka);
            cluster.grantOnly(Stream.of("orders", "prices", "mm2-*", "*.checkpoints.internal", "heartbeats")
                    .collect(Collectors.toMap(Function.identity(), pattern -> "send,consume,manage")));
            String config = Files.readString(Checkout.example("mirror-maker.properties"))
                    + """
                    kafka.bootstrap.servers=%s
                    corduroy.bootstrap.servers=%s
                    listeners=http://127.0.0.1:%d
                    corduroy.exactly.once.source.support=%s
                    """.formatted(
                            kafka, cluster.bootstrap(), LocalPorts.reserve(), exactlyOnce ? "enabled" : "disabled");

            try (CommittedRecords originals = new CommittedRecords(kafka, "orders");
                    CommittedRecords copies = new CommittedRecords(cluster.bootstrap(), "orders");
                    KillScenario scenario = new KillScenario(
                            cluster, copies, () -> Workers.start(directory, MirrorMaker.class, config))) {
                scenario.run(MESSAGES, (from, to) -> {
                    if (from > 0) { // The topic has been copied. MirrorMaker synchronizes configs when it restarts.
                        setRetention(source);
                    }
                    Records.send(kafka, Stream.concat(prices(from, to), orders(from, to)));
                    return to;
                });

                Map<TopicPartition, OffsetAndMetadata> read = ends(source);
                source.alterConsumerGroupOffsets(GROUP, read).all().get();
                scenario.await(
                        "the group's offsets are translated",
                        () -> ends(target)
                                .equals(target.listConsumerGroupOffsets(GROUP)
                                        .partitionsToOffsetAndMetadata()
                                        .get()));
                assertThat(ends(target)).isNotEqualTo(read);
                Records.send(kafka, orders(MESSAGES, MESSAGES + UNREAD));
                scenario.awaitKeys(MESSAGES + UNREAD);
                assertThat(resume(cluster))
                        .containsExactlyInAnyOrderElementsOf(orders(MESSAGES, MESSAGES + UNREAD)
                                .map(ProducerRecord::key)
                                .toList());

                List<String> arrived = describe(copies.read());
                assertThat(exactlyOnce ? arrived : arrived.stream().distinct().toList())
                        .isEqualTo(describe(originals.read()));
                awaitPrices(scenario, kafka, cluster.bootstrap());
                for (String topic : List.of("orders", "prices")) {
                    Map<String, String> expected = overrides(source, topic);
                    scenario.await(
                            topic + " has " + expected,
                            () -> overrides(target, topic).entrySet().containsAll(expected.entrySet()));
                }
            }
        }
    }

    private static void prepare(Admin source, String kafka) throws Exception {
        source.createTopics(List.of(
                        new NewTopic("orders", ORDERS.size(), (short) 1)
                                .configs(Map.of(
                                        "retention.ms",
                                        "-1",
                                        "segment.bytes",
                                        "104857600",
                                        "max.message.bytes",
                                        "500000")),
                        new NewTopic("prices", 2, (short) 1)
                                .configs(Map.of("cleanup.policy", "compact", "delete.retention.ms", "3600000"))))
                .all()
                .get();
        ends(source); // Waits for the leaders.
        Records.send(kafka, orders(-DELETED * ORDERS.size(), 0));
        source.deleteRecords(perPartition(RecordsToDelete.beforeOffset(DELETED)))
                .all()
                .get();
        source.alterConsumerGroupOffsets(GROUP, perPartition(new OffsetAndMetadata(DELETED)))
                .all()
                .get();
    }

    private static Stream<ProducerRecord<String, String>> orders(int from, int to) {
        return IntStream.range(from, to).mapToObj(id -> {
            var order =
                    new ProducerRecord<>("orders", Math.floorMod(id, ORDERS.size()), "order-" + id, "" + (500 + id));
            order.headers().add("binary", new byte[] {(byte) id, 0, -1});
            return order;
        });
    }

    /** Updates of 100 keys, of which every seventh is a tombstone. */
    private static Stream<ProducerRecord<String, String>> prices(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(id -> new ProducerRecord<>("prices", "item-" + id % 100, id % 7 == 0 ? null : "" + id));
    }

    private static void setRetention(Admin source) throws Exception {
        AlterConfigOp set =
                new AlterConfigOp(new ConfigEntry("retention.bytes", "5000000000"), AlterConfigOp.OpType.SET);
        source.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), List.of(set)))
                .all()
                .get();
    }

    /** Joins the group in Corduroy, and returns the keys that it reads. */
    private static List<String> resume(Cluster cluster) {
        List<String> keys = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "group.id",
                        GROUP,
                        "auto.offset.reset",
                        "none",
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            Await.until("the group reads " + UNREAD + " records", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> keys.add(record.key()));
                return keys.size() >= UNREAD;
            });
        }
        return keys;
    }

    private static void awaitPrices(KillScenario scenario, String kafka, String corduroy) throws Exception {
        try (CommittedRecords originals = new CommittedRecords(kafka, "prices");
                CommittedRecords copies = new CommittedRecords(corduroy, "prices")) {
            Map<String, String> expected = newestValues(originals);
            assertThat(expected).hasSize(100).containsValue("tombstone");
            scenario.await(
                    "every price has its newest value",
                    () -> newestValues(copies).equals(expected));
        }
    }

    private static Map<String, String> newestValues(CommittedRecords topic) {
        Map<String, String> values = new HashMap<>();
        topic.read().forEach(record -> values.put(record.key(), record.value() == null ? "tombstone" : record.value()));
        return values;
    }

    /** Describes everything but the offsets, in the order of each partition. */
    private static List<String> describe(List<ConsumerRecord<String, String>> records) {
        return records.stream()
                .sorted(Comparator.comparingInt(ConsumerRecord::partition))
                .map(record -> record.partition() + " " + record.timestamp() + " " + record.key() + " " + record.value()
                        + " " + Arrays.toString(record.headers().toArray()))
                .toList();
    }

    private static Map<String, String> overrides(Admin admin, String topic) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private static Map<TopicPartition, OffsetAndMetadata> ends(Admin admin) throws Exception {
        return admin.listOffsets(perPartition(OffsetSpec.latest())).all().get().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        end -> new OffsetAndMetadata(end.getValue().offset())));
    }

    private static <T> Map<TopicPartition, T> perPartition(T value) {
        return ORDERS.stream().collect(Collectors.toMap(Function.identity(), partition -> value));
    }
}
