package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Program;
import io.corduroy.interop.Cluster;
import io.corduroy.interop.CommittedRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three {@link Copier}s on three nodes. Each round kills a member, and a node while the group rebalances. */
@Tag("full")
class CopierKillTest {
    private static final int KILLS = Integer.getInteger("kafka.kills", 2);
    private static final int PARTITIONS = 6;

    private final List<Program> members = new ArrayList<>();
    private final AtomicInteger sent = new AtomicInteger();
    private volatile boolean feeding = true;

    @Test
    void copiesEachRecordOnceAndInOrder(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        Random random = new Random(Long.getLong("kafka.seed", 1));
        try (Cluster cluster = new Cluster(directory, 3, "node.partitions=3", "kafka.group-session-timeout=6s");
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                CommittedRecords output = new CommittedRecords(cluster.bootstrap(), "out")) {
            admin.createTopics(List.of(
                            new NewTopic("in", PARTITIONS, (short) 3), new NewTopic("out", PARTITIONS, (short) 3)))
                    .all()
                    .get();
            FutureTask<Integer> input = new FutureTask<>(() -> feed(cluster));
            new Thread(input, "input").start();
            for (int i = 0; i < 3; i++) {
                members.add(start(directory, cluster, i));
            }
            awaitCopies(output, 100);
            for (int kill = 0; kill < KILLS; kill++) {
                Await.until(
                        "three members share the partitions",
                        () -> describe(admin).groupState() == GroupState.STABLE
                                && describe(admin).members().size() == 3);
                members.get(kill % 3).close();
                members.set(kill % 3, start(directory, cluster, kill % 3));
                Delay.forMs(random.nextInt(8_000));
                BrokerProcess node = cluster.node(
                        kill % 2 == 0 ? describe(admin).coordinator().id() : 1 + random.nextInt(3));
                node.kill();
                awaitCopies(output, sent.get() + PARTITIONS);
                node.start();
            }
            feeding = false;
            int count = input.get();
            awaitCopies(output, count);

            System.out.println(count + " records copied");
            assertThat(output.read().stream()
                            .map(record -> Integer.valueOf(record.key()))
                            .collect(Collectors.groupingBy(key -> key % PARTITIONS)))
                    .isEqualTo(
                            IntStream.range(0, count).boxed().collect(Collectors.groupingBy(key -> key % PARTITIONS)));
        } finally {
            feeding = false;
            members.forEach(Program::close);
        }
    }

    private int feed(Cluster cluster) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrap()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int key = 0; feeding; key = sent.incrementAndGet()) {
                producer.send(new ProducerRecord<>("in", key % PARTITIONS, String.valueOf(key), ""))
                        .get();
                Delay.forMs(20);
            }
        }
        return sent.get();
    }

    private static void awaitCopies(CommittedRecords output, int count) {
        Await.until("the first " + count + " records are copied", () -> {
            Delay.forMs(200);
            return output.read().stream()
                            .map(record -> Integer.valueOf(record.key()))
                            .filter(key -> key < count)
                            .distinct()
                            .count()
                    == count;
        });
    }

    private static ConsumerGroupDescription describe(Admin admin) throws Exception {
        return admin.describeConsumerGroups(List.of("copier"))
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private static Program start(Path directory, Cluster cluster, int number) throws IOException {
        return new Program(
                directory,
                "copier-" + number,
                Program.java("-cp", System.getProperty("java.class.path"), Copier.class.getName()),
                cluster.bootstrap(),
                "copier-" + number);
    }
}
