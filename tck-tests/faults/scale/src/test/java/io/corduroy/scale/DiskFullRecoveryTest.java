package io.corduroy.scale;

import static io.corduroy.scale.Stage.say;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import io.corduroy.harness.Servers;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.ResourceAllocationRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * With default settings, a backlog fills every disk and another file takes what is left. Senders retry with a connection
 * per attempt, Kafka groups commit, and all nodes are killed. A new consumer then drains the backlog, sends resume, and
 * every confirmed message is there.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("full")
class DiskFullRecoveryTest {
    private static final int RETRIES = Stage.size("diskfull.retries", 8_000);
    /** Makes the retries write more than a segment and the reserve hold. */
    private static final int PADDING = Math.min(8_000, 100_000_000 / RETRIES);

    private static final int THREADS = 8;
    private static final int BODY_BYTES = 200_000;
    private static final int UNREAD = 1_000;
    private static final TopicPartition PAYMENTS = new TopicPartition("payments", 0);
    /** Enough names to reach every partition. */
    private static final List<String> QUEUES = List.of("a", "b", "c", "d", "e", "f");

    private final List<SmallDisk> disks = new ArrayList<>();
    private final List<String> kafkaAddresses = new ArrayList<>();
    private final Map<String, Set<Integer>> confirmed = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        for (SmallDisk disk : disks) {
            disk.close();
        }
    }

    @Test
    void standalone() throws Exception {
        run(1, 1);
    }

    @Test
    void standaloneWithThreePartitions() throws Exception {
        run(1, 3);
    }

    @Test
    void cluster() throws Exception {
        run(3, 1);
    }

    @Test
    void clusterWithTwoPartitions() throws Exception {
        run(3, 2);
    }

    private void run(int nodes, int partitions) throws Exception {
        for (int node = 1; node <= nodes; node++) {
            disks.add(SmallDisk.mount(100 + 170 * partitions + 30 * node)); // they do not fill up together
        }
        ClusterBuilder cluster = new ClusterBuilder(
                        nodes, node -> Place.onLoopback(List.of(), disks.get(node - 1).directory))
                .set("node.partitions=" + partitions)
                .listeners("kafka");
        kafkaAddresses.addAll(cluster.addresses("", "kafka"));
        try (Servers servers = cluster.processes(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"))) {
            fillAndRecover(servers.startTogether());
        }
    }

    private void fillAndRecover(Servers servers) throws Exception {
        ConnectionFactory factory = new CorduroyConnectionFactory(servers.url());
        produceUnread();
        fill(factory);
        for (SmallDisk disk : disks) {
            disk.takeAll();
        }
        inParallel(THREADS, thread -> retryAndCommit(factory, thread));
        say("made %d retries and as many commits", RETRIES);
        inParallel(disks.size(), index -> servers.node(index + 1).kill());
        servers.startTogether();

        try (JMSContext context = factory.createContext()) {
            for (String queue : QUEUES) {
                drain(context, queue);
            }
            long drainedNs = System.nanoTime();
            for (int i = 0; i < 500; i++) { // more than a segment
                String queue = QUEUES.get(i % QUEUES.size());
                Await.until("a send to " + queue + " is accepted", 120_000, () -> send(context, queue, BODY_BYTES));
                if (i == QUEUES.size() - 1) {
                    say("sends resumed %d ms after the drain", (System.nanoTime() - drainedNs) / 1_000_000);
                }
            }
            drain(context, "parked");
        }
        assertUnreadAndOffsetsAreThere();
    }

    private interface Step {
        void run(int index) throws Exception;
    }

    private void inParallel(int count, Step step) throws Exception {
        List<Callable<Integer>> tasks = IntStream.range(0, count)
                .<Callable<Integer>>mapToObj(index -> () -> {
                    step.run(index);
                    return index;
                })
                .toList();
        for (Future<Integer> each : threads.invokeAll(tasks)) {
            each.get();
        }
    }

    private KafkaConsumer<String, String> consumer(int group) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", kafkaAddresses, "group.id", "group-" + group, "enable.auto.commit", false),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private void produceUnread() {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafkaAddresses), new StringSerializer(), new StringSerializer())) {
            var sends = IntStream.range(0, UNREAD)
                    .mapToObj(i -> producer.send(new ProducerRecord<>(PAYMENTS.topic(), 0, "k", "" + i)))
                    .toList();
            assertThat(sends).allSatisfy(each -> assertThat(each).succeedsWithin(Duration.ofMinutes(2)));
        }
    }

    private boolean send(JMSContext context, String queue, int bytes) {
        int number = numbers.incrementAndGet();
        try {
            context.createProducer().setProperty("number", number).send(context.createQueue(queue), new byte[bytes]);
        } catch (ResourceAllocationRuntimeException e) {
            assertThat(e).hasMessageContaining("disk").hasMessageContaining("full");
            return false;
        }
        return confirmed
                .computeIfAbsent(queue, any -> ConcurrentHashMap.newKeySet())
                .add(number);
    }

    private void fill(ConnectionFactory factory) {
        try (JMSContext context = factory.createContext()) {
            for (boolean accepted = true; accepted; ) {
                accepted = send(context, "parked", 1);
                for (String queue : QUEUES) {
                    accepted |= send(context, queue, BODY_BYTES);
                }
            }
        }
        say(
                "full after %d messages",
                confirmed.values().stream().mapToInt(Set::size).sum());
    }

    private void retryAndCommit(ConnectionFactory factory, int thread) {
        try (var consumer = consumer(thread)) {
            for (int i = 1; i <= RETRIES / THREADS; i++) {
                try (JMSContext context = factory.createContext()) {
                    context.setClientID(thread + "-" + i + "x".repeat(PADDING));
                    send(context, QUEUES.get(0), 1_000);
                }
                consumer.commitSync(Map.of(PAYMENTS, new OffsetAndMetadata(i, "x".repeat(PADDING / 2))));
            }
        }
    }

    private void drain(JMSContext context, String queue) throws Exception {
        Set<Integer> missing = confirmed.getOrDefault(queue, Set.of());
        assertThat(missing).isNotEmpty();
        try (JMSConsumer consumer = context.createConsumer(context.createQueue(queue))) {
            while (!missing.isEmpty()) {
                Message message = consumer.receive(60_000);
                assertThat(message)
                        .as("one of %d messages of %s", missing.size(), queue)
                        .isNotNull();
                assertThat(missing.remove(message.getIntProperty("number"))).isTrue();
            }
        }
    }

    private void assertUnreadAndOffsetsAreThere() throws Exception {
        try (var consumer = consumer(0)) {
            assertThat(consumer.committed(Set.of(PAYMENTS)).values())
                    .extracting(OffsetAndMetadata::offset)
                    .containsExactly((long) (RETRIES / THREADS));
            consumer.assign(List.of(PAYMENTS));
            consumer.seekToBeginning(List.of(PAYMENTS));
            List<String> values = new ArrayList<>();
            Await.until("the stream is read", 60_000, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> values.add(each.value()));
                return consumer.position(PAYMENTS) == UNREAD;
            });
            assertThat(values)
                    .isEqualTo(
                            IntStream.range(0, UNREAD).mapToObj(String::valueOf).toList());
        }
    }
}
