package io.corduroy.interop.clients;

import static io.corduroy.interop.clients.FailoverLoad.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import io.corduroy.interop.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Kills the group's coordinator and a random partition's leader in turn, on three nodes under load. */
@Tag("full")
class KafkaLeaderKillTest {
    private static final int KILLS = Integer.getInteger("kafka.kills", 3);
    private static final long SEED = Long.getLong("kafka.seed", 1);
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 6)
            .mapToObj(index -> new TopicPartition(NAME, index))
            .toList();

    @Test
    void storesEachRecordOnceAndInOrderPerKey(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        Random random = new Random(SEED);
        try (Cluster cluster = new Cluster(directory, 3, "node.partitions=3");
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                var reader = new KafkaConsumer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(), "max.poll.records", 100_000),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            admin.createTopics(List.of(new NewTopic(NAME, PARTITIONS.size(), (short) 3)))
                    .all()
                    .get();
            try (FailoverLoad load = new FailoverLoad(cluster.bootstrap())) {
                awaitProgress(load, reader, "at the start; see " + directory);
                for (int kill = 1; kill <= KILLS; kill++) {
                    Delay.forMs(random.nextInt(500)); // the moment of the kill
                    BrokerProcess leader = cluster.node(
                            kill % 2 == 1 ? coordinator(admin) : leader(reader, random.nextInt(PARTITIONS.size())));
                    leader.kill();
                    awaitProgress(load, reader, "after kill " + kill + "; see " + directory);
                    leader.start();
                }
                load.drain();

                check(load, readLog(reader));
                assertThat(admin.listConsumerGroupOffsets(NAME)
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .hasSameSizeAs(PARTITIONS)
                        .allSatisfy((partition, stored) ->
                                assertThat(stored.offset()).isEqualTo(reader.position(partition)));
                System.out.printf(
                        "%d kills, %d records, %d deliveries%n", KILLS, load.sent.get(), load.deliveries.get());
            }
        }
    }

    /** Kafka's admin client does not repeat this request, and a node takes seconds to notice that another is dead. */
    @Test
    void describesConfigsWhoseLeaderHasJustDied(@TempDir Path directory) throws Exception {
        List<ConfigResource> topic = List.of(new ConfigResource(ConfigResource.Type.TOPIC, NAME));
        try (Cluster cluster = new Cluster(directory, 3, "node.partitions=1");
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(NAME, 1, (short) 3))).all().get();
            int leader = admin.describeTopics(List.of(NAME))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .partitions()
                    .get(0)
                    .leader()
                    .id();
            CompletableFuture<?> killed = CompletableFuture.runAsync(() -> {
                Delay.forMs(2_000); // the moment of the kill
                assertThatCode(cluster.node(leader)::kill).doesNotThrowAnyException();
            });
            do {
                // Concurrent calls go to different nodes.
                for (var call : IntStream.range(0, 30)
                        .mapToObj(any -> admin.describeConfigs(topic).all())
                        .toList()) {
                    assertThat(call.get()).hasSize(1);
                }
            } while (!killed.isDone());
            killed.get();
        }
    }

    private static void check(FailoverLoad load, List<FailoverLoad.Entry> log) {
        Map<String, Long> next = new HashMap<>();
        for (FailoverLoad.Entry entry : log) {
            assertThat(entry.value())
                    .as("the order of %s", entry)
                    .isEqualTo(next.getOrDefault(entry.key(), entry.value() % FailoverLoad.KEYS));
            next.put(entry.key(), entry.value() + FailoverLoad.KEYS);
        }
        assertThat(log.stream().filter(entry -> !load.acknowledged.contains(entry)))
                .as("not acknowledged at this offset")
                .isEmpty();
        assertThat(log.stream().filter(entry -> !load.consumed.contains(entry)))
                .as("not consumed at this offset")
                .isEmpty();
        assertThat(List.of(log.size(), load.acknowledged.size(), load.consumed.size()))
                .as("records stored, acknowledged and consumed")
                .containsOnly(load.sent.intValue());
    }

    private static void awaitProgress(FailoverLoad load, KafkaConsumer<?, ?> reader, String when) throws Exception {
        Map<TopicPartition, Long> ends = reader.endOffsets(PARTITIONS);
        load.await(
                "the group commits new records of every partition " + when,
                () -> ends.entrySet().stream()
                        .allMatch(
                                end -> load.committed.getOrDefault(end.getKey().partition(), 0L) > end.getValue()));
    }

    private static int coordinator(Admin admin) throws Exception {
        return admin.describeConsumerGroups(List.of(NAME))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .coordinator()
                .id();
    }

    private static int leader(KafkaConsumer<?, ?> reader, int partition) throws Exception {
        List<Integer> found = new ArrayList<>();
        Await.until(
                "partition " + partition + " has a leader",
                () -> found.addAll(reader.listTopics().getOrDefault(NAME, List.of()).stream()
                        .filter(info -> info.partition() == partition && info.leader() != null)
                        .map(info -> info.leader().id())
                        .toList()));
        return found.get(0);
    }

    private static List<FailoverLoad.Entry> readLog(KafkaConsumer<String, String> reader) throws Exception {
        Map<TopicPartition, Long> ends = reader.endOffsets(PARTITIONS);
        List<FailoverLoad.Entry> log = new ArrayList<>();
        reader.assign(PARTITIONS);
        reader.seekToBeginning(PARTITIONS);
        Await.until("the log is read to " + ends, () -> {
            reader.poll(Duration.ofMillis(200)).forEach(record -> log.add(FailoverLoad.Entry.of(record)));
            return ends.entrySet().stream().allMatch(end -> reader.position(end.getKey()) >= end.getValue());
        });
        return log;
    }
}
