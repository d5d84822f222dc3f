package io.corduroy.faults.cluster;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** A Kafka producer that numbers the records of each partition of a topic, and a consumer that must get each once and in order. */
final class KafkaLoad {
    private static final String TOPIC = "events";
    private static final int PAUSE_MS = 250;

    private final Map<String, Object> settings;
    private final AtomicLongArray received;
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final Thread producer = new Thread(this::produce, "kafka-load-producer");
    private volatile long sent;
    private volatile boolean over;

    /** Creates the topic and begins. */
    KafkaLoad(Map<String, Object> settings, int partitions) throws InterruptedException {
        this.settings = settings;
        received = new AtomicLongArray(partitions);
        try (Admin admin = Admin.create(with(Map.of("request.timeout.ms", 60_000)))) {
            Await.until("the topic exists", () -> create(admin, partitions));
        }
        Thread consumer = new Thread(this::consume, "kafka-load-consumer");
        consumer.setDaemon(true);
        consumer.start();
        producer.start();
    }

    private static boolean create(Admin admin, int partitions) throws InterruptedException {
        try {
            admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 3)))
                    .all()
                    .get();
            return true;
        } catch (ExecutionException e) {
            System.out.println("creating the topic failed: " + e.getCause());
            return e.getCause() instanceof TopicExistsException; // an earlier attempt lost its response
        }
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(more);
        return all;
    }

    private void produce() {
        Map<String, Object> patient = with(Map.of("delivery.timeout.ms", 1_200_000, "max.block.ms", 1_200_000));
        try (var client = new KafkaProducer<>(patient, new LongSerializer(), new LongSerializer())) {
            for (long number = 0; !over; number++) {
                for (int partition = 0; partition < received.length(); partition++) {
                    var unused =
                            client.send(new ProducerRecord<>(TOPIC, partition, number, number), (done, failure) -> {
                                if (failure != null) {
                                    faults.add("a Kafka send failed: " + failure);
                                }
                            });
                }
                sent = number + 1;
                Delay.forMs(PAUSE_MS);
            }
        } catch (RuntimeException e) {
            faults.add("the Kafka producer failed: " + e);
        }
    }

    private void consume() {
        Map<String, Object> fromStart = with(Map.of("auto.offset.reset", "earliest"));
        try (var client = new KafkaConsumer<>(fromStart, new LongDeserializer(), new LongDeserializer())) {
            client.assign(IntStream.range(0, received.length())
                    .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                    .toList());
            while (faults.isEmpty()) {
                for (ConsumerRecord<Long, Long> record : client.poll(Duration.ofSeconds(1))) {
                    long expected = received.getAndIncrement(record.partition());
                    if (record.value() != expected) {
                        faults.add("Kafka record " + record.value() + " came instead of " + expected);
                    }
                }
            }
        } catch (RuntimeException e) {
            faults.add("the Kafka consumer failed: " + e);
        }
    }

    /** How many records each partition has been sent. */
    long sent() {
        return sent;
    }

    /** How many records have arrived from every partition. */
    long received() {
        return IntStream.range(0, received.length())
                .mapToLong(received::get)
                .min()
                .orElseThrow();
    }

    /** Sends no more, and waits for the last confirmations. */
    void stop() throws InterruptedException {
        over = true;
        producer.join();
    }

    List<String> faults() {
        return List.copyOf(faults);
    }
}
