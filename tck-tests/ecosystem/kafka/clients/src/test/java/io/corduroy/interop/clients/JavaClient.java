package io.corduroy.interop.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The program behind the Java entries of {@link Client}. It runs on kafka-clients 3 and 4. */
public final class JavaClient {
    private JavaClient() {}

    public static void main(String[] args) throws Exception {
        Properties build = new Properties();
        try (var resource = KafkaProducer.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            build.load(resource);
        }
        String version = build.getProperty("version", "unknown");
        if (!version.startsWith(System.getProperty("major") + ".")) {
            throw new IllegalStateException("the wrong kafka-clients is on the class path: " + version);
        }
        if (args[0].equals("produce")) {
            produce(args[1], args[2]);
        } else {
            consume(args[1], args[2]);
        }
    }

    private static void produce(String bootstrap, String topic) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new StringSerializer(),
                new StringSerializer())) {
            List<Future<RecordMetadata>> sends = new String(System.in.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .map(words -> producer.send(new ProducerRecord<>(topic, words[0], words[1])))
                    .toList();
            for (Future<RecordMetadata> send : sends) {
                send.get();
            }
        }
    }

    private static void consume(String bootstrap, String topic) {
        AtomicBoolean stopping = new AtomicBoolean();
        Semaphore closed = new Semaphore(0);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping.set(true);
            closed.acquireUninterruptibly();
        }));
        Map<String, Object> config =
                Map.of("bootstrap.servers", bootstrap, "group.id", topic, "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            Set<TopicPartition> assigned = Set.of();
            while (!stopping.get()) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> System.out.println(record.key() + " " + record.value()));
                if (!assigned.equals(consumer.assignment())) {
                    assigned = consumer.assignment();
                    System.err.println("assigned: "
                            + assigned.stream()
                                    .map(partition -> "[" + partition.partition() + "]")
                                    .collect(Collectors.joining(" ")));
                }
            }
        } finally {
            closed.release();
        }
    }
}
